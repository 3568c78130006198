package rules

import (
	"meshsim/mesh"
	"meshsim/scenarios/build"
	"meshsim/scenarios/campaign/internal/oracle/machine"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// applicationReply is what the trace shows of a reply.
type applicationReply struct {
	Flow string `json:"flow"`
	N    int64  `json:"n"`
	Size int64  `json:"size"`
}

// replies checks that applications answer each request once. See docs/protocols.md, "Other message types".
func replies(r *replay) *finding {
	entries := map[string]schema.Requests{} // by name
	for _, t := range r.Scenario.Traffic {
		if kind, ok := t.Kind.(schema.Requests); ok && !mesh.IsProtocolType(kind.Type) {
			entries[t.Name] = kind
		}
	}
	if len(entries) == 0 {
		return nil
	}
	type application struct {
		machine.State
		answers  int
		answered map[trace.EnvelopeID]int // the number of each request's answer, from 1
	}
	d, owners := newDuties(r, true), build.FlowOwners((*schema.Scenario)(r.Scenario), r.Mesh)
	nodes := machine.NewTable(r.Machine, "application", machine.UntilStateLost, func(a *application, _ struct{}) {
		a.answered = map[trace.EnvelopeID]int{}
	})
	return r.followHonest(record.Kinds(trace.EnvelopeDelivered, trace.SessionDeliver, trace.EnvelopeSent, trace.SessionOffer), func(e *trace.Event) *finding {
		entry, asks := entries[owners[e.Flow].Entry]
		if to, says := record.Says(e); says && asks && e.Type != entry.Type {
			return d.perform("O1", e, reaction{e.Type, to, applicationReply{e.Flow.Name, e.N, e.Size}})
		}
		if from, heard := record.Heard(e); heard && asks && e.Type == entry.Type {
			if a := nodes.At(e.Node, struct{}{}); a.answered[e.ID] == 0 || a.answers-a.answered[e.ID] >= 4096 {
				a.answers++
				a.answered[e.ID] = a.answers
				d.owe(&a.State, "O1", "traffic", e, reaction{e.Type + "_REPLY", from, applicationReply{e.Flow.Name, e.N, entry.ReplySize}})
			}
		}
		return nil
	})
}
