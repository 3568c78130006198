package delivery

import (
	"strconv"
	"strings"

	"meshsim/trace"
)

// Name returns the name under which meshsim prints a message, such as "t1/3". Each sender of a traffic
// entry counts from 0, so the name is unique only with the sender; see NameAt.
func Name(flow trace.Flow, n int64) string { return flow.Name + "/" + strconv.FormatInt(n, 10) }

// NameAt returns the name of a message with its sender, such as "t1/3@n2".
func NameAt(flow trace.Flow, n int64, sender string) string { return Name(flow, n) + "@" + sender }

// Submits reports whether an event is the submission of an envelope that a text selects. The text is a
// prefix of the id, a Name or a NameAt. "t1/3 from n2" works too, since explanations print that.
func Submits(e *trace.Event, text string, nodes []string) bool {
	if e.Kind != trace.EnvelopeSent && e.Kind != trace.SessionOffer {
		return false
	}
	if !strings.Contains(text, "/") {
		return strings.HasPrefix(e.ID.String(), strings.ToLower(text))
	}
	sender, named := strings.CutPrefix(text, Name(e.Flow, e.N))
	return named && e.Flow.Name != "" && (sender == "" || sender == "@"+nodes[e.Node] || sender == " from "+nodes[e.Node])
}

// Namer gives messages their shortest names. The zero value is ready for use.
type Namer struct{ senders map[string]string } // by flow: its only sender, or "" if it has several

// Add notes that a node has sent a message of a flow.
func (n *Namer) Add(flow trace.Flow, sender string) {
	switch only, known := n.senders[flow.Name]; {
	case n.senders == nil:
		n.senders = map[string]string{flow.Name: sender}
	case !known:
		n.senders[flow.Name] = sender
	case only != sender && only != "":
		n.senders[flow.Name] = ""
	}
}

// Name includes the sender only if the flow has several.
func (n *Namer) Name(flow trace.Flow, number int64, sender string) string {
	if n.senders[flow.Name] == "" {
		return NameAt(flow, number, sender)
	}
	return Name(flow, number)
}
