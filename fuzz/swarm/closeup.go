package swarm

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// CloseUps is the number of small scenarios that a campaign generates for each seed, in addition to
// the large one.
const CloseUps = 3

// CloseUp generates a small scenario: a few nodes exchange many messages over a few seconds, with
// short timeouts, while some of them crash, lose their state and restart. It runs much faster than
// a scenario from Draw, and reaches deeper protocol states. i selects one of the seed's small
// scenarios.
func CloseUp(of sim.Seed, i int) *schema.Scenario { return DraftCloseUp(of, i).ReadBack() }

// DraftCloseUp is like CloseUp, but returns the scenario as a Draft.
func DraftCloseUp(of sim.Seed, i int) Draft {
	seed := sim.Seed(of.Stream("swarm/close-up").Draw(sim.Key{N: uint64(i)}, 0) % uint64(sim.MaxSeed))
	w := newSwarm("close-up", seed, of, 1+int(uint(i)%CloseUps))
	w.s.Duration = w.drawsFor("duration").duration(2*time.Second, 7*time.Second)
	channel := w.channel()
	w.fewNodes()
	w.links()
	w.nodes()
	w.radios(channel)
	w.mesh = must(topology.New(w.s))
	w.routing()
	w.relays()
	w.store()
	w.quickHandshakes()
	w.failures()
	w.fewMessages()
	w.memory()
	w.knowledge()
	w.trustModel()
	w.pacing()
	w.actionsAndAdversaries()
	w.silentBreaks()
	w.rateLimit()
	w.sessions()
	w.manyOrders()
	w.consent()
	w.phases()
	w.messageTerms()
	if len(w.s.Faults) > 0 {
		last := slices.MaxFunc(w.s.Faults, func(a, b schema.Fault) int { return cmp.Compare(a.Until, b.Until) })
		repeatTraffic(w.s, w.drawsFor("again"), last.Until)
	}
	w.seenMax()
	w.labels()
	return Draft{w, fmt.Sprintf("close-up-%d-%d.toml", of, i)}
}

// ends returns the two nodes on which a close-up concentrates its traffic and its crashes.
func (w *swarm) ends() (from, to string) {
	d := w.drawsFor("ends")
	ends, turn := d.choose(len(w.mesh.Nodes), 2), d.below(2)
	return w.mesh.Nodes[ends[turn]].ID, w.mesh.Nodes[ends[1-turn]].ID
}

// stream generates enough messages from one node to another to fill the queues and windows of
// their session and of the links between them.
func (w *swarm) stream() {
	d := w.drawsFor("stream")
	from, to := w.ends()
	t := schema.Traffic{
		Name: "stream", Kind: schema.Messages{}, From: schema.NodeSet{IDs: []string{from}}, To: schema.Target{How: schema.ToNodes, IDs: []string{to}},
		Count: int64(d.between(10, 80)), Size: schema.Bytes(int64(d.between(1, 3000))), Interval: d.duration(100*time.Microsecond, 20*time.Millisecond), Start: d.duration(0, w.s.Duration/2),
	}
	w.s.Traffic = append(w.s.Traffic, t)
	if w.has("node_defaults.uplink") && d.chance(75) { // the sender is back before its backlog would have drained
		at := t.Start + min(time.Duration(t.Count)*t.Interval, w.s.Duration/8)
		w.s.Faults = append(w.s.Faults, schema.Fault{
			Name: "backlog", Kind: schema.NodeCrash{Nodes: schema.NodeList{from}, Lose: anotherLoss(d, "")},
			At: at, Until: at + d.duration(time.Millisecond, 20*time.Millisecond),
		})
	}
}

// hangUps makes the ends disconnect and reconnect their session. Each time is close to a time when
// the session is busy, to the start of a fault, or to the previous disconnection, so that the Close
// segments of both ends may cross.
func (w *swarm) hangUps(d *draws) {
	node, peer := w.ends()
	busy := w.s.Traffic[len(w.s.Traffic)-1] // the stream, if there is one
	at := busy.Start + d.duration(0, time.Duration(busy.Count)*busy.Interval/2)
	for range d.between(1, 4) {
		if d.chance(50) {
			node, peer = peer, node
		}
		if len(w.s.Faults) > 0 && d.chance(25) {
			at = max(0, pick(d, w.s.Faults...).At+d.duration(-50*time.Millisecond, 50*time.Millisecond))
		}
		at = min(at, w.s.Duration*2/3)
		w.s.Actions = append(w.s.Actions, schema.Action{At: at, Node: node, Kind: schema.Disconnect{Peer: peer}})
		if d.chance(90) {
			w.s.Actions = append(w.s.Actions, schema.Action{At: at + d.duration(1, pick(d, 30*time.Millisecond, w.s.Duration/4)), Node: node, Kind: schema.Reconnect{Peer: peer}})
		}
		at += d.duration(0, pick(d, 30*time.Millisecond, w.s.Duration/4))
	}
}

