package topology

import (
	"slices"

	"meshsim/clock"
	"meshsim/netmodel"
	"meshsim/netmodel/radio"
	"meshsim/scenarios/schema"
)

// defaultPathLoss is the loss of a radio link outside a field.
const defaultPathLoss = 100 * radio.DB

// Transceiver is the radio of a node.
type Transceiver struct {
	Radio       bool // the node has one
	Power, Gain radio.Level
}

// RadioPath is the propagation on one direction of a link. It is zero for a wire.
type RadioPath struct {
	Radio    bool
	Moving   bool        // the path loss changes with time; see Mesh.Level
	PathLoss radio.Level // at time 0, including shadowing
	shadow   radio.Level // if Moving
}

// Level returns the level at which the frames of a radio link arrive at time t.
func (m *Mesh) Level(l *MeshLink, t clock.Time) radio.Level {
	loss := l.PathLoss
	if l.Moving {
		loss = pathLoss(m.Radio, onPlane(m.Tracks[l.From].At(t)), onPlane(m.Tracks[l.To].At(t)), l.shadow)
	}
	return radiated(m.Nodes[l.From].Transceiver, m.Nodes[l.To].Transceiver) - loss
}

// LevelsChange reports whether the level of any radio link changes with time.
func (m *Mesh) LevelsChange() bool {
	return slices.ContainsFunc(m.Links, func(l MeshLink) bool { return l.Moving })
}

// radiated returns the level at a receiver without path loss.
func radiated(from, to Transceiver) radio.Level { return from.Power + from.Gain + to.Gain }

func onPlane(x, y int64) netmodel.Place { return netmodel.Place{Kind: netmodel.OnPlane, X: x, Y: y} }

// pathLoss returns the loss between two places of a field. The formula may be negative at short
// distances, but no path amplifies.
func pathLoss(c *radio.Config, a, b netmodel.Place, shadow radio.Level) radio.Level {
	km, _ := netmodel.Distance(a, b)
	return max(0, c.PathLoss.At(int64(km*float64(schema.Kilometre)))+shadow)
}

// readRadio resolves [radio]. If it has problems, it is unknown which links exist.
func (g *Builder) readRadio() {
	if g.radioUncertain() {
		g.linksOpen = true
		return
	}
	g.radio = g.Scenario.RadioConfig()
}

func (g *Builder) radioUncertain() bool {
	if g.Scenario.Radio == nil {
		return g.Touches("radio")
	}
	for i := range g.Scenario.Nodes {
		if path := schema.ElementPath("node", i); g.Touches(path+".radio", path+".power", path+".gain") {
			return true
		}
	}
	return g.Touches("radio")
}

// transceivers returns the radios by position, or nil without [radio]. The further ids of
// adversaries have none of their own.
func (g *Builder) transceivers() []Transceiver {
	if g.radio == nil {
		return nil
	}
	all := slices.Repeat([]Transceiver{{Radio: true, Power: g.radio.Power}}, len(g.IDs))
	for position := range g.hosts {
		all[position] = Transceiver{}
	}
	for _, n := range g.Scenario.Nodes {
		if at, known := g.positions[n.ID]; known && all[at].Radio {
			all[at] = Transceiver{valueOr(n.Radio, true), radio.Level(valueOr(n.Power, schema.Power(g.radio.Power))), radio.Level(valueOr(n.Gain, 0))}
		}
	}
	return all
}

// radioLinks turns all links that are not wired into radio links, and removes those that are too
// weak to be heard.
func (g *Builder) radioLinks() {
	if g.radio == nil || g.nodesOpen {
		return
	}
	radios, unheard := g.transceivers(), 0
	standard := radioSpec(g.radio, g.Standard)
	unplanned := map[[2]int]bool{} // links whose contacts no longer apply
	kept := g.Links[:0]
	for _, d := range g.Links {
		entry := g.entryOf(&d)
		if g.hearing != nil && (entry.Wired || entry.PathLoss != nil) {
			unplanned[d.Ends] = true
		}
		if !entry.Wired {
			from, to := radios[d.Ends[0]], radios[d.Ends[1]]
			d.path = g.radioPath(d.Ends, entry.PathLoss)
			byDistance := g.hearing != nil && entry.PathLoss == nil // then the field has decided
			weak := !byDistance && radiated(from, to)-d.path.PathLoss < g.radio.Sensitivity
			if !g.checkEnds(&d, radios) || weak {
				if unplanned[d.Ends] = true; from.Radio && to.Radio && entry.PathLoss == nil {
					unheard++
				}
				continue
			}
			g.useRadioSpec(&d, standard)
		}
		kept = append(kept, d)
	}
	g.Links, g.byEnds = kept, nil
	g.contacts = slices.DeleteFunc(g.contacts, func(c contactDraft) bool { return unplanned[c.ends] })
	if unheard > 0 {
		g.Lint("weak_signal", "radio", nil, "removes %d directions of links, whose level is below the sensitivity of %s at the default path loss of %s; raise the power, or set path_loss in [[links]]",
			unheard, schema.Power(g.radio.Sensitivity), schema.Decibels(defaultPathLoss))
	}
	g.checkWires()
}

