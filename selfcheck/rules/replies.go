package rules

import (
	"strings"

	"meshsim/fuzz/oracle/record"
	"meshsim/mesh"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/selfcheck/machine"
	"meshsim/trace"
)

// applicationReply is what the trace shows of a reply.
type applicationReply struct {
	Flow string `json:"flow"`
	N    int64  `json:"n"`
	Size int64  `json:"size"`
}

// replies checks that applications answer each request once. See docs/spec/protocols.md, "Other message types".
func replies(r *replay) *finding {
	type request struct {
		typ  string
		flow trace.Flow
	}
	sizes := map[request]int64{} // of the replies
	file := int32(-1)            // the position of the latest flow file
	for i, t := range r.Scenario.Traffic {
		if t.File != "" && t.Counts() {
			file++
		}
		if kind, ok := t.Kind.(schema.Requests); ok && (!mesh.IsProtocolType(kind.Type) || kind.Type == "FLOOD_ACK") {
			sizes[request{kind.Type, trace.Flow{Name: t.Name}}] = kind.ReplySize
			if t.File != "" {
				rows, _ := topology.Flows(r.Scenario, r.Mesh, i) // validated
				for row := range rows {
					flow := trace.RowFlow(row)
					flow.File = file
					sizes[request{kind.Type, flow}] = kind.ReplySize
				}
			}
		}
	}
	if len(sizes) == 0 {
		return nil
	}
	type application struct {
		machine.State
		answers  int
		answered map[trace.EnvelopeID]int // the number of each request's answer, from 1
	}
	d := newDuties(r, true)
	nodes := machine.NewTable[struct{}, application](r.Machine, "application", machine.UntilStateLost, nil)
	return r.followHonest(record.Kinds(trace.EnvelopeDelivered, trace.SessionDeliver, trace.EnvelopeSent, trace.SessionOffer), func(e *trace.Event) *finding {
		if e.Flow.Name == "" {
			return nil
		}
		to, says := record.Says(e)
		if typ, isReply := strings.CutSuffix(e.Type, "_REPLY"); says && isReply {
			if _, asked := sizes[request{typ, e.Flow}]; asked {
				return d.perform("O1", e, reaction{e.Type, to, applicationReply{e.Flow.Name, e.N, e.Size}})
			}
		}
		from, heard := record.Heard(e)
		if size, asks := sizes[request{e.Type, e.Flow}]; heard && asks {
			if a := nodes.At(e.Node, struct{}{}); a.answered[e.ID] == 0 || a.answers-a.answered[e.ID] >= 4096 {
				a.answers++
				put(&a.answered, e.ID, a.answers)
				d.owe(&a.State, "O1", "traffic", e, reaction{e.Type + "_REPLY", from, applicationReply{e.Flow.Name, e.N, size}})
			}
		}
		return nil
	})
}
