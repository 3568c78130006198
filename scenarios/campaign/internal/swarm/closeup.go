package swarm

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// CloseUps is the number of small scenarios that a campaign generates for each seed, in addition to
// the large one.
const CloseUps = 3

// storeCloseUps is the percentage of small scenarios in which nodes store messages.
const storeCloseUps = 12

// CloseUp generates a small scenario: a few nodes exchange many messages over a few seconds, with
// short timeouts, while some of them crash, lose their state and restart. It runs much faster than
// a scenario from Draw, and reaches deeper protocol states. i selects one of the seed's small
// scenarios.
func CloseUp(of sim.Seed, i int) *scenarios.Scenario { return DraftCloseUp(of, i).ReadBack() }

func DraftCloseUp(of sim.Seed, i int) Draft {
	seed := sim.Seed(of.Stream("swarm/close-up").Draw(sim.Key{N: uint64(i)}, 0) % uint64(sim.MaxSeed))
	w := newSwarm("close-up", seed, of)
	d := w.drawsFor("close-up")
	w.s.Duration = d.duration(2*time.Second, 8*time.Second)
	w.fewNodes(d)
	w.radios(w.channel(closeUpRadios, true))
	w.mesh = must(w.s.Mesh())
	w.shortRoutes()
	w.relays()
	w.store()
	w.quickHandshakes()
	w.failures()
	w.fewMessages()
	if w.on("memory", 40) {
		w.s.Memory = &schema.Memory{Sync: w.drawsFor("memory").duration(100*time.Millisecond, time.Second), ChunkSize: int64(w.drawsFor("chunk").between(1, 4)), Limit: int64(pick(w.drawsFor("limit"), 3, 8, 65536))}
	}
	if w.on("knowledge", 70) {
		w.facts()
		w.statements(w.drawsFor("facts"), schema.Facts{Domain: w.domain(w.drawsFor("facts/domain"))})
		if w.on("claims", 60) {
			w.statements(w.drawsFor("claims"), schema.Claims{Source: w.sourceToCite(w.drawsFor("claims/source"))})
		}
		w.trustRules()
		w.defences()
		w.anchors()
		w.deceivers()
	}
	if len(w.s.Adversaries) == 0 && w.on("adversary", 20) {
		w.adversary(w.drawsFor("adversary"), true)
	}
	w.collusion()
	w.whitewashing()
	w.rateLimit()
	if w.on("session", 55) && !w.s.Routing.Stores() {
		w.s.Session.Enabled = true
		w.sessionQueue(&w.s.Session)
		w.sessionTimes(&w.s.Session)
		if r := w.drawsFor("session/recovery"); r.chance(70) {
			s := &w.s.Session
			s.RTOMin, s.RTOMax = r.duration(5*time.Millisecond, 300*time.Millisecond), r.duration(300*time.Millisecond, 3*time.Second)
			s.FastRetransmit, s.Congestion = new(r.chance(50)), r.word(words("session.congestion"))
		}
		if w.on("session/stream", 60) {
			w.stream(w.drawsFor("session/stream"))
		}
	}
	w.manyOrders()
	w.blockActions()
	return Draft{w.s, fmt.Sprintf("close-up-%d-%d.toml", of, i)}
}

// stream generates enough messages from one node to another to fill their session's queue and windows.
func (w *swarm) stream(d *draws) {
	ends := d.choose(len(w.mesh.Nodes), 2)
	from, to := w.mesh.Nodes[ends[0]].ID, w.mesh.Nodes[ends[1]].ID
	t := schema.Traffic{
		Name: "stream", Kind: schema.Messages{}, From: schema.NodeSet{IDs: []string{from}}, To: schema.Target{How: schema.ToNodes, IDs: []string{to}},
		Count: int64(d.between(10, 80)), Size: schema.Bytes(int64(d.between(1, 3000))), Interval: d.duration(100*time.Microsecond, 20*time.Millisecond), Start: d.duration(0, w.s.Duration/2),
	}
	w.s.Traffic = append(w.s.Traffic, t)
	if d.chance(40) {
		at := t.Start + d.duration(0, time.Duration(t.Count)*t.Interval)
		w.s.Actions = append(w.s.Actions,
			schema.Action{At: min(at, w.s.Duration), Node: from, Kind: schema.Disconnect{Peer: to}},
			schema.Action{At: min(at+d.duration(1, w.s.Duration/4), w.s.Duration), Node: from, Kind: schema.Reconnect{Peer: to}})
	}
}

// fewNodes generates two to six nodes, with links that may lose or duplicate packets.
func (w *swarm) fewNodes(d *draws) {
	n := int64(d.between(2, 6))
	w.s.Topology.Kind = pick[schema.TopologyKind](d, schema.Full{Nodes: n}, schema.Full{Nodes: n}, schema.Line{Nodes: n}, schema.Star{Nodes: n}, schema.Ring{Nodes: max(n, 3)})
	if w.on("store", storeCloseUps) && w.on("field", 60) {
		w.s.Topology.Kind = w.field(w.drawsFor("field"), n)
	}
	l := &w.s.Link
	l.Latency = pick(d, schema.Constant(time.Duration(d.between(1, 20))*time.Millisecond), schema.Latency{Kind: schema.UniformLatency{Min: time.Millisecond, Max: time.Duration(d.between(2, 60)) * time.Millisecond}})
	if d.chance(50) {
		l.Loss = d.share(5, 250)
	}
	if d.chance(15) {
		l.Duplicate = d.share(5, 200)
	}
}

