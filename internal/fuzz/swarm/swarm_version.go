package swarm

import (
	"slices"
	"time"

	"meshsim/internal/effective"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// AnyVersion moves half of the drafts to version 3 or 4, and draws the keys that came with them. It changes d and
// returns it. It is a separate step because users' tests rely on the scenarios of Draw and CloseUp.
func (d Draft) AnyVersion() Draft { return d.withVersion(false) }

// UpToLatest is like AnyVersion, but also draws version 5, pacing, silent breaks, periodic adverts, labels and the fair
// queue of claims. It is for campaigns without users' code, which may rely on requests leaving at once.
func (d Draft) UpToLatest() Draft { return d.withVersion(true) }

func (d Draft) withVersion(latest bool) Draft {
	w := d.swarm
	if w.fullSize { // the keys change how long routes take to converge
		w.s.Duration -= w.convergenceTime()
	}
	if w.on("version", 50) {
		w.s.Version = pick[int64](w.drawsFor("version"), 3, 4)
	}
	if latest {
		w.pacing()
		w.transport()
		w.silentBreaks()
		w.s.Routing.Periodic = w.s.Routing.Strategy == "link_state" && w.on("routing.periodic", 35)
	}
	w.recovery()
	w.routeMetric()
	w.trustModel()
	w.hearsay()
	if w.fullSize {
		w.s.Duration += w.convergenceTime()
	}
	if latest {
		w.labels()
	}
	return d
}

// pacing draws version 5, and sometimes overrides the version's default for pacing. Half of these
// scenarios get the default timers, which pacing is meant to make sufficient.
func (w *swarm) pacing() {
	s, overrides := (*schema.Scenario)(w.s), 10
	latest := w.on("version 5", 30)
	if latest {
		s.Version, overrides = 5, 20
	}
	if w.on("trust.pacing", overrides) {
		s.Trust.Pacing = new(!effective.Paces(s))
	}
	if effective.Paces(s) && w.on("trust.pacing_rate", 20) {
		s.Trust.PacingRate = pick[schema.BitRate](w.drawsFor("trust.pacing_rate"), 64_000, 1_000_000, 100_000_000)
	}
	if (latest || effective.Paces(s)) && w.on("default timers", 50) {
		s.Handshake = schema.Handshake{Auto: s.Handshake.Auto}
		s.Trust.VerifyTimeout, s.Trust.Window = 0, 0
	}
}

// transport often gives version 5 its default heartbeats, and any version the fair queue of claims.
func (w *swarm) transport() {
	s, fair := &w.s.Session, 15
	if effective.ResilientSessions((*schema.Scenario)(w.s)) {
		fair = 60
		switch pick(w.drawsFor("session/defaults"), "both", "both", "timeout", "neither", "neither") {
		case "both":
			if s.Heartbeat <= 10*time.Second { // a longer one keeps a long run within its budget
				s.Heartbeat, s.HeartbeatTimeout = 0, 0
			}
		case "timeout":
			s.HeartbeatTimeout = 0
		}
	}
	if w.has("trust.claims_overflow") && w.on("trust.claims_overflow=fair", fair) {
		w.s.Trust.ClaimsOverflow = "fair"
	}
}

// silentBreaks often hides the ends of contacts from nodes that send hellos.
func (w *swarm) silentBreaks() {
	_, planned := w.s.Topology.Kind.(schema.ContactPlan)
	rejoins := slices.ContainsFunc(w.s.Adversaries, func(a schema.Adversary) bool { return a.RejoinAfter != 0 })
	percent := 15 // without contacts, the oracles check that the key hides no link fault
	if planned || rejoins || len(w.s.Mobility) > 0 {
		percent = 60
	}
	w.s.Routing.SilentBreaks = w.s.Routing.Learns() && w.on("routing.silent_breaks", percent)
}

// recovery sometimes overrides the version's defaults for repairs.
func (w *swarm) recovery() {
	r := &w.s.Routing
	defaults := &schema.Scenario{Version: w.s.Version}
	if w.on("routing.repair", 15) {
		r.Repair = new(!effective.RepairsRoutes(defaults))
	}
	if w.on("routing.damping", 20) {
		r.Damping = new(!effective.DampsRoutes(defaults))
	}
	if w.on("trust.repair", 15) {
		w.s.Trust.Repair = new(!effective.RepairsTrust(defaults))
	}
	if r.Hello > 0 && w.on("routing.dead_interval", 40) { // most generated faults are shorter than ten hellos
		r.Dead = r.Hello * time.Duration(w.drawsFor("routing.dead_interval").between(3, 7))
	}
}

// routeMetric sometimes makes routes prefer reliable links.
func (w *swarm) routeMetric() {
	r := &w.s.Routing
	usesCosts := r.Learns() || r.Strategy == "shortest_path"
	if usesCosts && w.on("routing.metric", 40) {
		r.Metric = pick(w.drawsFor("routing.metric"), "etx", "etx", "latency")
	}
}

// hearsay mostly gives version 4 its proofs, and sometimes overrides the version's defaults for hearsay.
func (w *swarm) hearsay() {
	percent := 15
	if schema.DefaultWarnings(w.s.Version) == "proof" {
		percent = 70
	}
	if w.on("trust.warnings=proof", percent) {
		w.s.Trust.Warnings = "proof"
	}
	if w.on("trust.knowledge_first", 15) {
		w.s.Trust.KnowledgeFirst = new(!effective.KnowledgeFirst((*schema.Scenario)(w.s)))
	}
}

// trustModel keeps the default in most scenarios, since the strictest oracles of trust check no other.
func (w *swarm) trustModel() {
	t, d := &w.s.Trust, w.drawsFor("trust.model")
	if w.on("trust.model", 16) {
		t.Model = pick(d, "state_machine", "beta")
	}
	if w.on("trust.votes", 14) {
		t.Votes = pick(d, "all", "disjoint")
	}
	if t.Model == "beta" && d.chance(80) {
		t.Threshold = new(pick(d, 0, sim.Percent(50), sim.Percent(60), sim.Percent(75)))
		t.Forgetting = new(pick(d, 0, sim.Percent(20), sim.One))
		t.Tolerance = int64(d.between(1, 2)) // generated scenarios have few facts
	}
}
