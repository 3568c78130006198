package swarm

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"meshsim/internal/text/warnname"
	"meshsim/scenarios/schema"
)

// maxAdverts limits the number of packets that link_state floods to refresh its adverts.
const maxAdverts = 5000

// routing generates the routing strategy, a tight or generous hop limit, the initial registries and
// the announcement interval.
func (w *swarm) routing() {
	r, d, n := &w.s.Routing, w.drawsFor("routing"), len(w.mesh.Nodes)
	r.Strategy = w.wordOf("routing.strategy")
	r.MaxHops = int64(bySize(w, pick(d, d.between(1, 8), max(1, n-1), 255), pick(d, 8, 8, d.between(1, 8))))
	if r.Strategy == "static" {
		r.File = "routes.csv"
		w.s.Embed(r.File, []byte(w.routes()))
	}
	if r.Strategy == "adaptive" && w.on("ack_timeout", 70) {
		r.AckTimeout = w.drawsFor("ack_timeout").duration(max(w.s.Duration/200, time.Millisecond), w.s.Duration/2)
	}
	w.s.Registry.Start = w.wordOf("registry.start")
	longest := bySize(w, w.s.Duration, w.s.Duration/3)
	w.factor("registry.announce_interval", func(d *draws) { w.s.Registry.Announce = d.duration(longest/8, longest) })
	w.factor("registry.expire", func(d *draws) { // mostly before the next announcement, with traffic still to come
		soon := cmp.Or(w.s.Registry.Announce, longest) / 2
		w.s.Registry.Expire = d.duration(soon/4, pick(d, soon, soon, 2*longest))
	})
	if w.on("fanout", 25) {
		r.Fanout = int64(w.drawsFor("fanout").between(1, 5))
	}
	if d := w.drawsFor("hello_interval"); !w.has("large") {
		r.Hello = d.duration(50*time.Millisecond, 300*time.Millisecond)
		r.Advertise = r.Hello * time.Duration(d.between(1, 5))
	} else if w.fullSize { // routes can converge only if lost adverts are repeated
		r.Hello = d.duration(w.s.Duration/10, w.s.Duration/5)
		r.Advertise = r.Hello * time.Duration(d.between(3, 6))
	} else if w.on("hello_interval", 80) {
		r.Hello = d.duration(w.s.Duration/40, w.s.Duration/8)
		flooded := time.Duration(n * len(w.mesh.Links))
		r.Advertise = max(r.Hello*time.Duration(d.between(1, 6)), w.s.Duration*flooded/maxAdverts)
	}
	if r.Hello > 0 && w.on("routing.dead_interval", 40) { // most generated faults are shorter than the default, ten hellos
		r.Dead = r.Hello * time.Duration(w.drawsFor("routing.dead_interval").between(3, 7))
	}
	r.Periodic = r.Strategy == "link_state" && w.on("routing.periodic", 50)
	usesCosts := r.Learns() || r.Strategy == "shortest_path"
	if usesCosts && w.on("routing.metric", 40) {
		r.Metric = pick(w.drawsFor("routing.metric"), "etx", "etx", "latency")
	}
	if r.Learns() && r.Metric == "etx" { // a generated link_set may lose almost every packet
		w.s.AllowWarnings = []string{warnname.InstantReroutes}
	}
}

// silentBreaks often hides the ends of contacts from nodes that send hellos.
func (w *swarm) silentBreaks() {
	_, planned := w.s.Topology.Kind.(schema.ContactPlan)
	rejoins := slices.ContainsFunc(w.s.Adversaries, func(a schema.Adversary) bool { return a.RejoinAfter != 0 })
	percent := 15 // without contacts, the oracles check that the key hides no link fault
	if planned || rejoins || len(w.s.Mobility) > 0 {
		percent = 60
	}
	w.s.Routing.SilentBreaks = w.s.Routing.Learns() && w.on("routing.silent_breaks", percent)
}

// seenMax may make nodes forget messages early. A forgotten message is flooded again as far as the
// hop limit allows, so floods get a low one.
func (w *swarm) seenMax() {
	w.factor("routing.seen_max", func(d *draws) {
		r := &w.s.Routing
		if r.SeenMax = int64(pick(d, d.between(1, 4), d.between(1, 32))); w.floods() {
			r.MaxHops = min(r.MaxHops, bySize[int64](w, 2, 3))
		}
	})
}

// routes returns a table of next hops with the fewest hops to each destination, by a
// breadth-first search from each destination.
func (w *swarm) routes() string {
	var b strings.Builder
	b.WriteString("node,destination,next\n")
	for to := range w.mesh.Nodes {
		next := map[int]int{to: to}
		for queue := []int{to}; len(queue) > 0; queue = queue[1:] {
			for _, l := range w.mesh.Links {
				if _, done := next[int(l.From)]; int(l.To) == queue[0] && !done {
					next[int(l.From)] = queue[0]
					queue = append(queue, int(l.From))
				}
			}
		}
		for from := range w.mesh.Nodes {
			if via, ok := next[from]; ok && from != to {
				fmt.Fprintf(&b, "%s,%s,%s\n", w.mesh.Nodes[from].ID, w.mesh.Nodes[to].ID, w.mesh.Nodes[via].ID)
			}
		}
	}
	return b.String()
}

