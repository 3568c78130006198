package swarm

import (
	"cmp"
	"slices"
	"time"

	"meshsim/fuzz/traits"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/validate"
)

// actionsAndAdversaries generates operator actions and adversaries. Actions have no effect unless
// nodes complete handshakes, so it turns handshakes on if needed.
func (w *swarm) actionsAndAdversaries() {
	w.factor("action.kind=set_presence", w.presenceActions)
	w.factor("adversary.behaviour/deception", w.deceivers)
	w.factor("adversary.behaviour", w.adversaries)
	w.furtherBehaviours()
	w.onOff()
	w.percentages()
	w.trueTimes()
	w.collusion()
	w.factor("adversary.rejoin_after", w.whitewashing)
	if len(w.s.Knowledge.Facts) > 0 {
		w.ensureHandshakes()
	}
	w.peerActions()
	w.blockActions()
	if len(w.s.Actions) > 0 && w.s.Handshake.Auto == "" {
		w.s.Handshake.Auto = "neighbours"
	}
}

// furtherBehaviours may give adversaries more behaviours, unless these contradict an entry.
func (w *swarm) furtherBehaviours() {
	kind, percent := "", bySize(w, 40, 15)
	if w.wordOf("adversary.behaviour") == "tamper" { // both behaviours act on the same envelope
		kind, percent = "delay", 50
	}
	if len(w.s.Adversaries) == 0 || !w.on("adversary/combined", percent) {
		return
	}
	d := w.drawsFor("adversary/combined")
	for range d.between(1, 3) {
		a := schema.Adversary{Nodes: w.s.Adversaries[0].Nodes}
		a.Behaviour, kind = w.behaviour(d, &a, kind), ""
		if a.Nodes.Random > 0 || d.chance(50) {
			a.Nodes = schema.NodeSet{IDs: []string{schema.Adversaries}}
		}
		if d.chance(50) {
			a.Start = d.duration(1, w.s.Duration/2)
		}
		if !slices.ContainsFunc(w.s.Adversaries, func(other schema.Adversary) bool { return !validate.Compatible(&a, &other) }) {
			w.s.Adversaries = append(w.s.Adversaries, a)
		}
	}
}

// onOff may shorten the misbehaviour of adversaries that stop, and repeat it.
func (w *swarm) onOff() {
	if len(w.s.Adversaries) == 0 || !w.on("adversary/every", 50) {
		return
	}
	d := w.drawsFor("adversary/every")
	for i := range w.s.Adversaries {
		a := w.s.Adversaries[i]
		lasts := d.duration(w.s.Duration/20, w.s.Duration/4)
		a.Stop, a.Every = a.Start+lasts, lasts+d.duration(w.s.Duration/20, w.s.Duration/4)
		if w.s.Adversaries[i].Stop != 0 && !slices.ContainsFunc(w.s.Adversaries, func(other schema.Adversary) bool { return clash(&a, &other) }) {
			w.s.Adversaries[i] = a
		}
	}
}

// clash reports whether two different behaviours can't share a node.
func clash(a, other *schema.Adversary) bool {
	return schema.KindName(a.Behaviour) != schema.KindName(other.Behaviour) && !validate.Compatible(a, other)
}

// percentages may give the number of random adversaries as a percentage.
func (w *swarm) percentages() {
	for i := range w.s.Adversaries {
		if set := &w.s.Adversaries[i].Nodes; set.Random > 0 && w.on("adversary/percentage", 50) {
			percent := int64(w.drawsFor("adversary/percentage").between(0, 100*int(set.Random)/len(w.mesh.Nodes)))
			*set = schema.NodeSet{IDs: []string{schema.RandomNodes{Fraction: schema.Ratio(percent * 10_000_000)}.String()}}
		}
	}
}

// trueTimes may schedule adversaries in simulated time instead of by their local clocks, unless a
// fault skews clocks.
func (w *swarm) trueTimes() {
	skewed := slices.ContainsFunc(w.s.Faults, func(f schema.Fault) bool { _, ok := f.Kind.(schema.ClockSkew); return ok })
	if skewed || !w.on("adversary/true time", 50) {
		return
	}
	for i := range w.s.Adversaries {
		a := &w.s.Adversaries[i]
		a.At, a.Until, a.Start, a.Stop = new(a.Start), a.Stop, 0, 0
	}
}

