package topology

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"

	"meshsim/netmodel"
	"meshsim/netmodel/graph"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
)

// AddedLink describes a link that AddLinks added.
type AddedLink struct {
	Between   []string `json:"between"`
	OneWay    bool     `json:"one_way"`    // only from the first node to the second
	LatencyNS int64    `json:"latency_ns"` // mean
}

func (l AddedLink) String() string {
	if l.OneWay {
		return l.Between[0] + "→" + l.Between[1]
	}
	return l.Between[0] + "–" + l.Between[1]
}

// AddLinks adds links, named as in a LinkSet, with the values of [link]. If one direction of a
// link exists, only the other is added. A direction with total loss is replaced, and so is a
// link that exists in all named directions, but loses over 90 %.
func (m *Mesh) AddLinks(names []string) (added []AddedLink, err error) {
	var errs []error
	for _, name := range names {
		l, err := m.addLink(name)
		if err != nil {
			errs = append(errs, fmt.Errorf("%q %w", schema.Shorten(name), err))
		}
		added = append(added, l)
	}
	return added, errors.Join(errs...)
}

func (m *Mesh) addLink(name string) (AddedLink, error) {
	ends, problem := m.parseLink(name)
	if problem = cmp.Or(m.linkAmbiguity(name, m.Ambiguity), problem); problem != "" {
		return AddedLink{}, errors.New(problem)
	}
	if ends[0].From == ends[0].To {
		return AddedLink{}, errors.New("links a node to itself; name two different nodes")
	}
	works := func(e Ends) bool { return m.hasLink(e) && !m.Link(e.From, e.To).LosesAll() }
	isWeak := func(e Ends) bool { return m.Link(e.From, e.To).Loss > graph.MaxBackupLoss }
	if missing := slices.DeleteFunc(slices.Clone(ends), works); len(missing) > 0 {
		ends = missing
	} else if !slices.ContainsFunc(ends, isWeak) {
		return AddedLink{}, errors.New("is already a link of this mesh")
	}
	link := MeshLink{Link: effective.Link(m.scenario)}
	from, to := &m.Nodes[ends[0].From], &m.Nodes[ends[0].To]
	if link.Geo && onEarth(from.Place, to.Place) {
		link.Latency = schema.Constant(netmodel.GeoLatency(from.Place, to.Place))
	}
	latency, err := m.LatencyModel(&link)
	if err != nil {
		return AddedLink{}, fmt.Errorf("can't use the latency of [link]: %w", err)
	}
	for _, e := range ends {
		link.From, link.To = e.From, e.To
		delete(m.parallel, e)
		delete(m.parallel, Ends{e.To, e.From})
		if i, exists := slices.BinarySearchFunc(m.Links, link, CompareLinks); exists {
			m.Links[i] = link
		} else {
			m.Links = slices.Insert(m.Links, i, link)
		}
	}
	return AddedLink{[]string{from.ID, to.ID}, len(ends) == 1, int64(latency.Mean())}, nil
}

// RankFailures ranks the single failures of g, which is the mesh's graph or a part of it.
// ResolveParts accepts their names: a link is "a-b", or "a<->b" if that would be ambiguous.
func (m *Mesh) RankFailures(g *graph.Graph, unlimited bool) ([]graph.Failure, error) {
	failures, err := g.RankFailures(unlimited)
	for i, f := range failures {
		if f.Between != nil {
			failures[i].Name = m.CutName(f.Between[0], f.Between[1])
		} else {
			failures[i].Name = m.NameOf(m.byID[f.Name])
		}
	}
	return failures, err
}

// CutName returns the name by which ResolveParts finds the link between two nodes.
func (m *Mesh) CutName(from, to string) string {
	a, b := m.byID[from], m.byID[to]
	name := m.NameOf(a) + "-" + m.NameOf(b)
	_, isNode := m.find(name)
	if ends, _ := m.parseLink(name); isNode || !slices.Equal(ends, []Ends{{a, b}, {b, a}}) {
		return m.NameOf(a) + "<->" + m.NameOf(b)
	}
	return name
}

// SuggestLinks suggests new links of at most maxKM for g, which is the mesh's graph or a part of it.
func (m *Mesh) SuggestLinks(g *graph.Graph, count int, maxKM float64, unlimited bool) ([]graph.Suggestion, error) {
	places := make([]netmodel.Place, g.Nodes())
	for i := range places {
		places[i] = m.Nodes[m.byID[g.Name(i)]].Place
	}
	measurable := func(p netmodel.Place) bool { return p.Kind == netmodel.OnEarth || p.Kind == netmodel.OnPlane }
	if maxKM < math.MaxFloat64 && !slices.ContainsFunc(places, measurable) {
		return nil, errors.New("a maximum length needs nodes with lat and lon, or with x and y")
	}
	return m.withoutTotalLoss(g).SuggestWithin(count, places, maxKM, unlimited)
}

// withoutTotalLoss removes the links that lose everything, so that their repair can be suggested.
func (m *Mesh) withoutTotalLoss(g *graph.Graph) *graph.Graph {
	var useless [][2]int
	for _, l := range g.Links() {
		if link := m.Link(m.byID[g.Name(l.From)], m.byID[g.Name(l.To)]); link != nil && link.LosesAll() {
			useless = append(useless, [2]int{l.From, l.To})
		}
	}
	if len(useless) > 0 {
		g, _ = g.Without(nil, useless)
	}
	return g
}
