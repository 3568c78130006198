package storemodel

import (
	"fmt"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/internal/fuzz/oracle/record"
	"meshsim/netmodel/earliest"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace"
)

// maxRepeatedSearches bounds the messages whose paths WithSearchCause compares.
const maxRepeatedSearches = 64

// WithSearchCause adds a cause to a finding about contact_graph if the simulator's search finds a wrong
// path for one of the latest messages of the node, when it stored that message or now. f may be nil.
func WithSearchCause(r *record.Run, f *record.Finding) *record.Finding {
	if f == nil || f.Rule != "B13" || f.Event == nil || f.Event.Node < 0 {
		return f
	}
	links := &setting{Run: r}
	meanLatency := func(l *topology.MeshLink) time.Duration { return links.direction(l.From, l.To).latency }
	f.Cause = record.Diagnose(r, func() string {
		return searchCause(r, f.Event, r.Mesh.TwoWayPlan(meanLatency, r.Mesh.Ranking((*schema.Scenario)(r.Scenario))))
	})
	return f
}

func searchCause(r *record.Run, until *trace.Event, plan *earliest.Plan) string {
	n := &node{model: &model{setting: &setting{Run: r, strategy: "contact_graph"}}, store: &store{}, id: until.Node}
	for i, left := len(r.Events)-1, maxRepeatedSearches; i >= 0 && left > 0; i-- {
		if e := &r.Events[i]; e.Node == n.id && e.T <= until.T && r.AsForwarded(e) != e {
			left--
			for _, n.now = range [...]clock.Time{e.T, until.T} {
				if cause := n.compareSearch(plan, r.AsForwarded(e)); cause != "" {
					return cause
				}
			}
		}
	}
	return ""
}

// compareSearch describes how the simulator's path for a message is wrong, or returns "".
func (n *node) compareSearch(plan *earliest.Plan, e *trace.Event) string {
	it := &item{message: &message{origin: e.Origin, destination: e.Destination, size: e.Size}, path: e.Path}
	got, found := plan.Find(earliest.Query{
		From: n.id, To: e.Destination, At: n.now, MaxHops: int(n.Scenario.Routing.MaxHops) - len(e.Path) + 1,
		Avoid: func(id sim.NodeID) bool { return slices.Contains(e.Path, id) },
		Send: func(l *earliest.Link, _ earliest.Contact, start clock.Time) clock.Time {
			_, sent := n.finish(n.direction(l.From, l.To), start, e.Size)
			return sent
		},
	})
	want, times := n.firstContact(query{item: it})
	var how string
	switch {
	case !found && want == nil:
		return ""
	case !found:
		how = "it never reaches the destination, so it discards a path or its index of the plan lacks a link"
	case got.Arrival < times.arrival:
		how = "it takes a hop that isn't allowed, or computes too early an arrival over one"
	case got.Arrival > times.arrival:
		how = "it discards the earliest path, orders it after a later one, or computes too late an arrival over a hop"
	case got.Next != want.To:
		how = "it breaks a tie by hops or rank wrongly"
	case got.Contact.Start != want.Start || got.Contact.End != want.End:
		how = "it returns the wrong contact with the next hop"
	default:
		return ""
	}
	if found {
		how += fmt.Sprintf(" (it leads to %s in the contact from %v, and arrives at %v)", n.Name(got.Next), got.Contact.Start, got.Arrival)
	}
	return fmt.Sprintf("the earliest-arrival search from %s to %s at %v is wrong: %s; expected: %s", n.name(), n.Name(e.Destination), n.now, how, n.route(it))
}
