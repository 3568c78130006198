package mesh

import "meshsim/trace"

// rateUnit converts a rate to gaps: 10¹⁸ ns over messages per 10⁹ s.
const rateUnit = 1e18

// NewFlooder makes a node send rate messages per 10⁹ s, 1 … 10¹⁸.
func NewFlooder(r *Router, when Span, rate uint64) *Flooder {
	return NewFlooderPer(r, when, rate, rateUnit)
}

// Len returns the number of ids in the set.
func (s *SeenSet) Len() int { return s.count }

// Has reports whether the id is in the set.
func (s *SeenSet) Has(id trace.EnvelopeID) bool {
	return s.lookup(&Envelope{ID: id, row: noRow})
}
