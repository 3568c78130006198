package hostrun

import (
	"encoding/json"
	"regexp"
	"strings"

	"meshsim/internal/text/human"
	"meshsim/mesh"
	"meshsim/scenarios/hosting/wire"
	"meshsim/sim"
	"meshsim/trace"
)

// MaxLogBytes limits a log line's message, and also its attributes.
const MaxLogBytes = 4096

// heapAddress matches a pointer as package fmt prints it. Log lines are part of the digest, and
// addresses differ between runs.
var heapAddress = regexp.MustCompile(`\b0x[0-9a-f]{9,12}\b`)

// StableText makes a program's text fit for the log: it masks pointers, and cuts the text at MaxLogBytes.
func StableText(s string) string {
	if strings.Contains(s, "0x") { // far cheaper than the pattern
		s = heapAddress.ReplaceAllLiteralString(s, "0x…")
	}
	return human.ClipBytes(s, MaxLogBytes)
}

// Recorded returns the events and reports that write produces. It panics if they have an invalid value.
func Recorded(write func(*mesh.Outbox)) (actions []wire.Action) {
	var out mesh.Outbox
	write(&out)
	for _, fact := range out.Facts {
		actions = append(actions, wire.Action{Kind: wire.Event, Name: fact.What, Text: fact.Detail})
	}
	for _, r := range out.Reports {
		actions = append(actions, wire.Action{Kind: wire.Report, Name: r.Name, Value: r.Value})
	}
	return actions
}

func emitEvent(c *mesh.Context, eventType, detail string) {
	c.Tell(trace.Event{Kind: trace.ProgramEvent, Peer: sim.NoNode, Payload: trace.Payload{What: eventType, Detail: detail}})
}

func emitLog(c *mesh.Context, level, message string) {
	text, _ := json.Marshal(trace.LogLine{Level: level, Message: message}) // it has only strings
	emitEvent(c, trace.LogEventType, string(text))
}

// emitFailure ends the run. The log line puts the failure into the digest, so that a replay notices when it is gone.
func emitFailure(c *mesh.Context, a wire.Action) {
	if a.Tag != wire.Unlogged {
		summary, _, _ := strings.Cut(a.Text, "\n")
		emitLog(c, "ERROR", StableText(summary))
	}
	c.Outbox().Halt(a.Text)
}
