package swarm

import (
	"cmp"
	"slices"
	"time"

	radiomodel "meshsim/netmodel/radio"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// maxStretch limits how much longer a run with a slow radio is than a wired one, unless it is full-size.
const maxStretch = 10

// channel may generate [radio], without the keys that depend on the topology. A slow channel
// lengthens the run. Close-ups have fast ones, to suit their short timeouts.
func (w *swarm) channel() *schema.Radio {
	if !w.has("radio") {
		return nil
	}
	r := w.modulation()
	w.radioFeature("frame", 35, func(d *draws) { r.Frame = int64(pick(d, 64, 211, 216, 255)) })
	w.radioFeature("header", 35, func(d *draws) { r.Header = new(int64(d.between(1, 30))) })
	w.radioFeature("power", 35, func(d *draws) { r.Power = new(schema.Power(d.between(0, 30)) * schema.DBm) })
	w.radioFeature("noise", 35, func(d *draws) { r.Noise = new(schema.Power(d.between(-120_000, -105_000))) })
	w.radioFeature("sensitivity", 35, func(d *draws) { r.Sensitivity = new(schema.Power(d.between(-125, -103)) * schema.DBm) })
	w.radioFeature("collisions", 30, func(d *draws) { r.Collisions = new(d.chance(30)) })
	w.radioFeature("capture", 40, func(d *draws) { r.Capture = new(pick[schema.Decibels](d, -3, 0, 3, 10) * schema.DB) })
	w.radioFeature("lock", 40, func(d *draws) { r.Lock = new(d.chance(50)) })
	w.factor("radio.queue", func(d *draws) { r.Queue = new(pick[schema.Limit](d, 0, 1, 2, 5)) })
	if r.Preset == "wifi" {
		fitWiFi(r)
	}

	config := (&schema.Scenario{Radio: r}).RadioConfig()
	air := config.AirTime(100)
	if w.fullSize {
		w.s.Duration = max(w.s.Duration, 200*air)
	} else if w.has("large") {
		w.s.Duration = min(max(w.s.Duration, 200*air), maxStretch*w.s.Duration)
	}
	w.mediumAccess(r, air)
	w.factor("radio.duty_cycle", func(d *draws) { // runs are far shorter than the hour that it limits
		r.DutyCycle = new(schema.Ratio(pick(d, 3*air, 20*air, w.s.Duration/20) / (time.Hour / time.Duration(sim.One))))
	})
	return r
}

// fitWiFi adds the preset's own header and power to the generated values, which suit smaller headers
// and more sensitive receivers. A frame could otherwise have no room for data, or a mesh no links.
func fitWiFi(r *schema.Radio) {
	preset, _ := radiomodel.Preset(r.Preset)
	if r.Frame != 0 && r.Header == nil {
		r.Frame += preset.Header
	}
	if r.Power != nil && r.Sensitivity == nil {
		*r.Power += schema.Power(preset.Power)
	}
}

func (w *swarm) radioFeature(name string, percent int, draw func(d *draws)) {
	if w.on("radio/"+name, percent) {
		draw(w.drawsFor("radio/" + name))
	}
}

// modulation generates a preset, a LoRa modulation or a bit rate. The last two may override a preset.
func (w *swarm) modulation() *schema.Radio {
	r, d := &schema.Radio{Preset: cmp.Or(w.rarePreset, w.wordOf("radio.preset"))}, w.drawsFor("radio/modulation")
	switch {
	case w.has("radio.bitrate"):
		r.Preset, r.Bitrate = cmp.Or(r.Preset, pick(d, "", "ieee802154")), pick[schema.BitRate](d, 250, 1000, 7777)*schema.KbitPerSecond
		if w.has("radio.preamble") {
			r.Preamble = new(time.Duration(pick(d, 0, 64_000, 32_000*d.between(1, 15), d.between(1, 500_000))))
		}
	case w.has("radio.lora.sf") || r.Preset == "":
		r.LoRa = &schema.LoRa{
			SF:         int64(pick(d, 7, 7, d.between(7, 12))),
			Bandwidth:  pick[schema.Hertz](d, 15_625, 31_250, 62_500, 125_000, 250_000, 500_000, 500_000),
			CodingRate: int64(d.between(5, 8)), Preamble: int64(d.between(6, 20)),
		}
	}
	return r
}

// mediumAccess generates back-offs and retries for frames that take about the time air. Slots are
// often in step with the lengths of frames, so that one frame starts just as another ends.
func (w *swarm) mediumAccess(r *schema.Radio, air time.Duration) {
	short := func(d *draws) time.Duration {
		return pick(d, air/100*time.Duration(d.between(1, 8)), d.duration(air/50, air))
	}
	r.Access = w.wordOf("radio.access")
	w.radioFeature("slot", 50, func(d *draws) { r.Slot = short(d) })
	w.radioFeature("turnaround", 40, func(d *draws) { r.Turnaround = pick(d, air/100, short(d)) })
	w.radioFeature("in step", 60, func(d *draws) {
		if step := frameStep(r); step > air/2000 {
			r.Slot, r.Turnaround = step*time.Duration(d.between(1, 16)), step*time.Duration(d.between(1, 4))
		}
	})
	w.radioFeature("window", 40, func(d *draws) {
		first := int64(pick(d, 1, 3, 8, 32))
		r.Window = schema.Window{Min: first, Max: max(2, first*int64(d.between(1, 5)))}
	})
	w.radioFeature("senses", 40, func(d *draws) { r.Senses = new(pick[schema.Limit](d, 0, 1, 2, 6)) })
	w.factor("radio.retries", func(d *draws) { r.Retries = new(int64(d.between(0, 4))) })
	w.radioFeature("ack", 35, func(d *draws) { r.Ack = int64(d.between(1, 40)) })
	w.radioFeature("sensing", 35, func(d *draws) { r.Sensing = new(pick(d, 0, r.Turnaround, short(d))) })
	w.radioFeature("spacing", 35, func(d *draws) { r.Spacing = new(pick(d, 0, r.Slot, short(d), 2*air)) })
	w.radioFeature("retry_window", 40, func(d *draws) { r.RetryWindow = new(int64(pick(d, 0, 1, 2, 7))) })
	w.radioFeature("tiny slots", 10, func(d *draws) { // so that radios skip senses
		r.Slot, r.Turnaround = d.duration(air/100_000+1, air/2000+1), d.duration(air/100_000+1, air/2000+1)
		r.Sensing, r.Senses = new(pick(d, 0, r.Slot)), new(schema.Limit(0))
	})
}

// frameStep returns the greatest common divisor of the air times of frames.
func frameStep(r *schema.Radio) (step time.Duration) {
	config := (&schema.Scenario{Radio: r}).RadioConfig()
	for size := range int64(16) {
		for rest := config.FrameTime(size); rest > 0; {
			step, rest = rest, step%rest
		}
	}
	return step
}

// radios puts the nodes on a channel, if there is one. Some links may stay wires.
func (w *swarm) radios(r *schema.Radio) {
	if r == nil {
		return
	}
	w.mesh = must(topology.New(w.s))
	w.s.Radio = r
	if field, is := w.s.Topology.Kind.(schema.FieldTopology); is {
		w.propagation(field)
	}
	w.radioFeature("node", 50, func(d *draws) {
		for _, id := range w.someNodes(d, 6) {
			w.radioNode(id).Power = new(schema.Power(w.s.RadioConfig().Power) + schema.Power(d.between(-9, 9))*schema.DBm)
		}
		for _, id := range w.someNodes(d, 6) {
			w.radioNode(id).Gain = new(schema.Decibels(d.between(-3000, 6000)))
		}
	})
	w.radioFeature("path_loss", 50, func(d *draws) { // steps of 3 dB, so that levels differ by exactly the capture
		w.eachPair(func(a, b string) {
			for _, entry := range w.linkEntries(a, b) {
				if d.chance(40) {
					entry.PathLoss = new(schema.Decibels(pick(d, 88, 91, 94, 97, 100, 103, 160)) * schema.DB)
				}
			}
		}, func(string, string) bool { return d.chance(50) })
	})
	wire := func(a, b string) {
		for _, entry := range w.linkEntries(a, b) {
			entry.Wired, entry.PathLoss = true, nil
		}
	}
	w.radioFeature("wired", 40, func(d *draws) { w.eachPair(wire, func(string, string) bool { return d.chance(25) }) })
	w.radioFeature("without", 30, func(d *draws) {
		id := w.someNodes(d, 1)[0]
		w.radioNode(id).Radio = new(false)
		w.eachPair(wire, func(a, b string) bool { return a == id || b == id })
	})
	if len(w.mesh.Links) > 0 && (w.has("fault.kind=clog") || w.has("fault.kind=hold")) { // these faults need a wire
		p := pick(w.drawsFor("radio/one wire"), w.mesh.Pairs()...)
		wire(w.mesh.Nodes[p.From].ID, w.mesh.Nodes[p.To].ID)
	}
}

// propagation generates the path loss in a field.
func (w *swarm) propagation(field schema.FieldTopology) {
	r := w.s.Radio
	w.radioFeature("exponent", 60, func(d *draws) { r.Exponent = schema.Num(0.1 * float64(d.between(20, 40))) })
	w.radioFeature("shadowing", 60, func(d *draws) { r.Shadowing = schema.Decibels(d.between(500, 6000)) })
	if !w.s.Link.Geo && w.on("radio/loss_1m", 60) {
		r.Loss1m, field.Range = new(schema.Decibels(w.s.RadioConfig().PathLoss.At1m)), 0
		w.s.Topology.Kind = field
	}
}

// radioNode returns a node's entry. If links define the nodes, one entry requires them all.
func (w *swarm) radioNode(id string) *schema.Node {
	if _, own := w.s.Topology.Kind.(schema.OwnLinks); own {
		for _, n := range w.mesh.Nodes {
			w.nodeEntry(n.ID)
		}
	}
	return w.nodeEntry(id)
}

// eachPair calls visit for the chosen pairs of linked nodes.
func (w *swarm) eachPair(visit func(a, b string), chosen func(a, b string) bool) {
	for _, p := range w.mesh.Pairs() {
		if a, b := w.mesh.Nodes[p.From].ID, w.mesh.Nodes[p.To].ID; chosen(a, b) {
			visit(a, b)
		}
	}
}

// linkEntries returns the entries in [[links]] for both directions of a pair, and adds missing ones.
func (w *swarm) linkEntries(a, b string) []*schema.Links {
	find := func(from, to string) int {
		i := slices.IndexFunc(w.s.Links, func(l schema.Links) bool {
			return l.From == from && l.To == to || slices.Contains(l.Between, from) && slices.Contains(l.Between, to)
		})
		if i < 0 {
			i, w.s.Links = len(w.s.Links), append(w.s.Links, schema.Links{From: from, To: to})
		}
		return i
	}
	there, back := find(a, b), find(b, a)
	return []*schema.Links{&w.s.Links[there], &w.s.Links[back]}
}

// relays generates the settings of floods over radios.
func (w *swarm) relays() {
	if w.s.Radio == nil {
		return
	}
	r := &w.s.Routing
	if r.Strategy == "managed_flood" {
		w.radioFeature("managed", 90, func(d *draws) {
			narrow, low := int64(1)<<d.below(4), schema.Decibels(d.between(-20, 10))*schema.DB
			r.Managed = &schema.Managed{
				SNR:    schema.DecibelRange{Min: low, Max: low + schema.Decibels(d.between(1, 40))*schema.DB},
				Window: schema.Window{Min: narrow, Max: narrow << d.below(5)}, Offset: int64(d.between(0, 8)),
				Repeats: int64(pick(d, 0, 1, 1, 3, 4)), RepeatAfter: d.duration(w.s.Duration/100, w.s.Duration/5),
			}
			if d.chance(50) { // around the SNR at the default path loss, where the window is interpolated
				config := w.s.RadioConfig()
				snr := schema.Decibels(config.Power) - schema.Decibels(config.Noise) - 100*schema.DB
				r.Managed.SNR = schema.DecibelRange{Min: snr - schema.Decibels(d.between(1, 15))*schema.DB, Max: snr + schema.Decibels(d.between(1, 15))*schema.DB}
				r.Managed.Window.Max = narrow << d.between(2, 4)
			}
		})
	}
	w.radioFeature("jitter", 35, func(d *draws) { r.Jitter = schema.Num(0.5 * float64(d.between(1, 8))) })
	w.radioFeature("role", 65, func(d *draws) {
		for _, id := range w.someNodes(d, 8) {
			w.radioNode(id).Role = d.word(words("node.role"))
		}
	})
}

// origins may make one node of each role send a message that asks for an acknowledgement, and one that doesn't.
func (w *swarm) origins() {
	roles, d := words("node.role"), w.drawsFor("origins")
	if w.s.Routing.Strategy != "managed_flood" || len(w.mesh.Nodes) < len(roles) || !d.chance(60) {
		return
	}
	var from schema.NodeSet
	for i, node := range d.choose(len(w.mesh.Nodes), len(roles)) {
		id := w.mesh.Nodes[node].ID
		w.radioNode(id).Role, from.IDs = roles[i], append(from.IDs, id)
	}
	for _, name := range []string{"acked", "unacked"} {
		w.s.Traffic = append(w.s.Traffic, schema.Traffic{
			Name: name, Kind: schema.Messages{}, Ack: new(name == "acked"),
			From: from, To: pick(d, schema.Target{}, schema.Target{How: schema.ToAll}),
			Arrivals: "periodic", Interval: w.s.Duration / 4, Start: d.duration(0, w.s.Duration/2), Count: 1, Size: schema.Bytes(40),
		})
	}
}

// radioChange generates a link_set fault with the keys that radio links allow.
func (w *swarm) radioChange(d *draws) schema.FaultKind {
	links := w.someLinks(d, 6)
	if links == nil {
		return nil
	}
	return schema.LinkChange{Links: links, Set: pick(d,
		schema.LinkValues{Loss: new(d.share(1, 1000))}, schema.LinkValues{Corrupt: new(d.share(1, 1000))},
		schema.LinkValues{MTU: new(int64(pick(d, 199, 200, 1000)))},
		schema.LinkValues{BurstLoss: &schema.BurstLoss{P: d.share(5, 200), R: d.share(100, 900), Bad: d.share(300, 1000)}},
	)}
}

// onlyWires returns a generator of the same scenario whose mesh lacks the radio links.
func (w *swarm) onlyWires() *swarm {
	wired, m := *w, *w.mesh
	m.Links = slices.DeleteFunc(slices.Clone(m.Links), func(l topology.MeshLink) bool { return l.Radio })
	wired.mesh = &m
	return &wired
}
