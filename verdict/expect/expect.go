package expect

import (
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/internal/diagnostic"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/observe"
)

// Forms of expectations.
const (
	Always     = "always"     // at every evaluation
	Eventually = "eventually" // at some instant not later than By
	Stays      = "stays"      // at every instant from From to the end
	Within     = "within"     // at some instant at most Limit after each end of fault After
	Settles    = "settles"    // from By, or from Limit after each end of fault After, until the fault recurs or the run ends
	AtEnd      = "at_end"     // once the run is over
)

// Verdicts of expectations.
const (
	Passed  = "passed"
	Failed  = "failed"
	Vacuous = "vacuous" // proves nothing, so it does not pass
)

// Spec describes an expectation.
type Spec struct {
	Name string // default: the expression
	Form string
	Expr string

	While string        // Always: not evaluated unless this holds; optional
	By    clock.Time    // Eventually, Settles: latest instant; 0: the end of the run
	From  clock.Time    // Stays: first instant
	After string        // Within, Settles: name of a fault, or "*" for every fault
	Limit time.Duration // Within, Settles: at least 0

	Doubt string // why a pass would prove nothing, so that it is vacuous; usually empty
}

// Set has the expectations of a run. It is an event sink, and has to get each event after
// the metrics that World reads.
type Set struct {
	OnFailure func(Failure) // called at once when an expectation fails; may be nil

	// InputsLost reports whether faults have discarded or delayed inputs of nodes, such as their
	// messages. It may be nil.
	InputsLost func() bool

	// HasNoAdversaryLeft reports whether a failure has kept all adversaries from acting. It may be nil.
	HasNoAdversaryLeft func() bool

	// Exhaustive makes each evaluation read all its inputs anew, even if the world shows no change.
	// That is slower, and must give the same results.
	Exhaustive bool

	world      World
	machine    machine
	metrics    metrics
	subjects   map[Subject]bool // what the scenario has
	noEvidence bool             // see Env
	parts      []*part          // of the traffic that expressions read
	worstPairs []*worstPair
	moment     int64 // counts the instants and events at which expressions are evaluated
	nodes      []any // node ids by NodeID, boxed once to avoid allocations
	event      *trace.Event
	message    trace.Event                              // of a message in a session; see sessions.go
	carried    map[sim.NodeID]map[carriedMessage]string // message types by sender; nil if no expression needs messages in sessions
	noHops     bool                                     // the hops of message are unknown; see unfollowed.go
	claims     map[string]bool                          // ids of the claims received so far; nil if no expression reads a claim
	connected  map[Subject]bool                         // a handshake has completed or a session has opened, during the warm-up too

	endless []string              // the faults without an end in the run
	repairs map[string]clock.Time // see Env
	backups []string              // likewise
	spares  []string              // likewise
	active  activeFaults
	hits    *trafficHits // nil unless an expectation that may time a fault reads traffic

	counted     []trace.Kind   // the events that are inputs of some expression
	counts      [1 << 8]uint64 // events so far, by kind
	convergence convergence
	traffic     struct {
		moment  int64
		version uint64

		next       clock.Time // see nextTrafficChange
		nextMoment int64      // for which next was computed
	}

	hasDeadline func(of observe.Part, requests bool) bool // see Env
	allows      func(omission string) bool                // likewise

	lossChecks  []lossCheck             // of all expressions
	misreadings []diagnostic.Diagnostic // see Env.ToleratesMisreadings

	all       []*expectation
	perEvent  []*expectation // undecided, and reading envelope.*
	undecided []*expectation
	settling  []*expectation // those whose gaps are timed; see gaps.go
	hindsight []*expectation // those that read trust.converged
	changed   clock.Time     // last change of trust that hindsight takes into account
	last      clock.Time     // last instant; −1: none yet
	failed    bool
	numeric   bool        // the set belongs to Formulas
	cuts      cutCounting // of the current formula
	censored  bool        // the current formula has read a metric that depends on unfinished work

	results []Result // by expectation; set by End

	isAbandoned bool // the run was cut short
}

