package mapstarter

import (
	"cmp"
	"fmt"
	"slices"

	"meshsim/internal/text/human"
	"meshsim/netmodel/netfile"
	"meshsim/scenarios"
	"meshsim/scenarios/topology"
)

// twoWayAdvice says how each format makes all its links go both ways.
var twoWayAdvice = map[netfile.Format]string{
	netfile.DOT:     "add edge [dir=none] above them",
	netfile.GML:     "write directed 0",
	netfile.GraphML: `write edgedefault="undirected"`,
}

// whySplit explains why some nodes of the map in a file have no route.
func whySplit(m *scenarios.Mesh, whole *survey, file string) error {
	switch unlinked := unlinkedNodes(m); {
	case len(unlinked) == 1:
		return fmt.Errorf("is split: %s has no links; link it, or remove it", unlinked[0])
	case len(unlinked) > 1:
		return fmt.Errorf("is split: %s have no links; link them, or remove them", human.List(unlinked, 5))
	}
	format, _ := netfile.FormatOf(netfile.Extension(file))
	if !slices.ContainsFunc(m.Links, func(l topology.MeshLink) bool { return m.TwoWay(&l) }) {
		advice := cmp.Or(twoWayAdvice[format], "mark them as undirected, or add the opposite directions")
		return fmt.Errorf("all links are one-way, but routing needs two-way links; if they go both ways, %s", advice)
	}
	isReached := map[string]bool{whole.missing.from: true}
	for _, r := range whole.routes {
		if r.from == whole.missing.from {
			isReached[r.to] = true
		}
	}
	for i := range m.Links {
		l := &m.Links[i]
		from, to := m.Nodes[l.From].ID, m.Nodes[l.To].ID
		link := route{from: from, to: to}.ends(m)
		switch {
		case isReached[from] == isReached[to]:
		case !m.TwoWay(l):
			return fmt.Errorf("is split: the link %s is one-way, but routing needs two-way links; add the opposite direction", link)
		case l.LosesAll():
			return fmt.Errorf("is split: the link %s loses every packet; correct its loss, or add a link", link)
		}
	}
	return fmt.Errorf("is split: no two-way links lead %s; add a link, or remove the nodes that are cut off", whole.missing.ends(m))
}

func unlinkedNodes(m *scenarios.Mesh) (names []string) {
	isLinked := make([]bool, len(m.Nodes))
	for _, l := range m.Links {
		isLinked[l.From] = true
		isLinked[l.To] = true
	}
	for i, n := range m.Nodes {
		if !isLinked[i] {
			names = append(names, nameOf(m, n.ID))
		}
	}
	return names
}
