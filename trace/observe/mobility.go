package observe

import (
	"meshsim/clock"
	"meshsim/trace"
)

// FieldConfig describes the contacts of a field, which are known before the run.
type FieldConfig struct {
	Nodes    int        // without the extra identities of adversaries
	Contacts []Interval // of all pairs of nodes
	Present  []Interval // of each of these nodes; nil if none is ever absent
}

// Interval is the time Start ≤ t < End.
type Interval struct{ Start, End clock.Time }

// fillMobility reads every contact, so it does nothing before the run has ended.
func (m *Metrics) fillMobility(s *trace.Summary) {
	field := m.cfg.Field
	if field == nil || !m.ended {
		return
	}
	var lengths Histogram
	for _, c := range field.Contacts {
		if start := max(c.Start, m.cfg.From); start <= m.now && start < c.End {
			lengths.Add(int64(min(c.End, m.now) - start))
		}
	}
	s.Mobility = &trace.MobilitySummary{Contacts: lengths.count, ContactNS: lengths.Summary()}
	var present float64 // ns of all nodes
	for _, p := range field.Present {
		present += float64(max(0, min(p.End, m.now)-max(p.Start, m.cfg.From)))
	}
	if present > 0 {
		s.Mobility.Degree.Mean = float64(2*lengths.sum.float()) / present
	} else if m.now > m.cfg.From {
		s.Mobility.Degree.Mean = float64(2*lengths.sum.float()) / float64(m.now-m.cfg.From) / float64(field.Nodes)
	}
}
