package report

import (
	"meshsim/sim"
	"meshsim/trace"
)

// sessions is what the transport sessions of each pair of nodes did.
type sessions struct {
	axis  axis
	by    map[pair]*session
	ends  []map[sim.NodeID]bool // by node: with whom its session is open
	open  series                // changes of how many ends are
	again series                // segments that were sent again
}

type session struct {
	messages, again, reconnects, lost int64

	closed []string // why, each once
	when   series   // segments were sent again; nil: never
}

func newSessions(a axis, nodes int) sessions {
	return sessions{axis: a, by: map[pair]*session{}, ends: make([]map[sim.NodeID]bool, nodes), open: make(series, a.n), again: make(series, a.n)}
}

func (s *sessions) emit(e *trace.Event) {
	step := s.axis.at(e.T)
	if e.Kind == trace.NodeDown { // its sessions end with it, without an event of their own
		s.open[step] -= int32(len(s.ends[e.Node]))
		clear(s.ends[e.Node])
		return
	}
	who := either(e.Node, e.Peer)
	one := s.by[who]
	if one == nil {
		one = &session{}
		s.by[who] = one
	}
	switch e.Kind {
	case trace.SessionOpen:
		if s.ends[e.Node] == nil {
			s.ends[e.Node] = map[sim.NodeID]bool{}
		}
		if !s.ends[e.Node][e.Peer] {
			s.ends[e.Node][e.Peer] = true
			s.open[step]++
		}
		if e.Reconnects > 0 {
			one.reconnects++
		}
	case trace.SessionClose:
		if s.ends[e.Node][e.Peer] {
			delete(s.ends[e.Node], e.Peer)
			s.open[step]--
		}
		one.closed = with(one.closed, e.Why)
	case trace.SessionRetransmit:
		one.again++
		if one.when == nil {
			one.when = make(series, s.axis.n)
		}
		one.when[step]++
		s.again[step]++
	case trace.SessionDrop:
		one.lost++
	case trace.SessionDeliver:
		one.messages++
	}
}
