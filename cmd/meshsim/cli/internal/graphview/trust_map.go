package graphview

import (
	"fmt"
	"slices"

	"meshsim/internal/text/trustmark"
	"meshsim/netmodel"
	"meshsim/report/draw"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// TrustMap is the trust of all nodes in one peer, at one time.
type TrustMap struct {
	state       *scenarios.Snapshot
	peer        int
	adversaries []sim.NodeID
}

// NewTrustMap maps the trust in a peer. If peer is "", it takes the first adversary, or else the first node.
func NewTrustMap(s *schema.Scenario, mesh *scenarios.Mesh, state *scenarios.Snapshot, peer string) (m *TrustMap, err error) {
	m = &TrustMap{state: state}
	ids := mesh.IDs()
	for i, a := range s.Adversaries {
		nodes := mesh.AdversaryNodes(s.Seed, i, a.Nodes)
		slices.SortFunc(nodes, func(a, b sim.NodeID) int { return draw.Natural(ids[a], ids[b]) })
		m.adversaries = append(m.adversaries, nodes...)
	}
	if peer != "" {
		m.peer, err = mesh.ResolveNode(peer)
	} else if len(m.adversaries) > 0 {
		m.peer = int(m.adversaries[0])
	}
	return m, err
}

var (
	adversaryRing = trustmark.Mark{Name: "adversary", Colour: "none", Path: "M-1.6 0a1.6 1.6 0 1 0 3.2 0a1.6 1.6 0 1 0-3.2 0Z"}
	downCross     = trustmark.Mark{
		Name: "down", Colour: "#222222", Path: "M-1-.7L-.7-1L1 .7L.7 1ZM.7-1L1-.7L-.7 1L-1 .7Z",
	}
)

// paint gives each node the symbol of its trust level, and marks the links that faults have cut.
func (m *TrustMap) paint(p *draw.Picture) {
	peer := p.Nodes[m.peer].ID
	if !m.state.Nodes[m.peer].Up {
		peer += " (down)"
	}
	p.Caption = fmt.Sprintf("Each node's trust in %s; the legend counts honest nodes by level", peer)
	counts, cut := map[trustmark.Mark]int{}, map[[2]string]bool{}
	for i, n := range m.state.Nodes {
		mark := trustmark.Levels[m.state.Trust.Level(sim.NodeID(i), sim.NodeID(m.peer))]
		if i == m.peer {
			mark = trustmark.Peer
		} else if !n.Up {
			mark = downCross
		}
		p.Nodes[i].Symbols = []draw.Symbol{{Text: mark.Name, SVG: mark.SVG}}
		if slices.Contains(m.adversaries, sim.NodeID(i)) {
			mark = adversaryRing
			p.Nodes[i].Symbols = append(p.Nodes[i].Symbols, draw.Symbol{Text: mark.Name, SVG: mark.SVG})
		}
		counts[mark]++
		for _, l := range n.Links {
			cut[[2]string{n.ID, l.To}] = l.Now == netmodel.LinkDown.String() || l.Now == netmodel.Partitioned.String()
		}
	}
	p.Legend = []draw.Symbol{{Text: peer, SVG: trustmark.Peer.SVG}}
	for _, mark := range trustmark.Levels {
		text := fmt.Sprintf("%d %s %s", counts[mark], mark.Verb(counts[mark]), p.Nodes[m.peer].ID)
		p.Legend = append(p.Legend, draw.Symbol{Text: text, SVG: mark.SVG})
	}
	for _, mark := range []trustmark.Mark{downCross, adversaryRing} {
		if counts[mark] > 0 {
			p.Legend = append(p.Legend, draw.Symbol{Text: fmt.Sprintf("%s (%d)", mark.Name, counts[mark]), SVG: mark.SVG})
		}
	}
	for i := range p.Links {
		l := &p.Links[i]
		l.Bridge, l.Down = false, cut[[2]string{p.Nodes[l.From].ID, p.Nodes[l.To].ID}]
	}
}
