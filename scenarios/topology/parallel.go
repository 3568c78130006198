package topology

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"meshsim/netmodel/netfile"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// This file keeps the parallel links of a topology's file. A mesh has only the best of each direction. The others
// are its spares, which matter only to the analysis of failures.

// parallelLink is one direction of one of several links between two nodes.
type parallelLink struct {
	number int // see SingleLink
	values schema.Link
	labels netfile.Settings
}

// parallelDraft is a parallelLink while the mesh is built.
type parallelDraft struct {
	Draft
	row     *netfile.ParallelLink
	isSpare bool // otherwise Builder.Links has its values
}

// completeParallel applies the entries of [[links]] that name the ends of parallel links. Radio links between
// the same nodes share their transceivers, so they stay one link.
func (g *Builder) completeParallel() {
	g.parallel = slices.DeleteFunc(g.parallel, func(d parallelDraft) bool {
		i, exists := g.Find(d.Ends)
		return !exists || g.Links[i].path.Radio
	})
	if len(g.parallel) == 0 {
		return
	}
	written := newLinkEntries(new(*g.Scenario.AsWritten()), g.network)
	hasSettings := map[[2]int]bool{} // then Complete has added those of the row in use to the user's entry
	for _, d := range g.parallel {
		if !d.isSpare && d.row.Own != nil {
			hasSettings[d.Ends] = len(d.row.Own.Settings) > 0
		}
	}
	for i := range g.parallel {
		d := &g.parallel[i]
		inUse, _ := g.Find(d.Ends)
		d.entry = g.Links[inUse].entry
		entry := *g.entryOf(&d.Draft)
		if hasSettings[d.Ends] {
			entry = *written.find([2]string{g.IDs[d.Ends[0]], g.IDs[d.Ends[1]]})
		}
		if d.row.Own != nil {
			Fill(&entry, d.row.Own.Settings)
		}
		ApplyValues(&entry, d.Own())
		d.Timed = d.Timed || entry.Latency != nil
	}
}

// allDrafts yields the links and their spares.
func (g *Builder) allDrafts(yield func(*Draft) bool) {
	for i := range g.Links {
		if !yield(&g.Links[i]) {
			return
		}
	}
	for i := range g.parallel {
		if d := &g.parallel[i]; d.isSpare && !yield(&d.Draft) {
			return
		}
	}
}

// rankParallel sorts the links of each direction by their final values, and puts the best into Builder.Links.
func (g *Builder) rankParallel() {
	for i := range g.parallel {
		if d := &g.parallel[i]; !d.isSpare {
			inLinks, _ := g.Find(d.Ends)
			d.Draft = g.Links[inLinks]
		}
	}
	slices.SortFunc(g.parallel, func(a, b parallelDraft) int {
		return cmp.Or(slices.Compare(a.Ends[:], b.Ends[:]), slices.Compare(g.costsOf(&a), g.costsOf(&b)))
	})
	for i := range g.parallel {
		d := &g.parallel[i]
		if d.isSpare = i > 0 && g.parallel[i-1].Ends == d.Ends; !d.isSpare {
			inLinks, _ := g.Find(d.Ends)
			g.Links[inLinks] = d.Draft
		}
	}
}

// costsOf ranks a link by whether it delivers anything, by latency, by loss, and then by its place in the file.
// An empty cell is a missing measurement, so it never beats a value, unless the scenario fills it.
func (g *Builder) costsOf(d *parallelDraft) []int64 {
	cost := func(isBad bool) int64 {
		if isBad {
			return 1
		}
		return 0
	}
	lacks := func(v netfile.Values, isSet bool) int64 { return cost(d.row.Missing&v != 0 && !isSet) }
	return []int64{
		cost(d.Spec.Loss == sim.One),
		lacks(netfile.HasLatency, d.Timed && !d.given.geo), int64(g.Mean(*d.Spec)),
		lacks(netfile.HasLoss, d.Spec.Loss != g.Standard.Loss), int64(d.Spec.Loss),
		lacks(netfile.HasBandwidth, d.Spec.Bandwidth != g.Standard.Bandwidth),
		int64(d.row.Line), int64(d.row.Entry), int64(d.row.Number),
	}
}

// parallelLinks returns the links of each direction, the best first.
func (g *Builder) parallelLinks(m *Mesh) map[Ends][]parallelLink {
	links := map[Ends][]parallelLink{}
	for _, d := range g.parallel {
		e := g.endsIn(m, d.Ends)
		l := parallelLink{number: d.row.Number, values: *d.Spec, labels: valueOr(d.labels, nil)}
		if !d.isSpare {
			l.values = m.Link(e.From, e.To).Link
		}
		links[e] = append(links[e], l)
	}
	return links
}

