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
			if !slices.ContainsFunc(w.s.Adversaries, shares) { // a second behaviour may contradict lie
				a.Behaviour = schema.Lie{Collude: true}
			}
		}
	}
}

// whitewashing may make the nodes of one entry return under new ids.
func (w *swarm) whitewashing() {
	sybil := func(a schema.Adversary) bool { _, is := a.Behaviour.(schema.SybilAttack); return is }
	if len(w.s.Adversaries) == 0 || len(w.mesh.Contacts) > 0 || len(w.s.Mobility) > 0 || slices.ContainsFunc(w.s.Adversaries, sybil) {
		return
	}
	d := w.drawsFor("rejoin")
	a := &w.s.Adversaries[d.below(len(w.s.Adversaries))]
	if a.Nodes.All() || w.mesh.ReusesAdversaries(a.Nodes) || !w.on("rejoin", 20) {
		return
	}
	a.RejoinAfter, a.Rejoins = d.duration(w.s.Duration/8, w.s.Duration/2), int64(d.between(0, 3))
}

// rateLimit may limit the packets that nodes accept from each neighbour.
func (w *swarm) rateLimit() {
	if !w.on("rate_limit", 12) {
		return
	}
	d := w.drawsFor("rate_limit")
	w.s.Routing.RateLimit = schema.Frequency(d.between(1, 60)) * schema.PerSecond
	w.s.Routing.RateBurst = int64(d.between(0, 8))
}
