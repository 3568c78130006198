package mesh

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/internal/protocol/pacing"
	"meshsim/sim"
	"meshsim/trace"
)

// pace makes a node send one request at a time, until its answer has come.
func (s *trustNetwork) pace(id sim.NodeID) {
	h := s.hs[id]
	h.Pacing = &pacing.Config{
		Nodes: len(s.nodes), Now: s.engine.Now,
		Bandwidth:  func() int64 { return 10_000 },
		NeedsRadio: func(sim.NodeID) bool { return false },
	}
	h.pacer = newPacer(h)
}

// The pacer checks a routine statement only once, unless it is told that the statement may have become needless.
func TestAStatementThatWaitsForABlockedPeerLapses(t *testing.T) {
	s := newTrustNetwork(t, 4, &Facts{All: []Fact{factKnownBy("f", "d", "rrrr")}}, nil)
	s.meet([2]sim.NodeID{0, 1}, [2]sim.NodeID{0, 2}, [2]sim.NodeID{0, 3})
	s.pace(0)
	proposeToAll := func() {
		for peer := sim.NodeID(1); peer <= 3; peer++ {
			s.command(0, Command{Kind: Propose, Peer: peer, Facts: []int{0}})
		}
	}
	proposeToAll()
	s.run(time.Minute) // once it has been answered, a statement is routine

	outcomes := map[sim.NodeID]string{}
	s.watch = func(id sim.NodeID, e trace.Event) {
		if id == 0 && e.Kind == trace.RequestDequeued {
			outcomes[e.Peer] = e.Why
		}
	}
	proposeToAll()
	s.run(3 * linkTime) // n1 has answered, so n2 has got the turn for which n3 was considered too
	assert.Equal(t, map[sim.NodeID]string{1: pacing.Sent, 2: pacing.Sent}, outcomes)

	s.command(0, Command{Kind: Block, Peer: 3})
	s.run(time.Minute)
	assert.Equal(t, pacing.Lapsed, outcomes[3])
}
