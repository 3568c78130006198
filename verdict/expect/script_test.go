package expect

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/internal/protocol/forwarding"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/metricdef"
	"meshsim/trace/observe"
	"meshsim/verdict/outage"
)

var abc = Env{
	Nodes:   []string{"a", "b", "c"},
	Honest:  []string{"a", "b", "c"},
	Faults:  []string{"split", "other"},
	Classes: []string{"web"},
	Flows:   []string{"t1", "bulk-data"},
	Constants: map[string]any{
		"seed":     int64(1)<<53 - 1,
		"duration": 60 * time.Second,
		"routing":  map[string]any{"max_hops": int64(8), "strategy": "flood"},
		"link":     map[string]any{"loss": 0.01, "latency": 20 * time.Millisecond},
		"topology": map[string]any{"nodes": 3},
		"idle":     map[string]any{"share": 0.0, "nodes": []any{}},
		"traffic":  []any{map[string]any{"name": "t1", "size": int64(200)}},
	},
	Nearest: nearest,
}

// nearest corrects the misspellings in these tests.
func nearest(word string, known []string) string {
	meant := map[string]string{
		"envelop": "envelope", "hop": "hops", "delivery_ration": "delivery_ratio", "wob": "web", "maxhops": "max_hops",
		"[1]": "[0]", "los": "loss", "A": "a", "blokced": "blocked", "splat": "split", "spilt": "split",
	}[word]
	if !slices.Contains(known, meant) {
		return ""
	}
	return meant
}

// scripted is a World whose state is set by a test. Everything is up unless it is in down.
type scripted struct {
	World // nil; a test that needs another method has to add it

	down      map[string]bool
	active    map[string]bool
	trust     map[string]trace.Trust // by "a>b"
	claims    map[string]observe.ClaimState
	links     map[string]trace.LinkDetail // by "a>b"
	changed   clock.Time
	sum       trace.Summary
	fills     int
	latencies int // number of fills with latencies
}

func newScripted() *scripted {
	w := &scripted{down: map[string]bool{}, active: map[string]bool{}, trust: map[string]trace.Trust{}, claims: map[string]observe.ClaimState{}}
	w.links = map[string]trace.LinkDetail{"a>b": {Copies: 4, Drops: 1}}
	w.sum.Drops = map[string]int64{}
	w.sum.Traffic.Classes = map[string]trace.ClassSummary{}
	return w
}

func (w *scripted) RouteUp(a, b string) (bool, string) { return !w.down[a+">"+b], "" }
func (w *scripted) SessionUp(a, b string) bool         { return !w.down[a+"~"+b] }
func (w *scripted) NodeUp(a string) bool               { return !w.down[a] }
func (w *scripted) Trust(a, b string) trace.Trust      { return w.trust[a+">"+b] }
func (w *scripted) TrustChanged() clock.Time           { return w.changed }
func (w *scripted) Claim(c, a string) observe.ClaimState {
	return w.claims[c+" at "+a]
}
func (w *scripted) FaultActive(f string) bool {
	return w.active[f]
}

func (w *scripted) TrustConverged() bool { return w.sum.Trust.Converged }

// A script has no topology, no programs and no knowledge of its future. Each of its faults is a cut.

func (*scripted) Paths() [][]bool {
	return slices.Repeat([][]bool{make([]bool, len(abc.Nodes))}, len(abc.Nodes))
}

func (*scripted) AcceptedCuts() func(_, _ sim.NodeID) bool {
	return func(_, _ sim.NodeID) bool { return false }
}

func (*scripted) UsesOnePath() bool                               { return false }
func (*scripted) Severity(string) outage.Severity                 { return outage.TemporaryCut }
func (*scripted) Targets(string) ([]sim.NodeID, [][2]sim.NodeID)  { return nil, nil }
func (*scripted) Reachability() forwarding.Survey                 { return forwarding.Survey{} }
func (*scripted) Convergence() forwarding.Survey                  { return forwarding.Survey{} }
func (*scripted) Killed(string) bool                              { return false }
func (*scripted) StaleReport(_, _ string, _ time.Duration) string { return "" }
func (*scripted) Omissions() []Omission                           { return nil }
func (*scripted) LatestCertainEvent(clock.Time) clock.Time        { return 0 }

// watch connects a set to a world that a test changes without events.
func watch(set *Set, w World) {
	set.Exhaustive = true
	set.Watch(w)
}

func (w *scripted) Link(from, to string) trace.LinkDetail { return w.links[from+">"+to] }

func (w *scripted) Follow(of observe.Part, limits ...time.Duration) TrafficPart {
	return &scriptedPart{of, w}
}

// scriptedPart has the numbers of all messages, sent by a node or not.
type scriptedPart struct {
	of observe.Part
	w  *scripted
}

func (p *scriptedPart) Fill(s *trace.ClassSummary, _ bool) bool {
	*s = p.w.sum.Traffic.ClassSummary
	return true
}

func (p *scriptedPart) InTime(time.Duration) (n, of int64) {
	return p.w.sum.Traffic.Delivered, p.w.sum.Traffic.Expected
}

func (*scriptedPart) NotYetDue(time.Duration) int64          { return 0 }
func (*scriptedPart) Stalled(time.Duration) int64            { return 0 }
func (*scriptedPart) BrieflyOverdue() (int64, time.Duration) { return 0, 0 }
func (*scriptedPart) Measured() (some, all bool)             { return true, true }
func (*scriptedPart) Includes(trace.Flow) bool               { return true }
func (*scriptedPart) Version() uint64                        { return 0 }
func (*scriptedPart) Changes() metricdef.WindowChanges       { return nil }

