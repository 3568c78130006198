package routemodel

import (
	"maps"

	"meshsim/clock"
	"meshsim/scenarios/schema"
	"meshsim/selfcheck/linkmodel"
	"meshsim/trace"
)

// stalls follows which links have a rate of 0.
type stalls struct {
	*replay
	settings []linkSetting                                // that are still to come
	profiles map[pair]func(clock.Time) (bool, clock.Time) // of the links whose rate a profile gives
	stalled  map[pair]bool                                // has only true values
	nextRow  clock.Time                                   // of any of these profiles
	rowBegan clock.Time                                   // when a row last changed stalled
	blind    bool                                         // the model can't read one of the profiles
}

func newStalls(r *replay) *stalls {
	s := &stalls{replay: r, settings: r.linkSettings(), rowBegan: -1}
	s.profiles, s.stalled = map[pair]func(clock.Time) (bool, clock.Time){}, map[pair]bool{}
	for i := range r.Mesh.Links {
		if _, profile := r.Mesh.Links[i].Latency.Kind.(schema.ProfileLatency); profile {
			s.set(&linkSetting{MeshLink: r.Mesh.Links[i]})
		}
	}
	return s
}

func (s *stalls) set(l *linkSetting) {
	ends := pair{l.From, l.To}
	delete(s.profiles, ends)
	latency, _ := s.Mesh.LatencyModel(&l.MeshLink) // the run has used it
	if _, recorded := latency.Records(); !recorded || l.ownRate {
		s.mark(ends, l.Bandwidth == schema.ZeroBitRate)
	} else if profile := linkmodel.RecordedStalls(s.Run, l.Latency); profile != nil {
		s.profiles[ends], s.nextRow = profile, 0
	} else {
		s.blind = true
	}
}

func (s *stalls) mark(ends pair, stalled bool) {
	if delete(s.stalled, ends); stalled {
		s.stalled[ends] = true
	}
}

// advance applies the faults up to an event and the rows up to its time, and reports whether that changed anything.
func (s *stalls) advance(e *trace.Event) bool {
	due := func() bool { return len(s.settings) > 0 && s.settings[0].since.Seq <= e.Seq }
	if !due() && e.T < s.nextRow {
		return false
	}
	before := maps.Clone(s.stalled)
	for ; due(); s.settings = s.settings[1:] {
		s.set(&s.settings[0])
	}
	s.nextRow = clock.Never
	for ends, profile := range s.profiles {
		stalled, until := profile(e.T)
		if was, _ := profile(max(e.T-1, 0)); was != stalled {
			s.rowBegan = e.T
		}
		s.mark(ends, stalled)
		s.nextRow = min(s.nextRow, until)
	}
	return !maps.Equal(before, s.stalled)
}