func (w *swarm) presenceActions(d *draws) {
	for range d.between(1, 3) {
		w.s.Actions = append(w.s.Actions, schema.Action{
			At: d.duration(0, w.s.Duration), Node: w.mesh.Nodes[d.below(len(w.mesh.Nodes))].ID,
			Kind: schema.SetPresence{Presence: d.word(words("action.set_presence.presence")), LRI: int64(d.between(0, 100))},
		})
	}
	if d.chance(bySize(w, 75, 40)) { // requests that peers make right after the handshake are deferred
		for _, n := range w.mesh.Nodes[:min(12, len(w.mesh.Nodes))] {
			w.s.Actions = append(w.s.Actions, schema.Action{Node: n.ID, Kind: schema.SetPresence{Presence: "overloaded"}})
		}
	}
}

// adversaries generates either one entry for arbitrary nodes, or several entries for a few named
// nodes each.
func (w *swarm) adversaries(d *draws) {
	form := w.wordOf("adversary.nodes")
	w.adversary(d, form, w.wordOf("adversary.behaviour"))
	for range 2 {
		if form == "" && len(w.honest()) > 0 && d.chance(bySize(w, 60, 0)) {
			w.adversary(d, "", "")
		}
	}
}

// honest returns the nodes that no adversary entry names so far.
func (w *swarm) honest() []string {
	var ids []string
	for _, n := range w.mesh.Nodes {
		if !slices.ContainsFunc(w.s.Adversaries, func(a schema.Adversary) bool { return slices.Contains(a.Nodes.IDs, n.ID) }) {
			ids = append(ids, n.ID)
		}
	}
	return ids
}

// adversary generates an entry. form is "*", "random", or "" for named nodes.
func (w *swarm) adversary(d *draws, form, behaviour string) {
	var a schema.Adversary
	switch form {
	case "":
		honest := w.honest()
		for _, i := range d.subset(len(honest), bySize(w, 4, 2)) {
			a.Nodes.IDs = append(a.Nodes.IDs, honest[i])
		}
	case "random":
		a.Nodes.Random = int64(d.between(1, min(4, len(w.mesh.Nodes))))
	}
	if d.chance(50) {
		a.Start = d.duration(1, w.s.Duration/4)
	}
	if d.chance(50) {
		a.Stop = a.Start + d.duration(w.s.Duration/4, w.s.Duration)
	}
	a.Behaviour = w.behaviour(d, &a, behaviour)
	w.s.Adversaries = append(w.s.Adversaries, a)
}

// behaviour generates a behaviour of the given kind, or with "" of any kind but a deception.
func (w *swarm) behaviour(d *draws, a *schema.Adversary, kind string) schema.AdversaryKind {
	kinds := slices.DeleteFunc(slices.Clone(words("adversary.behaviour")), func(k string) bool { return slices.Contains(traits.Deceptions, k) })
	switch kind = cmp.Or(kind, d.word(kinds)); kind {
	case "blackhole":
		return schema.Blackhole{}
	case "sinkhole":
		return schema.Sinkhole{}
	case "grayhole":
		return schema.Grayhole{Share: fraction(d)}
	case "tamper":
		return schema.Tamper{Share: fraction(d)}
	case "delay":
		return schema.Delay{By: d.duration(time.Millisecond, w.s.Duration/4)}
	case "flood":
		few := bySize(w, 4, 40) // messages per node
		if a.Nodes.All() {
			few = 1
		}
		return schema.Flood{Rate: schema.Frequency(int64(d.between(1, few)) * int64(schema.PerSecond) * int64(time.Second) / int64(w.s.Duration))}
	case "replay":
		w.prepareReplay(d)
		return schema.Replay{}
	default:
		panic("campaign: there is no generator for adversary " + kind)
	}
}

// fraction picks the fraction of messages that an adversary acts on. It is often far from one half,
// so that a few messages tell it from its complement.
func fraction(d *draws) schema.Ratio {
	return pick(d, d.share(50, 1000), d.share(50, 150), d.share(850, 950))
}

// prepareReplay makes sure that replaying adversaries have messages to replay, and time
// for it.
func (w *swarm) prepareReplay(d *draws) {
	w.s.Duration += time.Second // replays come a second later
	if d.chance(75) {           // the victim of a replay is blocked
		w.s.Trust.OnReplay = "malicious"
	}
	if w.s.Handshake.Auto == "" {
		w.s.Handshake.Auto = "neighbours"
	}
	if d.chance(50) && len(w.mesh.Nodes) <= 12 { // forwarders can replay handshakes of others
		w.s.Handshake.Auto = "all"
	}
}
