package campaign

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"meshsim/scenarios"
	"meshsim/scenarios/internal/edit"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// maxListed limits the messages, since a longer list would take too many attempts to shrink.
const maxListed = 300

// listMessages gives each message its own traffic entry, so that it can be removed alone. An entry's name decides
// the loss and delay of its message, so it tries several names.
func (h *shrinking) listMessages() {
	if h.exhausted() || !slices.ContainsFunc(h.Scenario.Traffic, isListable) {
		return
	}
	mesh, err := h.Scenario.Mesh()
	if err != nil {
		return
	}
	list := &messageList{mesh: mesh, traffic: h.Scenario.Traffic}
	o := scenarios.Options{Sinks: []trace.Sink{list}, OutcomeOnly: true, NoDigest: true, Stop: h.Stop, OnNote: func(string) {}}
	if _, err := h.Scenario.Run(o); err != nil || len(list.entries) > min(maxListed, h.attemptsLeft()) {
		return
	}
	for naming := range h.retries {
		for i := range list.entries {
			list.entries[i].Name = fmt.Sprintf("m%d", naming+i+1)
		}
		if h.try("messages listed explicitly", func(s *scenarios.Scenario) {
			s.Traffic = append(slices.DeleteFunc(s.Traffic, isListable), list.entries...)
		}) {
			return
		}
	}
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
	t.From = schema.NodeSet{IDs: []string{l.mesh.Nodes[e.Node].ID}}
	if e.Destination != sim.Everyone {
		t.To = schema.Target{How: schema.ToNodes, IDs: []string{l.mesh.Nodes[e.Destination].ID}}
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
