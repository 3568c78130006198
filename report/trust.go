package report

import (
	"cmp"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/observe"
)

// The levels, in the order of trace.Trusts.
const (
	unknown trace.Trust = iota
	probing
	trusted
	blocked
)

// trust is how nodes came to trust and to block each other.
type trust struct {
	axis       axis
	peers      *observe.Peers
	nodes      int
	changes    []change                // at most maxKept
	up         map[sim.NodeID]bool     // of the nodes that were seen to start or crash
	levels     [blocked + 1]series     // changes of how many pairs stand at each
	introduced map[pair]sim.NodeID     // by whom, the newest introduction
	made       map[sim.NodeID]int64    // introductions that moved trust, by who made them
	opinions   map[accusation]*opinion // that rest on evidence against a node
	order      []*opinion
}

// change is a new level of a pair: who judges, who is judged.
type change struct {
	pair
	t        time.Duration
	from, to trace.Trust
	reason   string
}

// mostChanges bounds the transitions that the slider goes through.
const mostChanges = 150_000

// maxKept bounds the transitions, and the false acceptances, that are kept in memory.
const maxKept = 1 << 20

// charge is a reason for which a peer was downgraded or blocked.
type charge struct {
	peer   sim.NodeID
	reason string
	blocks bool
}

// accusation is one node's charge.
type accusation struct {
	node sim.NodeID
	charge
}

// opinion records when, how often and on whose votes a node acted on a charge.
type opinion struct {
	accusation
	first, last time.Duration
	voters      []sim.NodeID
	times       int64
}

func newTrust(a axis, m Mesh) trust {
	t := trust{
		axis: a, peers: observe.NewPeers(observe.MetricsConfig{Nodes: len(m.Names), Anchors: m.Anchors}), nodes: len(m.Names),
		up: map[sim.NodeID]bool{}, introduced: map[pair]sim.NodeID{}, made: map[sim.NodeID]int64{},
		opinions: map[accusation]*opinion{},
	}
	for i := range t.levels {
		t.levels[i] = make(series, a.n)
	}
	for _, anchors := range m.Anchors {
		t.levels[trusted][0] += int32(len(anchors))
	}
	return t
}

func (t *trust) emit(e *trace.Event) {
	switch e.Kind {
	case trace.Introduced:
		t.introduced[pair{e.Node, e.Subject}] = e.Peer
	case trace.NodeDown:
		t.up[e.Node] = false
	case trace.NodeUp:
		t.up[e.Node] = true
		t.forgets(e)
	case trace.TrustUpdated:
		t.peers.Emit(e)
		c := change{pair{e.Node, e.Peer}, time.Duration(e.T), e.From, e.To, cmp.Or(e.By, e.Evidence.String())}
		t.changed(c)
		switch evidence := e.Evidence.String(); {
		case evidence == "introduction" && e.By == "":
			if by, known := t.introduced[pair{e.Node, e.Peer}]; known {
				t.made[by]++
			}
		case evidence == "conflict" || e.By == "warnings" || e.To == blocked:
			t.accused(c, e.Voices)
		}
	}
}

// forgets follows a node that comes up: without its memory it begins anew with everyone.
func (t *trust) forgets(e *trace.Event) {
	if e.Lose < trace.LoseState {
		return
	}
	before := make([]trace.Trust, t.nodes)
	for i := range before {
		before[i] = t.peers.Level(e.Node, sim.NodeID(i))
	}
	t.peers.Emit(e)
	for i, was := range before {
		t.changed(change{pair: pair{e.Node, sim.NodeID(i)}, t: time.Duration(e.T), from: was, to: t.peers.Level(e.Node, sim.NodeID(i))})
	}
}

func (t *trust) changed(c change) {
	if c.from == c.to {
		return
	}
	step := t.axis.at(clock.Time(c.t))
	t.levels[c.from][step]--
	t.levels[c.to][step]++
	if len(t.changes) < maxKept {
		t.changes = append(t.changes, c)
	}
}

// accused notes evidence against a peer, by which a node doubts or blocks it.
func (t *trust) accused(c change, voters []sim.NodeID) {
	key := accusation{c.a, charge{c.b, c.reason, c.to == blocked}}
	o := t.opinions[key]
	if o == nil {
		o = &opinion{accusation: key, first: c.t}
		t.opinions[key] = o
		t.order = append(t.order, o)
	}
	o.last = c.t
	o.times++
	for _, v := range voters {
		o.voters = with(o.voters, v)
	}
}

// with adds an element that is not there yet.
func with[E comparable](all []E, one E) []E {
	if slices.Contains(all, one) {
		return all
	}
	return append(all, one)
}

// levelsAt are the levels at an instant, where they are not unknown.
func (t *trust) levelsAt(at time.Duration, anchors [][]sim.NodeID) map[pair]trace.Trust {
	levels := map[pair]trace.Trust{}
	for node, all := range anchors {
		for _, peer := range all {
			levels[pair{sim.NodeID(node), peer}] = trusted
		}
	}
	for _, c := range t.changes {
		if c.t > at {
			break
		}
		levels[c.pair] = c.to
	}
	return levels
}

// judged counts, for each node, the running honest nodes that trust it and that block it at the end.
func (r *Run) judged() (trustedBy, blockedBy []int64) {
	t := &r.trust
	trustedBy, blockedBy = make([]int64, t.nodes), make([]int64, t.nodes)
	if t.levels[unknown].sum() == 0 && t.levels[trusted].sum() == 0 {
		return trustedBy, blockedBy
	}
	for i, behaviour := range r.behaviours() {
		if behaviour != "" || !r.running(sim.NodeID(i)) {
			continue
		}
		for k := range t.nodes {
			switch t.peers.Level(sim.NodeID(i), sim.NodeID(k)) {
			case trusted:
				trustedBy[k]++
			case blocked:
				blockedBy[k]++
			}
		}
	}
	return trustedBy, blockedBy
}
