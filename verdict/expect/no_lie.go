package expect

import "slices"

// awaitsLie reports whether a name measures the response to lies, and none has reached an honest node.
func (n *name) awaitsLie() bool {
	if n.metric == nil {
		return false
	}
	sum := &n.set.metrics.sum
	if n.set.subjects[Attackers] && sum.Trust.AttackerPairs == 0 {
		return false // no honest node is left to tell
	}
	switch path := n.metric.path; {
	case isAmong(path, "claims.false_accepted claims.false_received"):
		return sum.Claims.FalseReceived == 0
	case isAmong(path, "trust.missed_liars trust.met_liars trust.distrust_ns"):
		return sum.Trust.MetLiars == 0 && sum.Trust.DistrustNS.Count == 0
	case n.countsJudgedLies():
		return sum.Trust.JudgedLies == 0 || n.awaitsBlock()
	case path == "trust.trusted_liars":
		return sum.Trust.TrustedLiars == 0 && knownAttackers(sum, nil) == 0
	}
	return false
}

func (n *name) needsAdversary() bool {
	return n.measuresDetection() || n.chance != nil && n.chance.of == FalseClaims
}

// measuresDetection reports whether a name is about adversaries alone. A false claim may come from an honest node too.
func (n *name) measuresDetection() bool {
	if n.metric != nil && isAmong(n.metric.path, "trust.detection_ratio trust.exposed_ratio trust.distrust_ns") {
		return true
	}
	return n.chance != nil && (n.chance.of == Attackers || n.chance.of == Liars)
}

// readsOnly reports whether the condition reads such names, and otherwise only constants.
func (c *condition) readsOnly(such func(*name) bool) bool {
	readsMore := slices.ContainsFunc(c.names, func(n *name) bool { return !n.constant && !such(n) })
	return !readsMore && slices.ContainsFunc(c.names, such)
}

// awaitsBlock reports whether the name is trust.tolerated_lies, and the run has yet to show that any number of lies blocks.
func (n *name) awaitsBlock() bool {
	if n.metric == nil || n.metric.path != "trust.tolerated_lies" {
		return false
	}
	t := &n.set.metrics.sum.Trust
	return t.BlockedAttackers == 0 && t.DistrustNS.Count == 0
}

func (n *name) countsJudgedLies() bool {
	return n.metric != nil && isAmong(n.metric.path, "trust.judged_lies trust.tolerated_lies")
}

func (c *condition) readsOnlyJudgedLies() bool {
	return !slices.ContainsFunc(c.names, func(n *name) bool { return !n.constant && !n.countsJudgedLies() })
}

// excusesLostClaims reports whether a name omits too many lost claims, and lacksOnlyClaims is overlooking that.
func (n *name) excusesLostClaims() bool {
	if n.survivors == nil || !n.set.machine.excusesClaims || !isAmong(n.metric.path, "claims") {
		return false
	}
	why, _ := n.survivors.bias(n, n.metric)
	return why != ""
}

func (n *name) isExcused() bool { return n.awaitsLie() || n.excusesLostClaims() }

// onlyAwaitsLies reports whether nothing but a lie or an excused claim could have changed the condition's value.
func (c *condition) onlyAwaitsLies() bool { return c.readsOnly((*name).isExcused) }

// lacksOnlyLies reports whether a vacuous expectation would have passed if the absence of lies counted
// as evidence. It overwrites the state of the last strict evaluation.
func (x *expectation) lacksOnlyLies(s *Set) bool {
	s.summary()
	if x.perEvent || x.flaw(s) != "" {
		return false
	}
	decidedAtEnd := !x.once && x.Form != Settles
	if x.guard != nil {
		applies, _ := x.guard.peek(s, false)
		if x.guard.doubt != nil && applies != true {
			return false
		}
		if applies == false && x.evaluations == 0 && x.guard.onlyAwaitsLies() {
			return true
		}
		decidedAtEnd = decidedAtEnd && applies == true
	}
	evaluated := x.evaluations > 0 || x.unproven != "" || x.spoiled != "" || x.cond.doubt != nil
	if !evaluated || !slices.ContainsFunc(x.cond.names, (*name).isExcused) {
		return false
	}
	if !decidedAtEnd && !x.cond.onlyAwaitsLies() {
		return false // the final state doesn't show what the other terms were when it mattered
	}
	s.machine.excusesLies, s.machine.doubtsTotals = true, true
	truth, _ := x.cond.peek(s, true)
	s.machine.excusesLies = false
	return truth == true
}

// lacksOnlyClaims is lacksOnlyLies, but also overlooks the claims that were lost.
func (x *expectation) lacksOnlyClaims(s *Set) bool {
	s.machine.excusesClaims = true
	defer func() { s.machine.excusesClaims = false }()
	return x.lacksOnlyLies(s)
}