// SingleLink is a link that can fail alone, in all its directions.
type SingleLink struct {
	LinkPair
	Number int // among parallel links, from 1 in the order of their file; 0 if the pair has only one link
}

// numberMark stands between the name of a pair and the number of one of its parallel links.
const numberMark = "#"

func (m *Mesh) singleLinkName(l SingleLink) string {
	if l.Number == 0 {
		return m.PairName(l.LinkPair)
	}
	return m.PairName(l.LinkPair) + numberMark + strconv.Itoa(l.Number)
}

// singleLinks returns all links between some pairs, in order.
func (m *Mesh) singleLinks(pairs ...LinkPair) (all []SingleLink) {
	for _, pair := range pairs {
		count := 0
		for _, e := range pair.directions() {
			for _, l := range m.parallel[e] {
				count = max(count, l.number)
			}
		}
		for number := min(count, 1); number <= count; number++ {
			all = append(all, SingleLink{pair, number})
		}
	}
	return all
}

// labelsOf returns the labels of each direction of a link.
func (m *Mesh) labelsOf(link SingleLink) (all []netfile.Settings) {
	for _, e := range link.directions() {
		if link.Number == 0 {
			all = append(all, m.labels[e])
		} else if l := m.numbered(e, link.Number); l != nil {
			all = append(all, l.labels)
		}
	}
	return all
}

// numbered returns one direction of a parallel link, or nil if that link lacks it.
func (m *Mesh) numbered(e Ends, number int) *parallelLink {
	for i, l := range m.parallel[e] {
		if l.number == number {
			return &m.parallel[e][i]
		}
	}
	return nil
}

// resolveSingleLinks returns the links that an entry of [each_failure] stands for. Unlike ResolveLink, it tells
// parallel links apart, by their labels or by a name such as "a-b#2".
func (m *Mesh) resolveSingleLinks(text string) (links []SingleLink, problem string) {
	if s := schema.SelectionIn(text); s != nil {
		return m.singleLinksWhere(s)
	}
	ends, problem := m.ResolveLink(text)
	name, digits, _ := strings.CutLast(text, numberMark)
	number, err := strconv.Atoi(digits)
	if problem == "" || err != nil {
		return m.singleLinks(m.pairOf(ends)...), problem
	}
	if ends, problem = m.ResolveLink(name); len(ends) == 0 {
		return nil, problem
	}
	links = m.singleLinks(m.pairOf(ends)...)
	switch {
	case len(links) == 1:
		return nil, "has a number, but these nodes have only one link"
	case number < 1 || number > len(links):
		return nil, "is not one of the parallel links of these nodes; allowed: #1 … #" + strconv.Itoa(len(links))
	}
	return links[number-1 : number], ""
}

// pairOf returns the pair to which the directions of one link belong, or nil if there are none.
func (m *Mesh) pairOf(directions []Ends) []LinkPair {
	if len(directions) == 0 {
		return nil
	}
	e := directions[0]
	if back := (Ends{e.To, e.From}); m.hasLink(back) {
		return PairsOf([]Ends{e, back})
	}
	return PairsOf([]Ends{e})
}

func (m *Mesh) singleLinksWhere(s schema.Selection) (links []SingleLink, problem string) {
	links, problem = m.linkTable.where(s)
	if m.LinksOpen {
		problem = ""
	}
	return slices.Compact(links), problem
}

func (m *Mesh) labelledLinks(yield func(SingleLink, netfile.Settings) bool) {
	for _, link := range m.singleLinks(slices.DeleteFunc(m.Pairs(), m.isSybilPair)...) {
		for _, labels := range m.labelsOf(link) {
			if !yield(link, labels) {
				return
			}
		}
	}
}

func (m *Mesh) isSybilPair(p LinkPair) bool { return m.Sybil(m.Link(p.From, p.To)) }

// CheckSingleLinks is CheckLinks for each_failure.links.
func (m *Mesh) CheckSingleLinks(r *schema.Report, path string, set schema.LinkSet) {
	if schema.IsDrawn(set...) {
		r.Add(path, set, "can't be random; omit it to test all links")
		return
	}
	m.checkLinks(r, path, set, func(text string) ([]Ends, string) {
		ends, _ := m.ResolveLink(text) // none for a numbered link, so that several of one pair don't count as a repetition
		_, problem := m.resolveSingleLinks(text)
		return ends, problem
	})
}
