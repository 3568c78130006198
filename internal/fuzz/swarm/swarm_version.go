package swarm

import "time"

// AnyVersion moves half of the drafts to version 3, and draws the keys that came with it. It changes d and
// returns it. It is a separate step because users' tests rely on the scenarios of Draw and CloseUp.
func (d Draft) AnyVersion() Draft {
	w := d.swarm
	if w.fullSize { // the keys change how long routes take to converge
		w.s.Duration -= w.convergenceTime()
	}
	if w.on("version", 50) {
		w.s.Version = 3
	}
	w.recovery()
	if w.fullSize {
		w.s.Duration += w.convergenceTime()
	}
	return d
}

// recovery sometimes overrides the version's defaults for repairs.
func (w *swarm) recovery() {
	r := &w.s.Routing
	if w.on("routing.repair", 15) {
		r.Repair = new(w.s.Version < 3)
	}
	if w.on("trust.repair", 15) {
		w.s.Trust.Repair = new(w.s.Version < 3)
	}
	if r.Hello > 0 && w.on("routing.dead_interval", 40) { // most generated faults are shorter than ten hellos
		r.Dead = r.Hello * time.Duration(w.drawsFor("routing.dead_interval").between(3, 7))
	}
}
