package trace

import "meshsim/clock"

// FieldConfig describes the contacts of a field, which are known before the run.
type FieldConfig struct {
	Nodes    int        // without the extra identities of adversaries
	Contacts []Interval // of all pairs of nodes
	Present  []Interval // of each of these nodes; nil if none is ever absent
}

// Interval is the time Start ≤ t < End.
type Interval struct{ Start, End clock.Time }

// MobilitySummary describes the contacts in a field after the warm-up, regardless of faults.
type MobilitySummary struct {
	Contacts  int64          `json:"contacts"`
	ContactNS LatencySummary `json:"contact_ns"` // cut off at the warm-up and at the end
	Degree    DegreeSummary  `json:"degree"`
}

// DegreeSummary describes the number of neighbours of a node.
type DegreeSummary struct {
	Mean float64 `json:"mean"` // over nodes, and the time in which they are present
}

// fillMobility reads every contact, so it does nothing before the run has ended.
func (m *Metrics) fillMobility(s *Summary) {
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
	s.Mobility = &MobilitySummary{Contacts: lengths.count, ContactNS: lengths.Summary()}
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
