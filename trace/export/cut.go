package export

import (
	"fmt"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// Cut chooses events of a run. The zero Cut is all of them.
type Cut struct {
	From  time.Duration // first instant
	Until time.Duration // last instant; 0: the end
	Nodes []string      // events at or with one of these, and of the whole mesh; empty: all
	Kinds []trace.Kind  // empty: all

	// Envelope limits a Lamport diagram to the envelopes with this name, such as "t1/3", or id prefix.
	Envelope string
}

// chosen is a cut of a certain run.
type chosen struct {
	from, until clock.Time
	nodes       []bool // by number; nil: all
	kinds       []bool // likewise
}

func (c *Cut) of(names []string) (*chosen, error) {
	s := &chosen{from: clock.Time(c.From), until: clock.Time(c.Until)}
	if c.Until == 0 {
		s.until = clock.Never
	}
	for _, name := range c.Nodes {
		i := slices.Index(names, name)
		if i < 0 {
			return nil, fmt.Errorf("unknown node %q", name)
		}
		if s.nodes == nil {
			s.nodes = make([]bool, len(names))
		}
		s.nodes[i] = true
	}
	for _, k := range c.Kinds {
		if s.kinds == nil {
			s.kinds = make([]bool, len(trace.Kinds())+1)
		}
		s.kinds[k] = true
	}
	return s, nil
}

// has reports whether an event was chosen.
func (s *chosen) has(e *trace.Event) bool { return s.hasTime(e.T) && s.hasSubject(e) }

// hasSubject reports whether the kind and the nodes of an event were chosen.
func (s *chosen) hasSubject(e *trace.Event) bool {
	if s.kinds != nil && !s.kinds[e.Kind] {
		return false
	}
	return e.Node == sim.NoNode || s.hasNode(e.Node) || s.hasNode(e.Peer)
}

func (s *chosen) hasTime(t clock.Time) bool { return t >= s.from && t <= s.until }

// hasNode reports whether a node was chosen, as all are where none is named.
func (s *chosen) hasNode(id sim.NodeID) bool { return s.nodes == nil || id >= 0 && s.nodes[id] }