func (w *scripted) FillSummary(s *trace.Summary, latency bool) {
	*s = w.sum
	s.Drops = maps.Clone(w.sum.Drops)
	w.fills++
	if latency {
		w.latencies++
	}
	if !latency {
		s.Traffic.LatencyNS = trace.LatencySummary{}
	}
}

// play runs a script. Each line is an instant: a time, followed by changes that are
// separated by commas:
//
//	down X, up X            X is a node, a route a>b or a session a~b
//	begin F, end F          a fault
//	expected N, delivered N, overdue N, undecided N, created N, loss N, max D, web N M (expected, delivered)
//	probing X>Y             a change of trust
//	settled                 trust has converged
//	accepted C X            a claim at a node
//	TYPE x>y hops N [took D]  an envelope event
func play(t require.TestingT, set *Set, w *scripted, script string) {
	watch(set, w)
	for line := range strings.Lines(script) {
		words := strings.Fields(line)
		if len(words) == 0 {
			continue
		}
		d, err := time.ParseDuration(words[0])
		require.NoError(t, err)
		now := clock.Time(d)
		if len(words) > 1 && words[1] == "over" {
			set.End(now)
			return
		}
		for part := range strings.SplitSeq(strings.Join(words[1:], " "), ",") {
			w.apply(t, set, now, strings.Fields(part))
		}
		set.Instant(now)
	}
}

func (w *scripted) apply(t require.TestingT, set *Set, now clock.Time, words []string) {
	var n int64
	number := func(i int) int64 {
		_, err := fmt.Sscan(words[i], &n)
		require.NoError(t, err)
		return n
	}
	switch words[0] {
	case "nothing":
	case "down", "up":
		w.down[words[1]] = words[0] == "down"
	case "probing":
		w.trust[words[1]] = 1
		w.changed = now
		w.sum.Trust.Transitions++
		w.sum.Trust.Met++
	case "accepted":
		w.claims[words[1]+" at "+words[2]] = observe.ClaimAccepted
		set.Emit(&trace.Event{Kind: trace.ClaimReceived, T: now, Payload: trace.Payload{Claim: words[1]}})
	case "undecided":
		w.sum.Traffic.Undecided = number(1)
		w.sum.Traffic.InFlight = n
	case "overdue":
		w.sum.Traffic.InFlight = number(1)
	case "settled":
		w.sum.Trust.Converged, w.sum.Trust.ConvergedAtNS = true, int64(w.changed)
	case "begin", "end":
		w.active[words[1]] = words[0] == "begin"
		kind := trace.FaultBegin
		if words[0] == "end" {
			kind = trace.FaultEnd
		}
		set.Emit(&trace.Event{Kind: kind, T: now, Node: sim.NoNode, Peer: sim.NoNode, Payload: trace.Payload{Name: words[1]}})
	case "expected":
		w.sum.Traffic.Expected = number(1)
		w.sum.Traffic.Due = number(1)
		w.ratio()
	case "delivered":
		w.sum.Traffic.Delivered = number(1)
		w.sum.Traffic.LatencyNS.Count = n
		w.ratio()
	case "created":
		w.sum.Copies.Created = number(1)
	case "loss":
		w.sum.Drops["loss"] = number(1)
	case "max":
		d, err := time.ParseDuration(words[1])
		require.NoError(t, err)
		w.sum.Traffic.LatencyNS.Max = int64(d)
	case "web":
		c := trace.ClassSummary{Expected: number(1), Delivered: number(2)}
		c.DeliveryRatio = float64(c.Delivered) / float64(max(c.Expected, 1))
		w.sum.Traffic.Classes["web"] = c
	default:
		set.Emit(envelopeEvent(t, now, words))
	}
}

func (w *scripted) ratio() {
	c := &w.sum.Traffic.ClassSummary
	c.DeliveryRatio = float64(c.Delivered) / float64(max(c.Expected, 1))
}

// envelopeEvent parses "PING a>b hops 3 took 20ms"; without took, the envelope is sent,
// not delivered.
func envelopeEvent(t require.TestingT, now clock.Time, words []string) *trace.Event {
	from, to, ok := strings.Cut(words[1], ">")
	require.True(t, ok, "no event: %v", words)
	e := &trace.Event{Kind: trace.EnvelopeSent, T: now, Node: id(from), Peer: id(to)}
	e.Type, e.Origin, e.Destination = words[0], id(from), id(to)
	hops := 0
	_, err := fmt.Sscan(words[3], &hops)
	require.NoError(t, err)
	e.Path = make([]sim.NodeID, hops+1)
	if len(words) > 5 {
		e.Kind = trace.EnvelopeDelivered
		e.Node, e.Peer = e.Peer, e.Node
		e.Latency, err = time.ParseDuration(words[5])
		require.NoError(t, err)
	}
	return e
}

func id(name string) sim.NodeID {
	if name == "*" {
		return sim.Everyone
	}
	return sim.NodeID(slices.Index(abc.Nodes, name))
}

// withoutNotes returns the results without their notes and times, which have their own tests.
func withoutNotes(set *Set) []Result {
	all := set.Results()
	for i := range all {
		all[i].Note = ""
		if all[i].Verdict == Failed {
			all[i].Coverage = nil
		}
		all[i].TookNS, all[i].TookAtLeast = 0, false
	}
	return all
}