// fewNodes generates two to six nodes. Nodes that learn their routes usually get a graph with
// detours, so that faults change routes.
func (w *swarm) fewNodes() {
	d := w.drawsFor("close-up")
	kind, n := pick(d, "full", "full", "line", "star", "ring", "links"), d.between(2, 6)
	if routing := (schema.Routing{Strategy: w.wordOf("routing.strategy")}); routing.Learns() && d.chance(70) {
		kind, n = pick(d, "ring", "ring", "links"), d.between(4, 6)
	}
	if w.has("trust.introductions") || w.has("adversary.behaviour/deception") { // for relays and quorums
		n = max(n, d.between(3, 5))
	}
	if w.pollsClaims() {
		n = max(n, 5)
	}
	if kind == "full" && floodsAll(w.wordOf("routing.strategy")) { // each message crosses every link
		n = min(n, 4)
	}
	w.shape(cmp.Or(w.wordOf("topology.kind"), kind), n)
}

// quickHandshakes picks timeouts so short that handshakes can complete, fail and be retried within the run.
func (w *swarm) quickHandshakes() {
	h, d := &w.s.Handshake, w.drawsFor("handshake")
	if h.Auto = "all"; d.chance(20) {
		h.Auto = "neighbours"
	}
	h.Retry, h.Backoff, h.RetryAfter = d.duration(30*time.Millisecond, 400*time.Millisecond), d.duration(50*time.Millisecond, time.Second), d.duration(10*time.Millisecond, time.Second)
	h.Tries, h.Rounds, h.Jitter = int64(d.between(1, 5)), int64(d.between(1, 4)), d.share(0, 30)
	if d.chance(20) {
		w.s.Trust.Window = d.duration(5*time.Millisecond, pick(d, 60*time.Millisecond, time.Second))
	}
}

// failures generates faults in the first two thirds of the run, which leaves the protocols time to
// recover. Each starts either right after the previous one starts, or at a random time.
func (w *swarm) failures() {
	w.factor("fault.kind=crash", w.restarts)
	for _, kind := range words("fault.kind") {
		if kind == "crash" || !w.has("fault.kind="+kind) {
			continue
		}
		d := w.drawsFor("fault/" + kind)
		for i := range pick(d, 1, 1, 2) {
			at := d.duration(0, w.s.Duration*2/5)
			if n := len(w.s.Faults); n > 0 && d.chance(40) {
				at = min(w.s.Faults[n-1].At+d.duration(0, 100*time.Millisecond), w.s.Duration*2/5)
			}
			if k := w.fault(d, kind); k != nil {
				w.s.Faults = append(w.s.Faults, schema.Fault{Name: fmt.Sprintf("%s%d", kind, i+1), Kind: k, At: at, Until: at + d.duration(time.Millisecond, w.s.Duration/4)})
			}
		}
	}
	slices.SortStableFunc(w.s.Faults, func(a, b schema.Fault) int { return cmp.Compare(a.At, b.At) })
}

// restarts crashes one end up to four times, each time with another loss than before, or each time
// with a new identity. In between or meanwhile, the other end or any nodes may crash too.
func (w *swarm) restarts(d *draws) {
	victim, peer := w.ends()
	if d.chance(50) {
		victim, peer = peer, victim
	}
	crash := func(nodes schema.NodeList, lose string, from, slot time.Duration) {
		at := from + d.duration(0, slot/2)
		w.s.Faults = append(w.s.Faults, schema.Fault{
			Name: fmt.Sprintf("crash%d", len(w.s.Faults)+1), Kind: schema.NodeCrash{Nodes: nodes, Lose: lose},
			At: at, Until: at + d.duration(time.Millisecond, pick(d, slot/10, slot/2)),
		})
	}
	times := pick(d, 1, 2, 2, 3, 3, 4)
	losses := make([]string, times)
	for i, lose := 0, w.wordOf("fault.crash.lose"); i < times; i++ {
		losses[i], lose = lose, anotherLoss(d, lose)
	}
	if losses[0] == "identity" && d.chance(35) {
		losses = slices.Repeat(losses[:1], d.between(3, 4))
	} else if losses[0] == "identity" { // peers reject the new key, which would hide the later restarts
		slices.Reverse(losses)
	}
	start := d.duration(0, w.s.Duration/4)
	slot := (w.s.Duration*2/3 - start) / time.Duration(len(losses))
	for i, lose := range losses {
		from := start + time.Duration(i)*slot
		crash(schema.NodeList{victim}, lose, from, slot)
		if d.chance(30) {
			crash(pick(d, schema.NodeList{peer}, schema.NodeList{peer}, w.faultNodes(d)), anotherLoss(d, ""), from, slot)
		}
	}
}

