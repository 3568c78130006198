package campaign

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"meshsim/scenarios"
	"meshsim/scenarios/edit"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace"
)

// maxListed limits the messages, since a longer list would take too many attempts to shrink.
const maxListed = 300

// listMessages gives each message its own traffic entry, so that it can be removed alone. An entry's name decides
// the loss and delay of its message, so if the failure disappears, it tries other names on fewer messages at a time.
func (h *shrinking) listMessages() {
	if h.exhausted() || !slices.ContainsFunc(h.Scenario.Traffic, isListable) {
		return
	}
	mesh, err := topology.New(h.Scenario)
	if err != nil {
		return
	}
	list := &messageList{mesh: mesh, traffic: h.Scenario.Traffic}
	o := scenarios.Options{Sinks: []trace.Sink{list}, OutcomeOnly: true, NoDigest: true, Stop: h.Stop, OnNote: func(_, _ string) {}}
	if _, err := run.Run(h.Scenario, o); err != nil || len(list.entries) > min(maxListed, h.attemptsLeft()) {
		return
	}
	unlisted, batch := list.entries, len(list.entries)
	for range h.retries(shortSearch) {
		first := max(len(unlisted)-batch, 0)
		if !h.tryListing(unlisted[first:], first == 0) {
			batch = max(batch*3/4, 1)
		} else if unlisted, batch = unlisted[:first], 2*batch; first == 0 {
			return
		}
	}
}

// tryListing replaces the last messages of the listable traffic, or all of it, by entries with new names.
func (h *shrinking) tryListing(entries []schema.Traffic, isAll bool) bool {
	return h.try("messages listed explicitly", func(s *schema.Scenario) {
		s.Traffic = slices.DeleteFunc(s.Traffic, func(t schema.Traffic) bool {
			return isListable(t) && (isAll || t.Start >= entries[0].Start)
		})
		for i, t := range s.Traffic {
			if isListable(t) {
				s.Traffic[i].Stop = min(cmp.Or(t.Stop, s.Duration), entries[0].Start)
			}
		}
		for _, t := range entries {
			h.namesTried++
			t.Name = fmt.Sprintf("m%d", h.namesTried)
			s.Traffic = append(s.Traffic, t)
		}
		slices.SortStableFunc(s.Traffic, func(a, b schema.Traffic) int { return cmp.Compare(a.Start, b.Start) })
	})
}

// isListable reports whether an entry sends plain messages, and is not a single one already.
func isListable(t schema.Traffic) bool {
	_, isPlain := t.Kind.(schema.Messages)
	isSingle := t.Count == 1 && len(t.From.IDs) == 1
	return isPlain && t.File == "" && !isSingle
}

// messageList is a sink that makes an entry for each message of listable traffic. It stops beyond maxListed.
type messageList struct {
	mesh    *scenarios.Mesh
	traffic []schema.Traffic
	entries []schema.Traffic
}

func (l *messageList) Emit(e *trace.Event) {
	if e.Kind != trace.EnvelopeSent || e.Control || len(l.entries) > maxListed {
		return
	}
	i := slices.IndexFunc(l.traffic, func(t schema.Traffic) bool { return t.Name == e.Flow.Name })
	if i < 0 || !isListable(l.traffic[i]) {
		return
	}
	t := l.traffic[i]
	t.From = schema.NodeSet{IDs: []string{l.mesh.NameOf(e.Node)}}
	if e.Destination != sim.Everyone {
		t.To = schema.Target{How: schema.ToNodes, IDs: []string{l.mesh.NameOf(e.Destination)}}
	}
	t.Arrivals, t.Phase, t.Rate, t.Interval = "periodic", "", 0, time.Second
	t.Start, t.Stop, t.Count = time.Duration(e.T), 0, 1
	l.entries = append(l.entries, t)
}

// addsMessages reports whether a reduction would turn a listed message back into a flow or a random message.
func addsMessages(r edit.Reduction) bool {
	entry, key, _ := strings.Cut(r.Omits, ".")
	return strings.HasPrefix(entry, "traffic[") && slices.Contains([]string{"from", "to", "arrivals", "count"}, key)
}