// Watch connects the set to its run, before the first event.
func (s *Set) Watch(w World) {
	s.world, s.connected = w, map[Subject]bool{}
	s.boundConvergenceTime()
	s.findOmissions()
	for _, p := range s.parts {
		s.follow(p)
	}
	s.followWorstPairs()
	s.watchFailovers()
}

func (s *Set) follow(p *part) {
	p.source = s.world.Follow(p.of, p.limits...)
	p.changes = p.source.Changes()
}

// StopWhen makes long evaluations call stop now and then, and end if it returns true. An
// expectation with such an evaluation does not pass.
func (s *Set) StopWhen(stop func() bool) { s.machine.stop = stop }

// Reads implements trace.Selective: it needs envelope events only if an expectation reads
// them.
func (s *Set) Reads(k trace.Kind) bool {
	if s.hits.reads(k) {
		return true
	}
	return k == trace.FaultBegin || k == trace.FaultEnd || k.OfEnvelope() && len(s.perEvent) > 0 ||
		(k.OfMessage() || k == trace.NodeDown) && s.carried != nil || k == trace.ClaimReceived && s.claims != nil ||
		k == trace.HandshakeCompleted || k == trace.SessionOpen || slices.Contains(s.counted, k)
}

// Emit evaluates the expectations that read envelopes, and follows faults, claims and connections.
func (s *Set) Emit(e *trace.Event) {
	s.counts[e.Kind]++
	if s.hits != nil {
		s.hits.follow(s, e)
	}
	if s.carried != nil {
		s.followSessions(e)
	}
	switch {
	case e.Kind.OfEnvelope():
		s.onEnvelope(e, ofEnvelope)
	case e.Kind == trace.ClaimReceived && s.claims != nil:
		s.claims[e.Claim] = true
	case e.Kind == trace.HandshakeCompleted:
		s.connected[Handshakes] = true
	case e.Kind == trace.SessionOpen:
		s.connected[Sessions] = true
	case e.Kind == trace.FaultBegin || e.Kind == trace.FaultEnd:
		s.restartConvergence(e.Name, e.T)
		for _, x := range s.undecided {
			x.faultChanged(s, e.Name, e.T, e.Kind == trace.FaultEnd)
		}
		s.followAnyFault(e)
		s.followRepair(e)
		if e.Kind == trace.FaultBegin {
			s.followCoverage(e.Name, e.T)
			s.closeGaps(e.Name, e.T)
			s.noteEarlyPasses(e.T)
		}
		s.removeDecided()
	}
}

func (s *Set) onEnvelope(e *trace.Event, v view) {
	if len(s.perEvent) == 0 {
		return
	}
	s.updateHindsight()
	s.event = e
	s.advance()
	decided := false
	for _, x := range s.perEvent {
		if !x.sees(e, v) {
			continue
		}
		if x.expire(s, e.T); x.verdict == "" {
			x.node, x.peer = e.Node, e.Peer
			x.step(s, e.T)
		}
		decided = decided || x.verdict != ""
	}
	s.event = nil
	if decided {
		s.removeDecided()
	}
}

// ReadsInstants reports whether Instant has to be called. It need not if everything is
// evaluated at the end.
func (s *Set) ReadsInstants() bool {
	return s.convergence.timed || slices.ContainsFunc(s.all, func(x *expectation) bool { return x.Form != AtEnd })
}

// ExaminesWarmUp reports whether an expectation examines the run even before its own time begins.
func (s *Set) ExaminesWarmUp() bool { return s.convergence.timed || len(s.perEvent) > 0 }

// Instant evaluates the other expectations after all events of instant t. It may be
// skipped for instants at which nothing happened. Instants must ascend.
func (s *Set) Instant(t clock.Time) {
	s.last = t
	if s.convergence.timed {
		s.timeConvergence(t)
	}
	s.updateHindsight()
	s.advance()
	decided := false
	for _, x := range s.undecided {
		if x.perEvent {
			x.expire(s, t)
		} else {
			x.step(s, t)
		}
		decided = decided || x.verdict != ""
	}
	if decided {
		s.removeDecided()
	}
	s.followGaps(t)
}

