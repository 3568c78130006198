package netmodel

import "slices"

// twoWayLinks hides a link with LinkSpec.TwoWay from routing while its reverse is down.
type twoWayLinks struct {
	needs   []int32 // by link: the reverse link, noLink if that is missing, or the link itself if it needs none
	reverse []int32 // by link: the reverse link, or noLink
	up      []bool  // by link, regardless of its reverse
	changed []int32 // buffer
}

// requireReverse sets up the links for which twoWay is true. All links must be up.
func (r *routes) requireReverse(twoWay []bool) {
	if !slices.Contains(twoWay, true) {
		return
	}
	t := &r.links
	w := &twoWayLinks{needs: make([]int32, len(t.to)), reverse: make([]int32, len(t.to)), up: slices.Clone(t.up)}
	for i, to := range t.to {
		w.needs[i], w.reverse[i] = int32(i), t.find(to, t.from[i])
		if twoWay[i] {
			w.needs[i] = w.reverse[i]
		}
		t.up[i] = w.needs[i] != noLink
	}
	r.twoWay = w
}

// toggle takes the links that went up or down, and returns those whose usability changed as a
// result, in the same memory. usable is the state before the change.
func (w *twoWayLinks) toggle(links []int32, usable []bool) []int32 {
	w.changed = w.changed[:0]
	for _, i := range links {
		w.up[i] = !w.up[i]
		w.changed = append(w.changed, i, w.reverse[i])
	}
	slices.Sort(w.changed)
	links = links[:0]
	for _, i := range slices.Compact(w.changed) {
		if i != noLink && usable[i] != (w.up[i] && w.needs[i] != noLink && w.up[w.needs[i]]) {
			links = append(links, i)
		}
	}
	return links
}