// traffic generates up to three entries, which together produce about maxCopies packets.
func (w *swarm) traffic() {
	d := w.drawsFor("traffic")
	entries := d.between(1, 3)
	for i := range entries {
		e := w.drawsFor(fmt.Sprintf("traffic/%d", i+1))
		t := schema.Traffic{Name: fmt.Sprintf("t%d", i+1), Kind: schema.Messages{}}
		if e.chance(15) && len(w.mesh.Nodes) > 1 {
			t.File = t.Name + ".csv"
			w.s.Embed(t.File, []byte(w.flows(e)))
		} else {
			w.sources(e, &t)
			w.pace(e, &t, maxCopies/entries)
		}
		if e.chance(25) {
			t.Class = pick(e, "web", "bulk")
		}
		if e.chance(25) {
			t.Kind = schema.Messages{Type: pick(e, "REPORT", "ROUTE_HELLO", "LIP_FETCH")} // includes protocol types, which nodes without that protocol refuse
		} else if e.chance(30) && t.To.How != schema.ToAll { // otherwise every node would answer
			t.Kind = schema.Requests{Type: pick(e, "REQUEST", "ASK"), ReplySize: int64(pick(e, 0, 200, e.between(0, 3000), e.between(0, 3000)))}
		}
		if t.File == "" && t.To.How != schema.ToAll && e.chance(20) {
			t.Kind = schema.Handshakes{}
		}
		if e := w.drawsFor(t.Name + "/deadline"); t.Counts() && e.chance(15) {
			t.Deadline = e.duration(time.Millisecond, time.Second)
		}
		w.s.Traffic = append(w.s.Traffic, t)
	}
	for _, t := range w.optionalTraffic() {
		e := w.drawsFor("traffic/" + t.Name)
		t.From = schema.NodeSet{IDs: w.someNodes(e, 5)}
		w.pace(e, &t, maxCopies/4)
		w.s.Traffic = append(w.s.Traffic, t)
	}
}

// phases gives some of the periodic traffic a phase.
func (w *swarm) phases() {
	for i := range w.s.Traffic {
		t := &w.s.Traffic[i]
		if d := w.drawsFor("traffic/" + t.Name + "/phase"); t.Arrivals == "periodic" && d.chance(30) {
			t.Phase = d.word(words("traffic.phase"))
		}
	}
}

// messageTerms generates the hop limits of single nodes and traffic entries, and says which messages
// ask for an acknowledgement. Nodes that forget ids keep the low limit that seenMax has chosen.
func (w *swarm) messageTerms() {
	r := &w.s.Routing
	managed, highest := r.Strategy == "managed_flood", 9
	if w.has("routing.seen_max") {
		highest = int(r.MaxHops)
	}
	limits := !r.Stores() && (w.on("max_hops", 8) || managed && w.on("max_hops/managed", 50))
	if d := w.drawsFor("node/max_hops"); limits && d.chance(70) {
		for _, id := range w.someNodes(d, 4) {
			w.radioNode(id).MaxHops = int64(d.between(1, highest))
		}
	}
	for i := range w.s.Traffic {
		t := &w.s.Traffic[i]
		d := w.drawsFor("traffic/" + t.Name + "/terms")
		if limits && t.Counts() && d.chance(50) {
			t.MaxHops = int64(d.between(1, highest))
		}
		if _, reflections := t.Kind.(schema.Reflections); managed && t.Counts() && !reflections && d.chance(40) {
			t.Ack = new(d.chance(40))
		}
	}
}

// optionalTraffic returns an unfinished entry for each kind of traffic whose factor is on.
func (w *swarm) optionalTraffic() []schema.Traffic {
	all := []schema.Traffic{
		{Name: "requests", Kind: schema.Requests{Type: "ASK"}},
		{Name: "handshakes", Kind: schema.Handshakes{}},
		{Name: "reflections", Kind: schema.Reflections{}, To: schema.Target{How: schema.ToAll}},
	}
	return slices.DeleteFunc(all, func(t schema.Traffic) bool { return !w.has("traffic.kind=" + t.Name) })
}

