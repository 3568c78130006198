package report

import (
	"cmp"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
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
	peers      *trace.Peers
	nodes      int
	changes    []change             // at most maxKept
	up         map[sim.NodeID]bool  // of the nodes that were seen to start or crash
	levels     [blocked + 1]series  // changes of how many pairs stand at each
	introduced map[pair]sim.NodeID  // by whom, the newest introduction
	made       map[sim.NodeID]int64 // introductions that moved trust, by who made them
	opinions   map[pair]*opinion    // that rest on evidence against a node
	order      []*opinion
}

// change is a new level of a pair: who judges, who is judged.
type change struct {
	pair
	t        time.Duration
	from, to trace.Trust
}

// mostChanges bounds the transitions that the slider goes through.
const mostChanges = 60_000

// maxKept bounds the transitions, and the false acceptances, that are kept in memory.
const maxKept = 1 << 20

// opinion is what made a node think less of another.
type opinion struct {
	pair
	since, at time.Duration // of the first and the last downgrade
	to        trace.Trust
	own       string // its own evidence; "" if it only believed others
	voices    []sim.NodeID
	times     int64 // downgrades and blocks
}

func newTrust(a axis, m Mesh) trust {
	t := trust{
		axis: a, peers: trace.NewPeers(trace.MetricsConfig{Nodes: len(m.Names), Anchors: m.Anchors}), nodes: len(m.Names),
		up: map[sim.NodeID]bool{}, introduced: map[pair]sim.NodeID{}, made: map[sim.NodeID]int64{}, opinions: map[pair]*opinion{},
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
		t.changed(change{pair{e.Node, e.Peer}, time.Duration(e.T), e.From, e.To})
		switch evidence := e.Evidence.String(); {
		case evidence == "introduction":
			if by, known := t.introduced[pair{e.Node, e.Peer}]; known {
				t.made[by]++
			}
		case evidence == "conflict" || e.To == blocked:
			t.accused(e)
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
		t.changed(change{pair{e.Node, sim.NodeID(i)}, time.Duration(e.T), was, t.peers.Level(e.Node, sim.NodeID(i))})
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
func (t *trust) accused(e *trace.Event) {
	who := pair{e.Node, e.Peer}
	o := t.opinions[who]
	if o == nil {
		o = &opinion{pair: who, since: time.Duration(e.T)}
		t.opinions[who] = o
		t.order = append(t.order, o)
	}
	o.at, o.to, o.times = time.Duration(e.T), e.To, o.times+1
	for _, v := range e.Voices {
		o.voices = with(o.voices, v)
	}
	if o.own == "" && len(e.Voices) == 0 {
		o.own = cmp.Or(e.By, e.Evidence.String())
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

// judged counts, for each node, who trusts and who blocks it at the end.
func (t *trust) judged() (trustedBy, blockedBy []int64) {
	trustedBy, blockedBy = make([]int64, t.nodes), make([]int64, t.nodes)
	if t.levels[unknown].sum() == 0 && t.levels[trusted].sum() == 0 {
		return trustedBy, blockedBy
	}
	for i := range t.nodes {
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
