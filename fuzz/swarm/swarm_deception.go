package swarm

import (
	"slices"
	"time"

	"meshsim/fuzz/traits"
	"meshsim/scenarios/schema"
)

// deceivers generates the first adversaries, which lie about facts or peers. They leave a node for
// another behaviour.
func (w *swarm) deceivers(d *draws) {
	kind := w.wordOf("adversary.behaviour/deception")
	for range d.between(1, 3) {
		circle, honest := w.circle(), w.honest()
		honest = slices.DeleteFunc(honest, func(id string) bool { return !slices.Contains(circle, id) })
		if len(honest) < 2 {
			return
		}
		var a schema.Adversary
		for _, i := range d.subset(len(honest), min(2, len(honest)-1)) {
			a.Nodes.IDs = append(a.Nodes.IDs, honest[i])
		}
		a.Behaviour = w.deception(d, &a, kind)
		if d.chance(30) {
			a.Start = d.duration(1, w.s.Duration/4)
		}
		if d.chance(30) {
			a.Stop = a.Start + d.duration(w.s.Duration/4, w.s.Duration)
		}
		w.s.Adversaries = append(w.s.Adversaries, a)
		if kind = d.word(traits.Deceptions); kind == "sybil" && w.has("adversary.rejoin_after") {
			kind = "lie"
		}
	}
}

// deception generates a deceptive behaviour of the given kind.
func (w *swarm) deception(d *draws, a *schema.Adversary, kind string) schema.AdversaryKind {
	switch kind {
	case "lie":
		return schema.Lie{Domain: w.domain(d)}
	case "equivocate":
		return schema.Equivocate{}
	case "slander":
		a.Start = d.duration(0, w.s.Duration/2) // after the first handshakes, since it acts only once a second
		return schema.Slander{Targets: w.slanderTargets(d)}
	case "introduce_liars":
		a.Start = d.duration(0, w.s.Duration/2)
		return schema.IntroduceLiars{}
	}
	a.Nodes.IDs = a.Nodes.IDs[:1]
	w.s.Duration += time.Second // it makes its statements once a second
	return schema.SybilAttack{Count: int64(d.between(1, max(1, 2-len(w.s.Adversaries))))}
}

// slanderTargets picks the nodes that an adversary warns others about.
func (w *swarm) slanderTargets(d *draws) schema.NodeList {
	switch d.below(3) {
	case 0:
		return schema.NodeList{"*"}
	case 1:
		return schema.NodeList{schema.Drawn(int64(d.between(1, min(4, len(w.mesh.Nodes)))))}
	}
	return w.someOfCircle(d, 4)
}
