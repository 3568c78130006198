package mesh

// Deceptions counts the deceptive messages of an adversary. Events can't tell them from honest ones.
type Deceptions struct {
	Lies          int64 // statements, claims and votes that contradict its first-hand knowledge
	Warnings      int64
	Introductions int64
	Replays       int64 // captured messages that it sent again
	Forgeries     int64 // times that it began to advertise false routes

	QueuedLies int64 // statements and claims that were lies when they began to wait for the pacer
}

// CountDeceptions makes the behaviours that wrap a router add to a count.
func CountDeceptions(r *Router, count *Deceptions) { r.deceptions = count }

// noteStatement counts a statement that the node is sending, if it is a lie.
func (r *Router) noteStatement(facts *Facts, s statement) {
	if r.isLie(facts, s) {
		r.deceptions.Lies++
	}
}

// noteQueuedStatement is noteStatement for a statement that has to wait for its turn.
func (r *Router) noteQueuedStatement(facts *Facts, s statement) {
	if r.isLie(facts, s) {
		r.deceptions.QueuedLies++
	}
}

func (r *Router) isLie(facts *Facts, s statement) bool {
	if r.deceptions == nil || s.fact < 0 {
		return false
	}
	holds, knows := facts.All[s.fact].Known[r.self].holds()
	return knows && holds != s.holds
}

// noteRecommendation counts a baseless warning or introduction that the node is sending.
func (r *Router) noteRecommendation(goal string) {
	switch {
	case r.deceptions == nil:
	case goal == goalWarn:
		r.deceptions.Warnings++
	default:
		r.deceptions.Introductions++
	}
}

func (r *Router) noteReplay() {
	if r.deceptions != nil {
		r.deceptions.Replays++
	}
}

func (r *Router) noteForgery() {
	if r.deceptions != nil {
		r.deceptions.Forgeries++
	}
}
