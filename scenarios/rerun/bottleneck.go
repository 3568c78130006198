package rerun

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"meshsim/internal/core/msgtype"
	"meshsim/internal/effective"
	"meshsim/internal/validate"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// usage is the load of a link, a store or the radio channel.
type usage struct {
	byType  map[string]int64 // bytes, messages or air time, respectively
	packets int64
	heldUp  int64 // packets that overflowed or waited long
}

// usages follows the load of links, of stores, which have no peer, and of the channel, which is noPair.
type usages struct {
	by    map[subject]*usage
	types recent[trace.EnvelopeID, string]
}

func (u *usages) add(place subject, id trace.EnvelopeID, amount int64, heldUp bool) {
	use := u.by[place]
	if use == nil {
		use = &usage{byType: map[string]int64{}}
		u.by[place] = use
	}
	use.byType[cmp.Or(u.types.get(id), "other")] += amount
	use.packets++
	if heldUp {
		use.heldUp++
	}
}

func (u *usages) observe(e *trace.Event) {
	link, store := subject{e.Node, e.Peer}, subject{e.Node, sim.NoNode}
	switch dropped := e.Kind == trace.EnvelopeDropped; {
	case e.Kind == trace.EnvelopeSent || e.Kind == trace.EnvelopeForwarded:
		u.types.put(e.ID, e.Type)
	case e.Kind == trace.RadioFrame:
		u.add(noPair, e.ID, int64(e.Arrive.Sub(e.Start)), false)
	case e.Kind == trace.StorePut, dropped && e.Reason == trace.BufferFull:
		u.add(store, e.ID, 1, dropped)
	case dropped && e.Reason == trace.QueueFull && e.Peer >= 0:
		u.add(link, e.ID, e.Size, true)
	case e.Kind == trace.EnvelopeTransmitted:
		longWait := max(time.Second, 4*e.Arrive.Sub(e.Start)) // on a slow link, a few packets ahead are normal
		u.add(link, e.ID, e.Size, e.Start.Sub(e.T) > longWait)
	}
}

// fullest returns the link or store that held up the most packets, and at least a quarter of its own; or noPair.
func (u *usages) fullest() subject {
	byNodes := func(a, b subject) int { return cmp.Or(cmp.Compare(a.node, b.node), cmp.Compare(a.peer, b.peer)) }
	worst, most := noPair, int64(0)
	for _, place := range slices.SortedFunc(maps.Keys(u.by), byNodes) {
		if use := u.by[place]; use.heldUp > most && 4*use.heldUp >= use.packets {
			worst, most = place, use.heldUp
		}
	}
	return worst
}

// bottleneck names a full channel, link or store, and what fills it. It returns "" if there is none.
func (s *trustSurvey) bottleneck() string {
	metrics, place := s.world.Metrics(), s.usages.fullest()
	use := s.usages.by[place]
	var full string
	switch radio := metrics.Summary().Radio; {
	case radio != nil && radio.Busy.Max > validate.FullChannel:
		use = s.usages.by[noPair]
		full = fmt.Sprintf("the radio channel at %s was busy %s of the time", busiest(metrics.RadioDetails()), percentText(radio.Busy.Max))
	case place == noPair:
		return ""
	case place.peer == sim.NoNode:
		full = fmt.Sprintf("the store of %s was full, and dropped %d of its messages", s.name(place.node), use.heldUp)
	default:
		full = fmt.Sprintf("link %s->%s was full, and delayed or dropped %d of %d packets",
			s.name(place.node), s.name(place.peer), use.heldUp, use.packets)
	}
	return full + "; " + use.describe(s.scenario)
}

// describe says what most of the load is.
func (u *usage) describe(s *schema.Scenario) string {
	var all, ofTrust float64
	types := slices.Sorted(maps.Keys(u.byType))
	for _, name := range types {
		all += float64(u.byType[name])
		if isOfTrust(name) {
			ofTrust += float64(u.byType[name])
		}
	}
	byLoad := func(a, b string) int { return cmp.Compare(u.byType[a], u.byType[b]) }
	if 2*ofTrust <= all {
		largest := slices.MaxFunc(types, byLoad)
		return fmt.Sprintf("%s is %s of its load", largest, percentText(float64(u.byType[largest])/all))
	}
	text := fmt.Sprintf("trust and claims, mainly %s, are %s of its load", slices.MaxFunc(where(types, isOfTrust), byLoad), percentText(ofTrust/all))
	if !effective.Paces(s) {
		text += "; " + pacingAdvice
	}
	return text
}

const pacingAdvice = "--set trust.pacing=true (the default from version 5) limits these messages"

// isOfTrust reports whether a type of message belongs to handshakes, trust or claims.
func isOfTrust(name string) bool {
	t := msgtype.Lookup(name)
	return t != nil && (t.Protocol == msgtype.CIP || t.Protocol == msgtype.LIP)
}
