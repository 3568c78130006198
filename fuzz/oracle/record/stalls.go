package record

import (
	"slices"

	"meshsim/clock"
	"meshsim/sim"
)

// Stalls holds the intervals in which sessions hold back retries and polls. A stall leaves no event, so
// the session model finds them for the other models. The zero value has none.
type Stalls struct {
	Unknown []bool // by node: the model could not follow its sessions
	of      map[[2]sim.NodeID][]Window
}

// Set records whether a node's session with a peer is stalled from a time on.
func (s *Stalls) Set(node, peer sim.NodeID, at clock.Time, stalled bool) {
	key := [2]sim.NodeID{node, peer}
	all := s.of[key]
	switch was := len(all) > 0 && all[len(all)-1].Latest == clock.Never; {
	case was && !stalled:
		all[len(all)-1].Latest = at
	case stalled && !was:
		if s.of == nil {
			s.of = map[[2]sim.NodeID][]Window{}
		}
		s.of[key] = append(all, Window{at, clock.Never})
	}
}

func (s *Stalls) unknown(node sim.NodeID) bool { return s.Unknown != nil && s.Unknown[node] }

func (s *Stalls) possible(node, peer sim.NodeID) []Window {
	if s.unknown(node) {
		return []Window{{0, clock.Never}}
	}
	return s.of[[2]sim.NodeID{node, peer}]
}

// Possible reports whether a session may be stalled at some time of an interval.
func (s *Stalls) Possible(node, peer sim.NodeID, from, to clock.Time) bool {
	return slices.ContainsFunc(s.possible(node, peer), Window{from, to}.overlaps)
}

// Certain reports whether a session is stalled throughout an interval, whatever the order within an instant.
func (s *Stalls) Certain(node, peer sim.NodeID, from, to clock.Time) bool {
	return !s.unknown(node) && slices.ContainsFunc(s.possible(node, peer), func(w Window) bool { return w.Earliest < from && to < w.Latest })
}

func (w Window) overlaps(o Window) bool { return w.Earliest <= o.Latest && o.Earliest <= w.Latest }

// AfterStalls returns by when a retry that a session carries is due. During a stall, the node sets its timer
// again, for at most four retry intervals plus jitter.
func (r *Run) AfterStalls(node, peer sim.NodeID, due Window) clock.Time {
	wait := 4 * r.Scenario.Handshake.Retry
	for _, stall := range r.Stalls.possible(node, peer) {
		switch {
		case !stall.overlaps(due):
		case stall.Latest == clock.Never:
			return clock.Never
		default:
			due.Latest = max(due.Latest, r.Fires(node, stall, wait, wait).Latest)
		}
	}
	return due.Latest
}
