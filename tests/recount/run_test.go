//go:build full

package recount

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/trace"
)

// event is a line of a trace, as in docs/reference/events.md.
type event struct {
	T, Seq, Cause int64
	Because       []int64
	Kind          string `json:"event_type"`
	Node, Peer    string
	payload       `json:"payload"`

	rescheduled *event // the last one that gave this transmission new times
}

type payload struct {
	ID, Type, Origin, Destination, Reason, Layer         string
	Name, Lose, From, To, Claim, State, Record, Subject  string
	Misdeed                                              string
	Evidence                                             string `json:"event"`
	What                                                 string `json:"kind"`
	Flow                                                 any
	Path, Voices, Receivers                              []string
	Control, Injected, Holds, Ack                        bool
	N, Size, Hops, Copy, Copies, Reconnects, Try, Senses int64
	Index                                                int64
	SegmentHops                                          int64 `json:"segment_hops"`
	Start                                                int64 `json:"start_ns"`
	End                                                  int64 `json:"end_ns"`
	RSSI                                                 int64 `json:"rssi_mdb"`
	Arrive                                               int64 `json:"arrive_ns"`
}

// pair is a node and its peer, or a link.
type pair [2]string

func (e *event) pair() pair { return pair{e.Node, e.Peer} }

func (e *event) is(kinds ...string) bool { return slices.Contains(kinds, e.Kind) }

// forgets reports whether a node restarts without its state.
func (e *event) forgets() bool {
	return e.Kind == "node_up" && (e.Lose == "state" || e.Lose == "identity")
}

// countedRun is all that the evaluator knows: the trace and the settings.
type countedRun struct {
	*schema.Scenario // with defaults, and with random nodes and links resolved
	mesh             *scenarios.Mesh
	nodes            []string
	adversaries      []assemble.AdversarySchedule
	dishonest        map[string]bool
	events           []*event
	bySeq            map[int64]*event
	misses           map[string][]*event // the delivery_missed events of each message, which are not in events
	firstUnsent      map[string]*event   // likewise, its first message_unsent
	ambiguous        string              // why the metrics can't be recounted from the trace
	waits            []*radioWait        // see radioWaits
	warmup, end      int64
}

// record runs a scenario with a trace, and returns the evaluator's input.
func record(t *testing.T, s *schema.Scenario, o scenarios.Options) *countedRun {
	header, err := run.TraceHeader(s)
	require.NoError(t, err)
	filter, err := run.TraceFilter(s, "all", 0, 0, nil)
	require.NoError(t, err)
	var lines bytes.Buffer
	o.Trace = func(names []string) (*trace.Writer, error) {
		return trace.NewWriter(&lines, names, header, filter)
	}
	_, err = run.Run(s, o)
	require.NoError(t, err)

	r := settings(t, s)
	for line := range bytes.Lines(lines.Bytes()) {
		if bytes.HasPrefix(line, []byte(`{"t":`)) {
			e := new(event)
			require.NoError(t, json.Unmarshal(line, e))
			if e.Kind == "delivery_missed" {
				r.misses[e.ID] = append(r.misses[e.ID], e)
				continue
			}
			if e.Kind == "message_unsent" {
				if r.firstUnsent[e.ID] == nil {
					r.firstUnsent[e.ID] = e
				}
				continue
			}
			r.events, r.bySeq[e.Seq] = append(r.events, e), e
			if e.Kind == "transmission_rescheduled" {
				r.bySeq[e.Cause].rescheduled = e
			}
		}
	}
	r.bySeq[0] = new(event)
	return r
}

func settings(t *testing.T, s *schema.Scenario) *countedRun {
	resolved, err := assemble.Resolved(s)
	require.NoError(t, err)
	mesh, err := topology.New(s)
	require.NoError(t, err)
	r := &countedRun{
		Scenario: resolved.WithDefaults(), mesh: mesh, nodes: mesh.IDs(), adversaries: assemble.Misconducts(s, mesh),
		dishonest: map[string]bool{}, bySeq: map[int64]*event{}, misses: map[string][]*event{}, warmup: int64(s.Measure.Warmup), end: int64(s.Duration),
		firstUnsent: map[string]*event{},
	}
	for _, a := range r.adversaries {
		for _, n := range a.Nodes {
			r.dishonest[r.nodes[n]] = true
		}
	}
	return r
}

func (r *countedRun) honest(nodes ...string) bool {
	return !slices.ContainsFunc(nodes, func(n string) bool { return r.dishonest[n] })
}

// count returns the number of events of a kind since the warm-up that meet all conditions.
func (r *countedRun) count(kind string, conditions ...func(*event) bool) int {
	return countIf(r.events, func(e *event) bool {
		return e.Kind == kind && e.T >= r.warmup && !slices.ContainsFunc(conditions, func(c func(*event) bool) bool { return !c(e) })
	})
}

// countDrops is count for dropped packets and suppressed transmissions. A packet that is dropped
// because its transmissions were suppressed counts only as those.
func (r *countedRun) countDrops(conditions ...func(*event) bool) int {
	explained := map[string]bool{}
	key := func(e *event) string { return fmt.Sprint(e.ID, e.Node, e.Cause) }
	for _, e := range r.events {
		if e.Kind == "envelope_suppressed" {
			explained[key(e)] = true
		}
	}
	unexplained := func(e *event) bool { return e.Reason != "no_route" && e.Reason != "unheard" || !explained[key(e)] }
	return r.count("envelope_dropped", slices.Concat(conditions, []func(*event) bool{unexplained})...) + r.count("envelope_suppressed", conditions...)
}

func countIf[T any](list []T, is func(T) bool) (n int) {
	for _, v := range list {
		if is(v) {
			n++
		}
	}
	return n
}

// state is what node and fault events have said so far.
type state struct {
	*countedRun
	up     map[string]bool
	active []schema.Fault // in the order in which they began; replaced, never modified
}

func (r *countedRun) newState() *state { return &state{countedRun: r, up: map[string]bool{}} }

func (s *state) apply(e *event) {
	named := func(f schema.Fault) bool { return f.Name == e.Name }
	switch e.Kind {
	case "node_up", "node_down":
		s.up[e.Node] = e.Kind == "node_up"
	case "fault_begin":
		s.active = append(slices.Clip(s.active), s.Faults[slices.IndexFunc(s.Faults, named)])
	case "fault_end":
		s.active = slices.DeleteFunc(slices.Clone(s.active), named)
	}
}

func (s *state) heldLinks() (links []pair) {
	for _, f := range s.active {
		if hold, ok := f.Kind.(schema.Hold); ok {
			links = append(links, s.linksOf(hold.Links)...)
		}
	}
	return links
}

func (s *state) paused(node string) bool {
	return slices.ContainsFunc(s.active, func(f schema.Fault) bool {
		pause, ok := f.Kind.(schema.Pause)
		return ok && s.lists(pause.Nodes, node)
	})
}

func (r *countedRun) node(id string) topology.MeshNode {
	return r.mesh.Nodes[slices.Index(r.nodes, id)]
}

func (r *countedRun) linksOf(set schema.LinkSet) (links []pair) {
	for _, l := range must(r.mesh.Resolve(set)) {
		links = append(links, pair{r.nodes[l.From], r.nodes[l.To]})
	}
	return links
}

func (r *countedRun) lists(list schema.NodeList, node string) bool {
	id, _ := r.mesh.Lookup(node)
	return len(list) > 0 && slices.Contains(must(r.mesh.ResolveNodes(list)), id)
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}