var noEntry schema.Links

// entryOf returns the [[links]] entry of a link, or an empty one.
func (g *Builder) entryOf(d *Draft) *schema.Links {
	if d.entry < 0 {
		return &noEntry
	}
	return &g.Scenario.Links[d.entry]
}

// radioPath returns the propagation between two positions; own is the path_loss of their entry.
func (g *Builder) radioPath(ends [2]int, own *schema.Decibels) RadioPath {
	switch {
	case own != nil:
		return RadioPath{Radio: true, PathLoss: radio.Level(*own)}
	case g.hearing == nil:
		return RadioPath{Radio: true, PathLoss: defaultPathLoss}
	}
	a, b := g.Places[ends[0]], g.Places[ends[1]]
	if g.tracks != nil {
		a, b = onPlane(g.tracks[ends[0]].At(0)), onPlane(g.tracks[ends[1]].At(0))
	}
	shadow := g.hearing.shadow(ends[0], ends[1])
	return RadioPath{true, g.moves(ends[0]) || g.moves(ends[1]), pathLoss(g.radio, a, b, shadow), shadow}
}

// checkEnds reports whether both ends of a link have a radio. If not, an entry for it is an error.
func (g *Builder) checkEnds(d *Draft, radios []Transceiver) bool {
	for _, end := range d.Ends {
		if radios[end].Radio {
			continue
		}
		if path := schema.ElementPath("links", d.entry); d.entry >= 0 && !g.Touches(path) {
			g.Add(path, nil, "is a radio link, but %s has radio = false; add wired = true", g.IDs[end])
		}
		return false
	}
	return true
}

// useRadioSpec removes the values of a link that don't apply to radios.
func (g *Builder) useRadioSpec(d *Draft, standard *schema.Link) {
	if d.entry < 0 && !g.ignoredFile && d.Spec != g.Standard && *d.Spec != *withRadioValues(*g.Standard, d.Spec) {
		g.ignoredFile = true
		g.Lint("wire_values", "topology.path", nil, "gives links values such as latency or bandwidth, which don't apply to radio links")
	}
	if d.Spec == g.Standard {
		d.Spec = standard
	} else {
		d.Spec = radioSpec(g.radio, d.Spec)
	}
	d.Timed, d.place = true, ""
}

// radioSpec returns the values of a link that apply to a radio link. Its latency is the air time
// of a full frame, which serves as the link's cost in routes and in graph measures.
func radioSpec(c *radio.Config, l *schema.Link) *schema.Link {
	return withRadioValues(schema.Link{Latency: schema.Constant(c.FrameTime(c.Frame)), QueuePolicy: dropTail}, l)
}

// radioKeys are the keys of [link] that apply to radio links.
var radioKeys = []string{"loss", "burst_loss", "corrupt", "mtu"}

// withRadioValues returns base with the radioKeys of l.
func withRadioValues(base schema.Link, l *schema.Link) *schema.Link {
	base.Loss, base.BurstLoss, base.Corrupt, base.MTU = l.Loss, l.BurstLoss, l.Corrupt, l.MTU
	return &base
}

// checkWires refuses a pair with a wire in one direction and a radio link in the other.
func (g *Builder) checkWires() {
	for i := range g.Links {
		d := &g.Links[i]
		if d.path.Radio {
			continue
		}
		if back, known := g.Find(reversed(d.Ends)); known && g.Links[back].path.Radio {
			from, to := g.IDs[d.Ends[0]], g.IDs[d.Ends[1]]
			g.Add(schema.ElementPath("links", d.entry)+".wired", true, "applies only to %s->%s, but %s->%s is a radio link; a pair has one kind of link, so use between", from, to, to, from)
		}
	}
}
