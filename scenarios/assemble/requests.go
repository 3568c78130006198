package assemble

import (
	"slices"

	"meshsim/internal/protocol/msgtype"
	"meshsim/mesh"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/trace"
)

// ReplySuffix is appended to the type of a request to form the type of its answer.
const ReplySuffix = msgtype.ReplySuffix

// readRequests creates the application that answers requests, if the scenario has any.
func (b *Builder) readRequests() {
	type request struct {
		typ  string
		flow trace.Flow
	}
	answers := map[request]mesh.Answer{}
	for i, t := range b.Scenario.Traffic {
		kind, ok := t.Kind.(schema.Requests)
		if !ok || msgtype.Reserved(kind.Type) { // a protocol answers its own requests
			continue
		}
		answer := mesh.Answer{Type: kind.Type + ReplySuffix, Size: kind.ReplySize}
		for _, flow := range b.flowsOf(i) {
			answers[request{kind.Type, flow}] = answer
		}
		b.requests = append(b.requests, kind.Type)
	}
	slices.Sort(b.requests)
	b.requests = slices.Compact(b.requests)
	b.agent = func(m *mesh.Envelope) (mesh.Answer, bool) {
		answer, ok := answers[request{m.Type, m.Flow}]
		return answer, ok
	}
}

// flowsOf returns the flows of an entry [[traffic]]: one, or one per row of its file.
func (b *Builder) flowsOf(i int) []trace.Flow {
	t := &b.Scenario.Traffic[i]
	if t.File == "" || !t.Counts() { // no message has the rows of an entry that doesn't count
		return []trace.Flow{{Name: t.Name}}
	}
	rows, _ := topology.Flows(b.Scenario, b.Mesh, i) // validated
	flows := make([]trace.Flow, len(rows))
	file := b.fileNumber(i)
	for row := range rows {
		flows[row] = trace.RowFlow(row)
		flows[row].File = file
	}
	return flows
}
