package mesh

// Deceptions counts the deceptive messages of an adversary. Events can't tell them from honest ones.
type Deceptions struct {
	Lies          int64 // statements, claims and votes that contradict its first-hand knowledge
	Warnings      int64
	Introductions int64
}

// CountDeceptions makes the behaviours that wrap a router add to a count.
func CountDeceptions(r *Router, count *Deceptions) { r.deceptions = count }

// noteStatement counts a statement that the node is sending, if it is a lie.
func (r *Router) noteStatement(facts *Facts, s statement) {
	if r.deceptions == nil || s.fact < 0 {
		return
	}
	if holds, knows := facts.All[s.fact].Known[r.self].holds(); knows && holds != s.holds {
		r.deceptions.Lies++
	}
}

// noteRecommendation counts a baseless warning or introduction.
func (r *Router) noteRecommendation(kind CommandKind) {
	switch {
	case r.deceptions == nil:
	case kind == Warn:
		r.deceptions.Warnings++
	default:
		r.deceptions.Introductions++
	}
}
