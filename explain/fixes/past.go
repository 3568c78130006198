package fixes

import (
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/trace"
)

// KeepsPast reports whether a run of another duration has the same events until the shorter one ends. If it has
// not, because nodes know of future contacts, it says nothing about the original. stop may be nil.
func KeepsPast(s *schema.Scenario, duration time.Duration, stop func() bool) bool {
	if duration == s.Duration {
		return true
	}
	other := s.Clone()
	other.Duration = duration
	a, errA := topology.New(s)
	b, errB := topology.New(other)
	if errA != nil || errB != nil {
		return false
	}
	if slices.Equal(a.Contacts, b.Contacts) {
		return true
	}
	digestOf := func(s *schema.Scenario, end time.Duration) string {
		p := &past{digest: trace.NewDigest(a.IDs()), end: clock.Time(end)}
		r, err := run.Run(s, scenarios.Options{
			Sinks: []trace.Sink{p}, OutcomeOnly: true, NoDigest: true, OnNote: func(_, _ string) {},
			Stop: func() bool { return p.over || stop != nil && stop() },
		})
		if err != nil || r.Interrupted && !p.over {
			return ""
		}
		return p.digest.Sum()
	}
	end := min(duration, s.Duration)
	original := digestOf(s, end)
	return original != "" && original == digestOf(other, end)
}

// coversOriginal reports whether a repair's duration is fair. A shorter run may merely end before the failure.
func (c *Search) coversOriginal(r Repair) bool {
	duration := r.Of(c.Scenario).Duration
	return duration >= c.Scenario.Duration && KeepsPast(c.Scenario, duration, c.Stop)
}

// past is a sink that digests the events before a time.
type past struct {
	digest *trace.Digest
	end    clock.Time
	events uint64
	over   bool
}

// Emit implements trace.Sink. Programs are asked about future contacts too, so only the effects of their answers count.
func (p *past) Emit(e *trace.Event) {
	if p.over = p.over || e.T >= p.end; !p.over && e.Seq != 0 && e.Kind != trace.ProgramAnswer {
		p.events++
		p.digest.Emit(&trace.Event{Kind: e.Kind, T: e.T, Node: e.Node, Peer: e.Peer, Seq: p.events, Payload: e.Payload})
	}
}
