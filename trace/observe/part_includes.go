package observe

import "meshsim/trace"

// Includes reports whether a flow belongs to the entry and class of the part. It ignores the part's other limits.
func (p *TrafficPart) Includes(f trace.Flow) bool {
	m := p.metrics
	if p.entry < 0 && p.class == 0 {
		return true
	}
	if f.IsRow && m.rowEntry >= 0 {
		return p.has(m.rowEntry)
	}
	entry, isKnown := m.entryAt[f] // entryOf would add an entry to the summary
	return isKnown && p.has(entry)
}
