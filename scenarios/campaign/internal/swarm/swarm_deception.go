package swarm

import (
	"slices"
	"time"

	"meshsim/scenarios/schema"
)

// deceivers generates adversaries that lie about facts or peers. They don't misbehave in other ways.
func (w *swarm) deceivers() {
	if !w.on("deceit", 30) {
		return
	}
	for _, a := range w.s.Adversaries {
		if a.Nodes.All() || a.Nodes.Random > 0 {
			return // the honest nodes aren't known until the run
		}
	}
	if len(w.s.Knowledge.Facts) == 0 {
		w.s.Duration += time.Second
		w.facts()
		w.statements(w.drawsFor("deceit/facts"), schema.Facts{})
	}
	d := w.drawsFor("deceit")
	for range d.between(1, 3) {
		circle, honest := w.circle(), w.honest()
		honest = slices.DeleteFunc(honest, func(id string) bool { return !slices.Contains(circle, id) })
		if len(honest) == 0 {
			return
		}
		var a schema.Adversary
		for _, i := range d.subset(len(honest), 2) {
			a.Nodes.IDs = append(a.Nodes.IDs, honest[i])
		}
		a.Behaviour = w.deception(d, &a)
		if d.chance(30) {
			a.Start = d.duration(1, w.s.Duration/4)
		}
		if d.chance(30) {
			a.Stop = a.Start + d.duration(w.s.Duration/4, w.s.Duration)
		}
		w.s.Adversaries = append(w.s.Adversaries, a)
	}
}

// deception picks an adversary's deceptive behaviour.
func (w *swarm) deception(d *draws, a *schema.Adversary) schema.AdversaryKind {
	switch d.below(5) {
	case 0:
		return schema.Lie{Domain: w.domain(d)}
	case 1:
		return schema.Equivocate{}
	case 2:
		a.Start = d.duration(0, w.s.Duration/2) // after the first handshakes, since it acts only once a second
		return schema.Slander{Targets: w.slanderTargets(d)}
	case 3:
		a.Start = d.duration(0, w.s.Duration/2)
		return schema.IntroduceLiars{}
	}
	a.Nodes.IDs = a.Nodes.IDs[:1]
	w.s.Duration += time.Second // it makes its statements once a second
	return schema.SybilAttack{Count: int64(d.between(1, 2))}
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
