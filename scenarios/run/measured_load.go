package run

import (
	"fmt"
	"time"

	"meshsim/internal/effective"
	"meshsim/internal/validate"
	"meshsim/trace"
)

// busyWarnings warns about a congested channel. The estimate before the run misses retries and movement.
func (r *execution) busyWarnings(m *trace.Summary) []string {
	if m.Radio == nil || m.Radio.Busy.Max <= validate.FullChannel {
		return nil
	}
	warning := fmt.Sprintf("the radio channel was busy %s of the time at the busiest node, which delays or loses frames; %s",
		percent(m.Radio.Busy.Max), r.loadAdvice(m))
	return validate.UnlessOverloadIntended(r.withPassedExpectations(), warning)
}

// fullLinkWarnings warns if control messages have congested a wire. The load of traffic is estimated before the run.
func (r *execution) fullLinkWarnings(m *trace.Summary) []string {
	if !controlDominates(m) {
		return nil
	}
	worst, busy := "", int64(r.Scenario.Duration/2)
	for i := range r.Mesh.Links {
		link := &r.Mesh.Links[i]
		if link.Radio {
			continue
		}
		name := r.Mesh.Nodes[link.From].ID + "->" + r.Mesh.Nodes[link.To].ID
		l := m.Links.By[name]
		delays := l.WaitNS > 10*l.BusyNS && l.WaitNS/max(1, l.Transmissions) > int64(time.Second)
		overflows := m.Drops[trace.QueueFull.String()] > 0 && 4*(l.Copies-l.Transmissions) > l.Copies
		if (delays || overflows) && l.BusyNS > busy {
			worst, busy = name, l.BusyNS
		}
	}
	if worst == "" {
		return nil
	}
	warning := fmt.Sprintf("link %s was full, which delayed or dropped its packets; %s", worst, r.loadAdvice(m))
	return validate.UnlessIntended(r.withPassedExpectations(), warning, "control.bytes", "drops.queue_full")
}

func controlDominates(m *trace.Summary) bool { return 2*m.Control.Bytes > m.Links.Bytes }

func (r *execution) loadAdvice(m *trace.Summary) string {
	switch {
	case validate.TrustDominates(m) && !effective.Paces(r.Scenario):
		return "trust and claims are most of the load, so set trust.pacing = true"
	case validate.TrustDominates(m):
		return "trust and claims are most of the load, which peaks while nodes shake hands"
	case 2*m.ControlBytes["rtt"] > m.Links.Bytes:
		return "sessions are most of the load, with their heartbeats, acknowledgements and any facts or claims; " +
			"send less often or between fewer pairs, or set session.enabled = false"
	case controlDominates(m):
		return "control messages are most of the load; see the metric control_bytes"
	}
	return "send less, or use a faster radio"
}