// shortRoutes generates routing and discovery settings with short intervals.
func (w *swarm) shortRoutes() {
	r, d := &w.s.Routing, w.drawsFor("routing")
	r.Strategy = pick(d, "shortest_path", "shortest_path", "flood", "link_state", "distance_vector", "adaptive")
	if w.on("store", storeCloseUps) {
		r.Strategy = w.drawsFor("store").word(storeStrategies())
	}
	r.MaxHops = int64(pick(d, 8, 8, d.between(1, 8)))
	r.Hello = d.duration(50*time.Millisecond, 300*time.Millisecond)
	r.Advertise = r.Hello * time.Duration(d.between(1, 5))
	if d.chance(20) {
		w.s.Registry.Start = d.word(words("registry.start"))
	}
	if d.chance(20) {
		w.s.Registry.Announce = d.duration(w.s.Duration/20, w.s.Duration/4)
	}
	if d.chance(10) {
		w.s.Registry.Expire = d.duration(w.s.Duration/20, w.s.Duration)
	}
}

// quickHandshakes picks timeouts so short that handshakes can complete, fail and be retried within the run.
func (w *swarm) quickHandshakes() {
	h, d := &w.s.Handshake, w.drawsFor("handshake")
	if h.Auto = "all"; d.chance(20) {
		h.Auto = "neighbours"
	}
	h.Retry, h.Backoff, h.RetryAfter = d.duration(30*time.Millisecond, 400*time.Millisecond), d.duration(50*time.Millisecond, time.Second), d.duration(10*time.Millisecond, time.Second)
	h.Tries, h.Rounds, h.Jitter = int64(d.between(1, 5)), int64(d.between(1, 4)), d.share(0, 30)
	w.s.Trust.Window = pick(d, 30*time.Second, 30*time.Second, d.duration(5*time.Millisecond, pick(d, 60*time.Millisecond, time.Second)))
	w.s.Trust.OnReplay = d.word(words("trust.on_replay"))
}

// failures generates up to five faults. Each starts either right after the previous one starts, or
// at a random later time.
func (w *swarm) failures() {
	d := w.drawsFor("failures")
	at := d.duration(0, w.s.Duration/2)
	for i := range d.below(6) {
		kind := pick(d, "crash", "crash", "crash", "partition", "isolate", "link_down")
		if d.chance(4) {
			kind = pick(d, "pause", "clock_skew", "hold", "clog")
		}
		f := schema.Fault{Name: fmt.Sprintf("%s%d", kind, i+1), Kind: w.fault(d, kind), At: at, Until: at + d.duration(time.Millisecond, w.s.Duration/4)}
		if f.Kind == nil || at >= w.s.Duration {
			return
		}
		w.s.Faults = append(w.s.Faults, f)
		at += pick(d, d.duration(0, 100*time.Millisecond), d.duration(0, w.s.Duration/3))
	}
	slices.SortStableFunc(w.s.Faults, func(a, b schema.Fault) int { return cmp.Compare(a.At, b.At) })
}

// fewMessages generates a little traffic of each kind.
func (w *swarm) fewMessages() {
	for i, kind := range []schema.TrafficKind{schema.Messages{}, schema.Requests{Type: "ASK"}, schema.Reflections{}, schema.Handshakes{}} {
		d := w.drawsFor(fmt.Sprintf("few/%d", i))
		if !d.chance(45) {
			continue
		}
		t := schema.Traffic{Name: fmt.Sprintf("t%d", i+1), Kind: kind, Arrivals: d.word(words("traffic.arrivals")), Count: int64(d.between(1, 12)), Size: schema.Bytes(int64(d.between(0, 1500)))}
		t.Interval = w.s.Duration / time.Duration(t.Count+1)
		if d.chance(40) {
			t.Interval = d.duration(time.Millisecond, 20*time.Millisecond) // a burst
			t.Start = d.duration(0, w.s.Duration/2)
		}
		if _, thoughts := kind.(schema.Reflections); thoughts {
			t.To = schema.Target{How: schema.ToAll}
			t.Size = schema.Bytes(int64(d.between(0, 100)))
		}
		w.s.Traffic = append(w.s.Traffic, t)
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
		case how == 7 && w.s.Session.Enabled:
			kind = schema.Disconnect{Peer: peer}
		default:
			kind = schema.Override{Peer: peer}
			if subject != peer {
				kind = pick[schema.ActionKind](d, schema.Introduce{Peer: peer, Subject: subject}, schema.Warn{Peer: peer, Subject: subject}, kind)
			}
		}
		w.s.Actions = append(w.s.Actions, schema.Action{At: at, Node: node, Kind: kind})
	}
}