// anotherLoss picks what a crash loses, other than last. A lost identity is the least likely, since
// it ends most exchanges for good.
func anotherLoss(d *draws, last string) string {
	for {
		if lose := d.word(words("fault.crash.lose")); lose != last && (lose != "identity" || d.chance(15)) {
			return lose
		}
	}
}

// repeatTraffic repeats a part of each traffic entry that is over by calm, when faults end, so
// that every protocol has to work again afterwards.
func repeatTraffic(s *schema.Scenario, d *draws, calm time.Duration) {
	if calm >= s.Duration {
		return
	}
	for _, t := range s.Traffic {
		t.Name += "_again"
		repeated := slices.ContainsFunc(s.Traffic, func(other schema.Traffic) bool { return other.Name == t.Name })
		if !repeated && t.Start+time.Duration(t.Count)*t.Interval < calm {
			t.Start, t.Count = calm+d.duration(0, (s.Duration-calm)/2), (t.Count+2)/3
			s.Traffic = append(s.Traffic, t)
		}
	}
}

// fewMessages generates a little traffic of each kind, and a stream if something can congest or
// an adversary acts on a fraction of the messages.
func (w *swarm) fewMessages() {
	entries := w.optionalTraffic()
	if w.on("messages", 50) || len(entries) == 0 {
		entries = append(entries, schema.Traffic{Name: "messages", Kind: schema.Messages{}})
	}
	for _, t := range entries {
		d := w.drawsFor("traffic/" + t.Name)
		t.Arrivals, t.Count, t.Size = d.word(words("traffic.arrivals")), int64(d.between(1, 12)), schema.Bytes(int64(d.between(0, 1500)))
		t.Interval = w.s.Duration / time.Duration(t.Count+1)
		if d.chance(40) {
			t.Interval = d.duration(time.Millisecond, 20*time.Millisecond) // a burst
			t.Start = d.duration(0, w.s.Duration/2)
		}
		if t.To.How == schema.ToAll {
			t.Size = schema.Bytes(int64(d.between(0, 100)))
		}
		w.s.Traffic = append(w.s.Traffic, t)
	}
	congests := slices.ContainsFunc([]string{"session.enabled", "link.bandwidth", "node_defaults.uplink", "routing.rate_limit", "store.size"}, w.has)
	if samples := slices.Contains([]string{"grayhole", "tamper"}, w.wordOf("adversary.behaviour")); (congests || samples) && w.on("stream", 65) {
		w.stream()
	}
}

// manyOrders generates operator actions and consent requests.
func (w *swarm) manyOrders() {
	for i := range w.drawsFor("many").below(16) {
		d := w.drawsFor(fmt.Sprintf("many/%d", i))
		nodes := w.mesh.Nodes
		of := d.choose(len(nodes), 2)
		node, peer := nodes[of[0]].ID, nodes[of[1]].ID
		if d.chance(50) {
			node, peer = peer, node
		}
		subject := nodes[d.below(len(nodes))].ID
		at := d.duration(0, w.s.Duration)
		var kind schema.ActionKind
		switch how := d.below(10); {
		case how < 5 || subject == node || subject == peer && how == 5:
			kind = w.peerAction(d, peer, peer)
			if _, aboutThird := kind.(schema.Introduce); aboutThird {
				kind = schema.Override{Peer: peer}
			} else if _, aboutThird := kind.(schema.Warn); aboutThird {
				kind = schema.Submit{Peer: peer, Type: "HCP_HELLO"}
			}
		case how < 7:
			kind = schema.SetPresence{Presence: d.word(words("action.set_presence.presence")), LRI: int64(d.between(0, 100))}
		default:
			kind = schema.Override{Peer: peer}
			if subject != peer {
				kind = pick[schema.ActionKind](d, schema.Introduce{Peer: peer, Subject: subject}, schema.Warn{Peer: peer, Subject: subject}, kind)
			}
		}
		w.s.Actions = append(w.s.Actions, schema.Action{At: at, Node: node, Kind: kind})
	}
}
