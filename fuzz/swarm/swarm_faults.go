package swarm

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"time"

	"meshsim/scenarios/schema"
)

// faults generates up to three faults of each kind, independently. Each fault has a minimum
// duration and a minimum gap before the next of its kind, so that the mesh can settle in each
// state. Faults of different kinds may overlap.
func (w *swarm) faults() {
	for _, kind := range words("fault.kind") {
		if !w.has("fault.kind=" + kind) {
			continue
		}
		d := w.drawsFor("fault/" + kind)
		stable := w.s.Duration / 20
		at := d.duration(0, w.s.Duration/2)
		for i := range d.between(1, 3) {
			f := schema.Fault{Name: fmt.Sprintf("%s%d", kind, i+1), Kind: w.fault(d, kind), At: at, Until: at + stable + d.duration(1, w.s.Duration/3)}
			if f.Kind == nil || f.At >= w.s.Duration {
				break
			}
			if crash, is := f.Kind.(schema.NodeCrash); is && i == 0 {
				crash.Lose = w.wordOf("fault.crash.lose")
				f.Kind = crash
			}
			at = f.Until + stable + d.duration(0, w.s.Duration/10)
			if last := i == 0 && kind != "swizzle" && d.chance(15); last {
				f.Until = 0
				w.s.Faults = append(w.s.Faults, f)
				break
			}
			if again := w.drawsFor("every/" + kind); i == 0 && !schema.RecursByItself(f.Kind) && again.chance(25) {
				f.Every = f.Until - f.At + stable + again.duration(0, w.s.Duration/10)
				w.s.Faults = append(w.s.Faults, f)
				break
			}
			w.s.Faults = append(w.s.Faults, f)
		}
	}
	slices.SortStableFunc(w.s.Faults, func(a, b schema.Fault) int { return cmp.Compare(a.At, b.At) })
}

// fault generates a fault of the given kind. It returns nil if the mesh has no suitable links.
func (w *swarm) fault(d *draws, kind string) schema.FaultKind {
	if w.s.Radio != nil && kind == "link_set" && (w.on("radio/link_set", 70) || len(w.onlyWires().mesh.Links) == 0) {
		return w.radioChange(d)
	}
	if w.s.Radio != nil && (kind == "link_set" || kind == "clog" || kind == "hold") {
		w = w.onlyWires()
	}
	if draw := faultKinds[kind]; draw != nil {
		return draw(w, d)
	}
	return anyKind(w, d, kind, w.s.Duration/10, w.checkFault)
}

// faultKinds holds the generators for fault kinds, by name. anyKind generates the other kinds.
var faultKinds = map[string]func(w *swarm, d *draws) schema.FaultKind{
	"partition": func(w *swarm, d *draws) schema.FaultKind {
		p := schema.Partition{OneWay: d.chance(30)}
		switch n := len(w.mesh.Nodes); {
		case n > 1 && d.chance(55):
			p.Mode = d.word(words("fault.partition.mode"))
		case n > 2 && d.chance(20):
			p.Groups = [][]string{{schema.Drawn(int64(d.between(2, 3)))}}
		default:
			p.Groups = w.groups(d)
		}
		return p
	},
	"churn": func(w *swarm, d *draws) schema.FaultKind {
		return schema.Churn{Nodes: w.faultNodes(d), MeanUp: d.duration(w.s.Duration/50, w.s.Duration/5), MeanDown: d.duration(w.s.Duration/50, w.s.Duration/10), Lose: d.word(words("fault.churn.lose"))}
	},
	"flap": func(w *swarm, d *draws) schema.FaultKind {
		k := schema.Flap{Links: w.someLinks(d, 6), MeanUp: d.duration(w.s.Duration/50, w.s.Duration/5), MeanDown: d.duration(w.s.Duration/50, w.s.Duration/10)}
		if k.Links == nil {
			return nil
		}
		if d.chance(50) {
			k.MinUp = k.MeanUp / 2
		}
		if d.chance(50) {
			k.MinDown = k.MeanDown / 2
		}
		return k
	},
	"swizzle": func(w *swarm, d *draws) schema.FaultKind { return schema.Swizzle{Nodes: w.faultNodes(d)} },
	"link_set": func(w *swarm, d *draws) schema.FaultKind {
		set := w.someLinks(d, 6)
		if set == nil {
			return nil
		}
		change, other := schema.LinkChange{Links: set}, w.link("link_set")
		override(d, reflect.ValueOf(&change.Set).Elem(), &other)
		if w.on("link_set/throttle", 40) { // slow enough for a backlog when the fault ends
			change.Set.Bandwidth = new(pick(w.drawsFor("link_set/throttle"), schema.ZeroBitRate, 7*schema.KbitPerSecond))
		}
		switch w.wordOf("fault.link_set.set.queue") {
		case "unlimited":
			change.Set.Queue = &schema.QueueSize{}
		case "copies":
			change.Set.Queue = &schema.QueueSize{Unit: schema.QueueCopies, Max: int64(d.between(0, 3))}
		case "bytes":
			change.Set.Queue = &schema.QueueSize{Unit: schema.QueueBytes, Max: int64(d.between(0, 2000))}
		}
		if change.Set == (schema.LinkValues{}) {
			change.Set.Loss = new(d.share(1, 1000))
		}
		return change
	},
	"crash": func(w *swarm, d *draws) schema.FaultKind {
		return schema.NodeCrash{Nodes: w.faultNodes(d), Lose: d.word(words("fault.crash.lose"))}
	},
	"clock_skew": func(w *swarm, d *draws) schema.FaultKind {
		return schema.ClockSkew{Nodes: w.faultNodes(d), Offset: schema.Offset(d.duration(-time.Second, time.Second)), Drift: schema.PPM(d.between(1, 100_000))}
	},
}

// groups generates two or three partition groups: one group and the rest, the rest split in halves,
// or with some nodes in no group.
func (w *swarm) groups(d *draws) [][]string {
	n := len(w.mesh.Nodes)
	first := w.someNodes(d, max(1, n/2))
	if d.chance(50) {
		return [][]string{first, {"*"}}
	}
	var rest []string
	for _, node := range w.mesh.Nodes {
		if !slices.Contains(first, node.ID) {
			rest = append(rest, node.ID)
		}
	}
	switch {
	case len(rest) == 0:
		return [][]string{first, {"*"}}
	case len(rest) > 2 && d.chance(50):
		return [][]string{first, rest[:len(rest)/2], rest[len(rest)/2:]}
	}
	return [][]string{first, rest[:max(1, len(rest)/2)]}
}