// End determines the remaining verdicts at the end of the run. It must be the last call.
func (s *Set) End(t clock.Time) {
	if s.last < t {
		s.Instant(t)
	}
	s.advance()
	s.metrics.ended = true
	for _, p := range s.parts {
		p.latency = true
	}
	for _, x := range s.all {
		if x.Form == AtEnd && slices.ContainsFunc(x.cond.names, func(n *name) bool { return n.checked != nil }) {
			x.cond.peek(s, false) // shows which losses it checks, which earlier expectations need to know
		}
	}
	for i, x := range s.all {
		readsTrust := x.converged != nil // a fault may be why trust never changed
		if readsTrust {
			x = s.chooseHindsight(x, t)
			s.all[i] = x
		}
		if x.finish(s, t); readsTrust {
			s.doubtConvergence(x)
		}
		misreading := s.misreading(i)
		if misreading != "" && x.verdict == Passed {
			x.verdict = Vacuous
			x.note = misreading
		}
		x.noteGaps(t, "the run ended")
		if x.verdict != Failed && !s.isAbandoned { // a failure was reported with them
			x.reportOutages(s)
		}
		result := x.result()
		x.reportFailover(s, &result)
		result.NeedsAdversary = slices.ContainsFunc(x.cond.names, (*name).needsAdversary)
		if x.verdict == Vacuous && misreading == "" {
			trust := &s.metrics.sum.Trust
			noTrust := readsTrust && (trust.Transitions == 0 || trust.Met == 0)
			mayHideHarm := readsTrust && (noTrust || !x.isUntimed())
			result.Unexercised = !mayHideHarm && x.hadNothingToCheck(s)
			result.NoSubject = x.lacksSubjects()
			result.RestsOnOutages = !noTrust && x.restsOnlyOnOutages(s)
			result.NoLie = !noTrust && x.lacksOnlyLies(s)
			result.LostClaims = !noTrust && !result.NoLie && x.lacksOnlyClaims(s)
			result.Unexercised = result.Unexercised || result.NoLie && x.cond.readsOnlyJudgedLies()
		}
		s.results = append(s.results, result)
	}
	s.undecided, s.perEvent = nil, nil
}

// watch adds an expectation to those that are evaluated until they have a verdict.
func (s *Set) watch(x *expectation) {
	if x.Form == AtEnd {
		return
	}
	s.undecided = append(s.undecided, x)
	if x.perEvent {
		s.perEvent = append(s.perEvent, x)
	}
	if x.Form == Settles && !slices.Contains(s.settling, x) {
		s.settling = append(s.settling, x)
	}
}

// removeDecided removes expectations with a verdict from the lists of those to evaluate.
func (s *Set) removeDecided() {
	s.undecided = keepUndecided(s.undecided)
	s.perEvent = keepUndecided(s.perEvent)
}

func keepUndecided(list []*expectation) []*expectation {
	kept := list[:0]
	for _, x := range list {
		if x.verdict == "" {
			kept = append(kept, x)
		}
	}
	return kept
}

// report reports a failure.
func (s *Set) report(f Failure) {
	s.failed = true
	if s.OnFailure != nil {
		s.OnFailure(f)
	}
}

// Failed reports whether any expectation has failed so far.
func (s *Set) Failed() bool { return s.failed }

// Results returns the results in the order of the specs. It must be called after End.
func (s *Set) Results() []Result { return append([]Result{}, s.results...) }

// advance makes the next evaluations read all metrics anew.
func (s *Set) advance() {
	s.metrics.fresh = false
	s.moment++
}

// summary updates the metrics, at most once per instant or event.
func (s *Set) summary() {
	m := &s.metrics
	if m.fresh {
		return
	}
	if !s.Exhaustive && !m.allTimes && !m.ended {
		for _, key := range m.watched {
			s.world.FillGroup(&m.sum, key)
		}
	} else {
		s.world.FillSummary(&m.sum, m.latency || m.ended)
	}
	m.refresh()
}

// nodeName returns the id of a node, "*" for everyone, "" for none. It does not allocate.
func (s *Set) nodeName(n sim.NodeID) any {
	switch n {
	case sim.Everyone:
		return "*"
	case sim.NoNode:
		return ""
	}
	return s.nodes[n]
}
