package swarm

import (
	"slices"

	"meshsim/scenarios/schema"
)

// collusion may make all liars collude. Nodes that would introduce them join in, because a lone liar
// has nobody to back.
func (w *swarm) collusion() {
	lies := func(a schema.Adversary) bool { _, is := a.Behaviour.(schema.Lie); return is }
	if !slices.ContainsFunc(w.s.Adversaries, lies) || !w.on("collude", 70) {
		return
	}
	for i := range w.s.Adversaries {
		a := &w.s.Adversaries[i]
		switch k := a.Behaviour.(type) {
		case schema.Lie:
			k.Collude = true
			a.Behaviour = k
		case schema.IntroduceLiars:
			shares := func(other schema.Adversary) bool {
				return other.Behaviour != schema.IntroduceLiars{} && slices.ContainsFunc(other.Nodes.IDs, func(id string) bool { return slices.Contains(a.Nodes.IDs, id) })
			}
			// The design chose the first behaviour, and a second one on the same node may contradict lie.
			if i > 0 && !slices.ContainsFunc(w.s.Adversaries, shares) {
				a.Behaviour = schema.Lie{Collude: true}
			}
		}
	}
}

// whitewashing makes the nodes of one entry return under new ids.
func (w *swarm) whitewashing(d *draws) {
	if len(w.s.Adversaries) == 0 {
		w.adversary(d, "", "")
	}
	a := &w.s.Adversaries[d.below(len(w.s.Adversaries))]
	if w.mesh.ReusesAdversaries(a.Nodes) {
		a = &w.s.Adversaries[0]
	}
	a.RejoinAfter, a.Rejoins = d.duration(w.s.Duration/8, w.s.Duration/2), int64(d.between(0, 3))
}

// rateLimit may limit the packets that nodes accept from each neighbour.
func (w *swarm) rateLimit() {
	if !w.has("routing.rate_limit") {
		return
	}
	d := w.drawsFor("rate_limit")
	w.s.Routing.RateLimit = schema.Frequency(d.between(1, 60)) * schema.PerSecond
	w.s.Routing.RateBurst = int64(d.between(0, 8))
}
