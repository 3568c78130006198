package run

import (
	"fmt"

	"meshsim/internal/text/human"
	"meshsim/internal/usercode"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

func init() { usercode.MarkBuiltIn(new(resends)) }

// maxRemembered bounds the messages that resends remembers.
const maxRemembered = 1 << 16

// resends counts the messages that a whole node sends again from their origin. The metrics take each for a new one.
type resends struct {
	isWhole func(sim.NodeID) bool
	sent    map[sentMessage]bool
	count   int64
	first   sentMessage
}

// sentMessage includes the type, because a reply has the flow and the number of its request.
type sentMessage struct {
	origin, destination sim.NodeID
	flow                trace.Flow
	n                   int64
	typ                 string
}

func (r *execution) watchResends(config *world.Config) {
	if r.Options.NewNode != nil {
		r.resends = &resends{isWhole: r.IsReplaced, sent: map[sentMessage]bool{}}
		config.Sinks = append(config.Sinks, r.resends)
	}
}

// Reads implements trace.Selective.
func (s *resends) Reads(k trace.Kind) bool { return k == trace.EnvelopeSent }

// Emit implements trace.Sink.
func (s *resends) Emit(e *trace.Event) {
	if e.Kind != trace.EnvelopeSent || e.Flow.Name == "" || e.Segment() || !s.isWhole(e.Node) {
		return
	}
	m := sentMessage{e.Node, e.Destination, e.Flow, e.N, e.Type}
	if s.sent[m] {
		if s.count++; s.count == 1 {
			s.first = m
		}
		return
	}
	if len(s.sent) == maxRemembered {
		clear(s.sent)
	}
	s.sent[m] = true
}

// describeResends says how many messages the metrics have counted again, or returns "".
func (r *execution) describeResends() string {
	s := r.resends
	if s.count == 0 {
		return ""
	}
	return fmt.Sprintf("the traffic metrics count %s as new, such as number %d of %s from %s; "+
		"carry messages in envelopes of your own, and report each once with Outbox.Offer and Outbox.Hand",
		human.Plural(s.count, "resent message", "resent messages"), s.first.n, s.first.flow.Name, r.Mesh.Nodes[s.first.origin].ID)
}
