package report

import (
	"cmp"
	"slices"
	"strings"

	"meshsim/internal/text/trustmark"
	"meshsim/sim"
)

// trustChooser offers the peers by whose standing the map can mark the nodes.
type trustChooser struct {
	Peers   []peerOption
	Default bool // the first peer is chosen when the page opens
	Levels  []trustmark.Mark
	Peer    trustmark.Mark
	Counted string // the nodes that the legend counts
}

type peerOption struct {
	Node       sim.NodeID
	Name, Text string
}

// sliderPeers lists the peers whose trust changes the slider follows, the adversaries first:
// all nodes, or in a large mesh the columns of the matrix.
func (r *Run) sliderPeers() []sim.NodeID {
	const maxCoded = 64 * 64
	if len(r.trust.changes) == 0 || len(r.mesh.Names) > maxCoded {
		return nil
	}
	peers := r.trustOrder()
	if !r.showsTrust() {
		_, peers = r.exposure().excerpt()
	}
	rank := map[sim.NodeID]int{} // negative for adversaries, in the order of the scenario's entries
	for i, a := range r.Adversaries {
		for _, n := range a.Nodes {
			rank[n] = min(rank[n], i-len(r.Adversaries))
		}
	}
	slices.SortFunc(peers, func(a, b sim.NodeID) int {
		return cmp.Or(rank[a]-rank[b], r.Compare(r.mesh.Names[a], r.mesh.Names[b]))
	})
	return peers
}

// trustChooser returns nil if there is no peer to choose.
func (r *Run) trustChooser() *trustChooser {
	peers, marked := r.sliderPeers(), r.markedNames()
	if len(peers) == 0 {
		return nil
	}
	c := &trustChooser{Default: len(r.Adversaries) > 0, Levels: trustmark.Levels[:], Peer: trustmark.Peer, Counted: r.judges() + "s"}
	for _, n := range peers {
		c.Peers = append(c.Peers, peerOption{n, r.mesh.Names[n], marked[n]})
	}
	return c
}

// sliderTrust encodes the anchors and the trust changes that concern some peers.
func (r *Run) sliderTrust(s *slider, peers []sim.NodeID) {
	s.Order = make([]int, len(r.mesh.Names))
	for i, n := range r.trustOrder() {
		s.Order[n] = i
		if !r.running(n) {
			s.Stopped = append(s.Stopped, n)
		}
	}
	followed := make([]bool, len(r.mesh.Names))
	for _, n := range peers {
		followed[n] = true
	}
	var changes, anchors strings.Builder
	written := 0
	for i, c := range r.trust.changes {
		if written == mostChanges || i == maxKept-1 {
			s.TrustEnds = r.axis.after(c.t)
			break
		}
		if followed[c.b] {
			coded(&changes, 2, r.axis.after(c.t), s.Order[c.a], s.Order[c.b])
			coded(&changes, 1, int(c.to))
			written++
		}
	}
	for node, all := range r.mesh.Anchors {
		for _, peer := range all {
			if followed[peer] {
				coded(&anchors, 2, s.Order[node], s.Order[peer])
			}
		}
	}
	s.Trust, s.Anchors = changes.String(), anchors.String()
}