// memory generates the shared-memory settings. Large meshes synchronise rarely.
func (w *swarm) memory() {
	m := schema.Memory{}
	w.factor("memory.sync_interval", func(d *draws) {
		m.Sync = bySize(w, d.duration(w.s.Duration/6, w.s.Duration), d.duration(100*time.Millisecond, time.Second))
		if d.chance(bySize(w, 60, 90)) {
			m.ChunkSize = int64(d.between(1, bySize(w, 8, 4)))
		}
	})
	w.factor("memory.limit", func(d *draws) { m.Limit = int64(pick(d, 3, 8, d.between(1, 20))) })
	if m != (schema.Memory{}) || w.on("memory", 10) {
		w.s.Memory = &m
	}
}

// floods reports whether any message is sent to all neighbours.
func (w *swarm) floods() bool {
	for _, t := range w.s.Traffic {
		if t.To.How == schema.ToAll && t.File == "" {
			return true
		}
	}
	junk := slices.ContainsFunc(w.s.Adversaries, func(a schema.Adversary) bool { return schema.KindName(a.Behaviour) == "flood" })
	return junk || w.s.Registry.Announce > 0 || floodsAll(w.s.Routing.Strategy)
}

// floodsAll reports whether a strategy sends unicasts to several neighbours.
func floodsAll(strategy string) bool {
	return strategy == "flood" || strategy == "managed_flood" || strategy == "gossip" || strategy == "adaptive"
}

// sources picks the senders and destinations.
func (w *swarm) sources(d *draws, t *schema.Traffic) {
	n := len(w.mesh.Nodes)
	switch d.below(3) {
	case 0:
		t.From = schema.NodeSet{IDs: w.someNodes(d, 5)}
	case 1:
		t.From = schema.NodeSet{Random: int64(d.between(1, min(n, 5)))}
	}
	switch how := d.below(4); {
	case how == 0 || n < 2:
		t.To = schema.Target{How: schema.ToAll}
	case how == 1:
		t.To = schema.Target{How: schema.ToEach}
		if w.s.Routing.Stores() && n > 8 { // each message may be offered on every link
			t.From = schema.NodeSet{Random: 1}
		}
	case how == 2 && t.From.All():
		t.To = schema.Target{How: schema.ToNodes, IDs: w.someNodes(d, 3)}
	}
}

// pace generates the timing, count and size of messages, so that they produce at most about copies packets.
func (w *swarm) pace(d *draws, t *schema.Traffic, copies int) {
	n := len(w.mesh.Nodes)
	sources, each := n, 6 // approximate length of a path
	if k := len(t.From.IDs) + int(t.From.Random); k > 0 {
		sources = k
	}
	if floodsAll(w.s.Routing.Strategy) || w.s.Routing.Stores() || t.To.How == schema.ToAll {
		each = len(w.mesh.Links) + n
	}
	if t.To.How == schema.ToEach {
		each *= max(1, n-1)
	}
	count := max(1, copies/max(1, sources*each))
	t.Arrivals = d.word(words("traffic.arrivals"))
	gap := max(time.Millisecond, w.s.Duration/time.Duration(min(count, 40)+1))
	if d.chance(50) {
		t.Interval = gap
	} else {
		t.Rate = max(schema.PerSecond/10, schema.Frequency(int64(schema.PerSecond)*int64(time.Second)/int64(gap)))
	}
	t.Count = int64(min(count, 40))
	t.Size = w.size(d)
	if d.chance(40) {
		t.Start = d.duration(1, w.s.Duration/3)
	}
	if d.chance(30) {
		t.Stop = t.Start + d.duration(w.s.Duration/10, w.s.Duration)
	}
}

func (w *swarm) size(d *draws) schema.Size {
	fixed := schema.Bytes(int64(pick(d, 0, 1, 199, 200, 201, d.between(0, 3000))))
	switch d.word(words("size")) {
	case "uniform":
		return schema.Size{Kind: schema.UniformSize{Min: int64(d.between(0, 200)), Max: int64(d.between(200, 3000))}}
	case "exponential":
		return schema.Size{Kind: schema.ExponentialSize{Mean: int64(d.between(1, 800))}}
	case "empirical":
		w.s.Embed("sizes.csv", []byte("size,weight\n40,7\n576,4\n1500,1\n"))
		return schema.Size{Kind: schema.EmpiricalSize{File: "sizes.csv"}}
	}
	return fixed
}

// maxFlowRows is the maximum number of rows in a flow file.
const maxFlowRows = 4

// flows returns a flow file with a few rows.
func (w *swarm) flows(d *draws) string {
	var b strings.Builder
	b.WriteString("source,destination,start,interval,size,count\n")
	n := len(w.mesh.Nodes)
	for range d.between(1, maxFlowRows) {
		from := d.below(n)
		to := (from + 1 + d.below(n-1)) % n
		fmt.Fprintf(&b, "%s,%s,%dns,%dns,%d,%d\n", w.mesh.Nodes[from].ID, w.mesh.Nodes[to].ID, d.duration(0, w.s.Duration/2), d.duration(time.Millisecond, w.s.Duration/5), d.between(0, 1500), d.between(1, 8))
	}
	return b.String()
}
