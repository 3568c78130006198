package swarm

import (
	"fmt"
	"reflect"
	"slices"
	"time"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// links generates the default link settings, and overrides them for some links.
func (w *swarm) links() {
	w.s.Link = w.link("link")
	d := w.drawsFor("links")
	switch {
	case w.s.Topology.Kind == nil || w.has("plain"):
	case len(w.s.Links) > 0:
		other := w.link("links")
		for i := range w.s.Links {
			if d.chance(30) {
				override(d, reflect.ValueOf(&w.s.Links[i]).Elem(), &other)
			}
		}
	case w.on("links", bySize(w, 70, 10)):
		w.mesh = must(topology.New(w.s))
		other := w.link("links")
		for _, l := range w.mesh.Links {
			if !d.chance(20) {
				continue
			}
			entry := schema.Links{From: w.mesh.Nodes[l.From].ID, To: w.mesh.Nodes[l.To].ID}
			override(d, reflect.ValueOf(&entry).Elem(), &other)
			w.s.Links = append(w.s.Links, entry)
		}
	}
}

// link generates a link's settings, feature by feature. The design decides the features of the
// default link. Close-ups get milder values, so that their protocols still make progress.
func (w *swarm) link(of string) schema.Link {
	l := schema.Link{Latency: w.latency(of)}
	feature := func(name string, draw func(d *draws)) {
		if of == "link" && w.has("link."+name) || of != "link" && w.on(of+"/"+name, 45) {
			draw(w.drawsFor(of + "/" + name))
		}
	}
	word := func(d *draws, name string) string {
		if of == "link" {
			return w.wordOf("link." + name)
		}
		return d.word(words("link." + name))
	}
	feature("loss", func(d *draws) { l.Loss = pick(d, d.share(1, 50), d.share(50, bySize(w, 500, 250))) })
	feature("burst_loss", func(d *draws) {
		l.BurstLoss = schema.BurstLoss{P: d.share(5, bySize(w, 200, 60)), R: d.share(100, 900), Good: d.share(0, 20), Bad: d.share(300, 1000)}
	})
	feature("bandwidth", func(d *draws) {
		l.Bandwidth = pick(d, bySize(w, []schema.BitRate{20, 100, 777, 1000, 10_000}, []schema.BitRate{100, 250, 777, 2000})...) * schema.KbitPerSecond
	})
	feature("queue", func(d *draws) {
		slots := int64(bySize(w, d.between(0, 6), pick(d, d.between(1, 6), d.between(6, 30))))
		if l.Queue = (schema.QueueSize{Unit: schema.QueueCopies, Max: slots}); word(d, "queue") == "bytes" {
			l.Queue = schema.QueueSize{Unit: schema.QueueBytes, Max: slots*500 + int64(d.below(500))}
			if d.chance(60) { // room for a small packet, but not for a large one
				l.Queue.Max = int64(d.between(300, 900))
			}
		}
	})
	feature("queue_policy", func(d *draws) {
		if w.has("node_defaults.uplink") { // not allowed behind one
			return
		}
		if l.QueuePolicy = word(d, "queue_policy"); l.Bandwidth == 0 {
			l.Bandwidth = 100 * schema.KbitPerSecond
		}
	})
	feature("duplicate", func(d *draws) { l.Duplicate = pick(d, d.share(1, 300), bySize(w, 1_000_000_000, d.share(5, 200))) })
	feature("reorder", func(d *draws) { l.Reorder = d.share(1, 500) })
	feature("corrupt", func(d *draws) { l.Corrupt = d.share(1, bySize(w, 300, 60)) })
	feature("mtu", func(d *draws) { l.MTU = int64(bySize(w, pick(d, 199, 200, 1000), pick(d, 1000, 1500))) })
	feature("header", func(d *draws) { l.Header = int64(d.between(1, 60)) })
	feature("fifo", func(*draws) { l.FIFO = true })
	feature("zero_latency", func(d *draws) {
		if l.ZeroLatency = true; d.chance(50) && (of != "link" || !w.has("latency")) {
			l.Latency = schema.Constant(0)
		}
	})
	return l
}

// latency generates a constant or a distribution. Its base is either one of a few round values, so
// that many paths tie, or an arbitrary value.
func (w *swarm) latency(of string) schema.Latency {
	d := w.drawsFor(of + "/latency")
	base := time.Duration(d.between(1, 4)) * time.Millisecond
	if d.chance(50) {
		base = time.Duration(d.between(1, 30_000_000))
	}
	spread := time.Duration(d.between(1, bySize(w, 20_000_000, 50_000_000)))
	kind := d.word(words("latency"))
	if of == "link" {
		kind = w.wordOf("latency")
	}
	if kind == "" {
		return schema.Constant(base)
	}
	if draw := latencyKinds[kind]; draw != nil {
		return schema.Latency{Kind: draw(w, d, base, spread)}
	}
	return schema.Latency{Kind: anyKind(w, d, kind, base+spread, w.checkLatency)}
}

// latencyKinds holds the generators for latency distributions around base + spread/2, by name.
// Tails are cut off, so that every run settles. anyKind generates the other kinds.
var latencyKinds = map[string]func(w *swarm, d *draws, base, spread time.Duration) schema.LatencyKind{
	"constant": func(_ *swarm, _ *draws, base, _ time.Duration) schema.LatencyKind {
		return schema.ConstantLatency{Value: base}
	},
	"uniform": func(_ *swarm, _ *draws, base, spread time.Duration) schema.LatencyKind {
		return schema.UniformLatency{Min: base, Max: base + spread}
	},
	"normal": func(_ *swarm, d *draws, base, spread time.Duration) schema.LatencyKind {
		return schema.NormalLatency{Mean: base, StdDev: spread / 4, Min: pick(d, 0, base/2+1)}
	},
	"lognormal": func(_ *swarm, d *draws, base, spread time.Duration) schema.LatencyKind {
		return schema.LognormalLatency{Median: base + 1, Sigma: schema.Num(0.1 * float64(d.between(1, 10))), Min: pick(d, 0, base/2+1), Max: base + 10*spread}
	},
	"exponential": func(_ *swarm, d *draws, base, spread time.Duration) schema.LatencyKind {
		return schema.ExponentialLatency{Mean: base + 1, Min: pick(d, 0, base/2+1), Max: base + 10*spread}
	},
	"pareto": func(_ *swarm, d *draws, base, spread time.Duration) schema.LatencyKind {
		return schema.ParetoLatency{Scale: base + 1, Shape: schema.Num(0.5 * float64(d.between(2, 8))), Max: base + 1 + 10*spread}
	},
	"weibull": func(_ *swarm, d *draws, base, spread time.Duration) schema.LatencyKind {
		return schema.WeibullLatency{Scale: base + 1, Shape: schema.Num(0.5 * float64(d.between(1, 6))), Min: pick(d, 0, base/2+1), Max: base + 10*spread}
	},
	"empirical": func(w *swarm, _ *draws, base, spread time.Duration) schema.LatencyKind {
		w.s.Embed("latency.csv", fmt.Appendf(nil, "latency,weight\n%dns,3\n%dns,1\n", base, base+spread))
		return schema.EmpiricalLatency{File: "latency.csv"}
	},
	"profile": func(w *swarm, d *draws, base, spread time.Duration) schema.LatencyKind {
		rows := fmt.Appendf(nil, "time,latency,loss,bandwidth\n0s,%dns,0%%,1Mbit/s\n%dns,%dns,%d%%,\n", base, w.s.Duration/5, base+spread, d.between(0, 40))
		if d.chance(50) { // a short gap in the recording
			rows = fmt.Appendf(rows, "%dns,,,0Mbit/s\n%dns,,,3Mbit/s\n", w.s.Duration/4, w.s.Duration/4+min(spread, w.s.Duration/20))
		}
		w.s.Embed("profile.csv", rows)
		return schema.ProfileLatency{File: "profile.csv", Loop: d.chance(50)}
	},
}

// override copies some settings from a link into entry. entry has the same fields as a link, but as
// pointers.
func override(d *draws, entry reflect.Value, from *schema.Link) {
	wire := reflect.ValueOf(from).Elem()
	for i := range wire.NumField() {
		key := entry.FieldByName(wire.Type().Field(i).Name)
		if !key.IsValid() || wire.Field(i).IsZero() || !d.chance(60) {
			continue
		}
		value := reflect.New(wire.Field(i).Type())
		value.Elem().Set(wire.Field(i))
		key.Set(value)
	}
	if d.chance(20) { // unbounded, in case the default queue is bounded
		entry.FieldByName("Queue").Set(reflect.ValueOf(new(schema.QueueSize{})))
	}
	if from.Latency == schema.Constant(0) { // latency 0 needs zero_latency
		entry.FieldByName("ZeroLatency").Set(reflect.ValueOf(new(true)))
	}
}

// nodes generates the node settings.
func (w *swarm) nodes() {
	n := &w.s.NodeDefaults
	if w.has("node_defaults.uplink") {
		n.Uplink = access(w.drawsFor("uplink"))
	}
	if w.has("node_defaults.downlink") {
		n.Downlink = access(w.drawsFor("downlink"))
	}
	if w.has("node_defaults.start=uniform") {
		n.Start = schema.StartTime{Max: w.s.Duration / 5, Uniform: true}
	} else if w.on("start", bySize(w, 15, 3)) {
		n.Start = schema.StartAt(w.drawsFor("start").duration(1, w.s.Duration/10))
	}
	if w.has("node_defaults.clock_drift_ppm") {
		d := w.drawsFor("clock")
		n.ClockOffset = schema.Offset(d.duration(-time.Second, time.Second))
		n.ClockDrift = schema.PPM(d.between(-100_000_000, 100_000_000))
	}
	geo := w.has("link.geo")
	if field, is := w.s.Topology.Kind.(schema.FieldTopology); is {
		if geo = len(w.s.Mobility) == 0 && len(w.s.Nodes) == 0 && w.has("large") && !w.has("latency") && w.on("field/geo", 80); geo {
			w.s.Topology.Kind = schema.FieldTopology{Nodes: field.Nodes, Range: field.Range * 200_000}
		}
	}
	if geo { // latencies from coordinates replace the generated one
		w.s.Link.Geo, w.s.Link.Latency = true, schema.Latency{}
	}
	if w.on("node", bySize(w, 25, 0)) || geo {
		w.nodeEntries()
	}
}

// hasQueuePolicy reports whether a link has a queue policy, which is not allowed behind
// an uplink.
func (w *swarm) hasQueuePolicy() bool {
	const plain = "drop_tail"
	if p := w.s.Link.QueuePolicy; p != "" && p != plain {
		return true
	}
	return slices.ContainsFunc(w.s.Links, func(l schema.Links) bool { return l.QueuePolicy != nil && *l.QueuePolicy != plain })
}

// nodeEntries adds an entry for every node, since explicit links need them, and overrides the
// defaults in some.
func (w *swarm) nodeEntries() {
	d := w.drawsFor("node")
	bare := *w.s
	bare.Link.Geo = false // it needs the coordinates that are generated below
	if field, is := bare.Topology.Kind.(schema.FieldTopology); is && w.s.Link.Geo {
		bare.Topology.Kind = schema.Line{Nodes: field.Nodes} // likewise
	}
	for _, seat := range must(topology.New(&bare)).Nodes {
		n := w.nodeEntry(seat.ID)
		n.Kind = d.word(words("node.kind"))
		if w.s.Link.Geo || d.chance(10) && !w.inField() {
			n.Lat, n.Lon = new(schema.Degree*schema.Degrees(d.between(-60, 60))), new(schema.Degree*schema.Degrees(d.between(-180, 180)))
		}
		if d.chance(20) && !w.hasQueuePolicy() && !w.has("plain") {
			n.Uplink = new(access(d))
		}
		if d.chance(20) && !w.has("plain") {
			n.Downlink = new(access(d))
		}
		if d.chance(20) {
			n.Start = new(pick(d, schema.StartAt(d.duration(0, w.s.Duration/10)), schema.StartTime{Max: w.s.Duration / 5, Uniform: true}))
		}
		if d.chance(bySize(w, 20, 0)) {
			n.ClockOffset = new(schema.Offset(d.duration(-time.Second, time.Second)))
			n.ClockDrift = new(schema.PPM(d.between(-100_000, 100_000)))
		}
		if d.chance(20) {
			n.Key = "k" + seat.ID
		}
	}
}

func access(d *draws) schema.Access {
	a := schema.Access{Bandwidth: pick[schema.BitRate](d, 50, 200, 2000) * schema.KbitPerSecond}
	if d.chance(60) {
		a.Queue = schema.QueueSize{Unit: schema.QueueCopies, Max: int64(d.between(0, 8))}
	}
	return a
}
