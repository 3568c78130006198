package export

import (
	"fmt"
	"io"
	"strings"

	"meshsim/clock"
	"meshsim/internal/text/human"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/delivery"
)

var lamportFormat = Format{
	Name: "lamport", Doc: "a space-time diagram as SVG, for short excerpts", Opens: "any browser", Endings: []string{".svg"}, open: newLamport,
}

// mostSteps is how many steps a diagram has: more are no longer read.
const mostSteps = 150

// lamport gathers the first steps of a run. A step is what a node does at once, such as to
// take a message and to pass it on; it has a line of its own, with its words beside it.
// Messages are arrows between steps.
type lamport struct {
	w      io.Writer
	run    *Run
	steps  []step
	arrows []arrow
	stepOf map[uint64]int // by seq of an event
	sentBy map[uint64]int // arrows, by seq of the transmission
	left   int            // events that found no room

	followed map[trace.EnvelopeID]bool // that Cut.Envelope selects
}

type step struct {
	t     clock.Time
	node  sim.NodeID // NoNode: of the whole mesh
	words []string
	drops bool
}

// arrow is a copy on its way.
type arrow struct {
	id       trace.EnvelopeID
	from, to int // steps; to is -1 while it has not arrived
	receiver sim.NodeID
	lost     bool
	control  bool
}

// endsIn reports whether an event that the copy caused is what became of it. A timer that was
// set on its arrival names it as the cause too.
func (a *arrow) endsIn(e *trace.Event) bool {
	return a.to < 0 && !a.lost && (e.Kind.OfEnvelope() || e.Kind == trace.StorePut) && e.ID == a.id
}

func newLamport(w io.Writer, r *Run) (encoder, error) {
	return &lamport{w: w, run: r, stepOf: map[uint64]int{}, sentBy: map[uint64]int{}, followed: map[trace.EnvelopeID]bool{}}, nil
}

// follows reports whether an event belongs to a selected envelope.
func (l *lamport) follows(e *trace.Event) bool {
	text := l.run.Cut.Envelope
	if text != "" && delivery.Submits(e, text, l.run.Header.Names) {
		l.followed[e.ID] = true
	}
	return text == "" || l.followed[e.ID]
}

func (l *lamport) Emit(e *trace.Event) {
	if !l.follows(e) || !l.run.chosen.has(e) || e.Kind == trace.NodeUp && e.Lose == trace.NoLose { // everyone starts
		return
	}
	at := l.join(e)
	if at < 0 && len(l.steps) == mostSteps {
		l.left++
		return
	}
	if at < 0 {
		at = len(l.steps)
		l.steps = append(l.steps, step{t: e.T, node: e.Node})
	}
	l.stepOf[e.Seq] = at
	s := &l.steps[at]
	s.drops = s.drops || e.Kind == trace.EnvelopeDropped
	if e.Kind == trace.EnvelopeTransmitted {
		l.sentBy[e.Seq] = len(l.arrows)
		l.arrows = append(l.arrows, arrow{id: e.ID, from: at, to: -1, receiver: e.Peer, control: e.Flow.Name == ""})
		return
	}
	if i, sent := l.sentBy[e.Cause+1]; sent && e.LeavesLink() { // the transmission directly follows its frame
		l.arrows[i].lost, s.drops = true, true
	}
	if i, sent := l.sentBy[e.Cause]; sent && l.arrows[i].endsIn(e) {
		a := &l.arrows[i]
		if a.lost = l.steps[a.from].node == e.Node; !a.lost {
			a.to = at
		}
	}
	s.words = append(s.words, l.words(e))
}

// join finds the step that an event belongs to: that of what it follows from, at the same
// node and time. It is -1 if there is none.
func (l *lamport) join(e *trace.Event) int {
	at, known := l.stepOf[e.Cause]
	if i, sent := l.sentBy[e.Cause]; sent && l.arrows[i].to >= 0 {
		at, known = l.arrows[i].to, true
	}
	if e.Cause == 0 || !known || l.steps[at].node != e.Node || l.steps[at].t != e.T {
		return -1
	}
	return at
}

// words says shortly what an event is, but not where.
func (l *lamport) words(e *trace.Event) string {
	names := l.run.Header.Names
	peer := nameOf(names, e.Peer)
	if !e.Kind.OfEnvelope() {
		if e.Kind == trace.RadioFrame && e.Ack {
			return "acknowledges to " + peer
		}
		if e.Kind == trace.RadioFrame {
			return fmt.Sprintf("frame to %s for %v", peer, e.Arrive.Sub(e.Start))
		}
		if e.Kind == trace.LinkUp || e.Kind == trace.LinkDown {
			return trace.Words(names, e) + " to " + peer
		}
		return trace.Words(names, e)
	}
	what := e.Type + " " + e.ID.String()[:8]
	if e.Flow.Name != "" {
		what = e.Type + " " + delivery.Name(e.Flow, e.N)
	}
	switch {
	case e.Kind == trace.EnvelopeSent && e.Destination == sim.Everyone:
		return "sends " + what + " to all"
	case e.Kind == trace.EnvelopeSent:
		return "sends " + what + " to " + nameOf(names, e.Destination)
	case e.Kind == trace.EnvelopeForwarded && e.Destination == sim.Everyone: // it was delivered here before
		return "forwards it"
	case e.Kind == trace.EnvelopeForwarded:
		return "forwards " + what
	case e.Kind == trace.EnvelopeDelivered:
		return fmt.Sprintf("receives %s from %s after %v", what, nameOf(names, e.Origin), e.Latency)
	case e.Layer == trace.Wire && !e.ByReceiver():
		return fmt.Sprintf("packet to %s dropped: %s", peer, e.Reason)
	}
	return fmt.Sprintf("drops %s: %s", what, e.Reason)
}

func (l *lamport) notes() (notes []string) {
	if n := len(l.followed); n > 1 {
		notes = append(notes, fmt.Sprintf("%d envelopes match %s; to draw one, add its sender, as in t1/3@n2, or give its id", n, l.run.Cut.Envelope))
	}
	if l.left == 0 {
		return notes
	}
	return append(notes, fmt.Sprintf("the diagram shows the first %d steps and omits %d later events; select others with --from-time, --to-time, --nodes or --kinds", mostSteps, l.left))
}

func (l *lamport) close() error {
	if text := l.run.Cut.Envelope; text != "" && len(l.followed) == 0 {
		return fmt.Errorf("there is no envelope %q in this run", text)
	}
	d := l.layOut()
	d.begin()
	d.lines()
	d.messages()
	d.texts()
	_, err := fmt.Fprintln(l.w, "</svg>")
	return err
}

// caption says what the diagram is of.
func (l *lamport) caption() string {
	text := fmt.Sprintf("%s, seed %d: time runs downwards", l.run.Header.Scenario, l.run.Header.Seed)
	if len(l.arrows) > 0 {
		text += ", arrows are packets"
	}
	if name := l.run.Cut.Envelope; name != "" {
		text = name + " in " + text
	}
	if l.left > 0 {
		text += fmt.Sprintf("; first %d steps, %d later events omitted", mostSteps, l.left)
	}
	return text
}

// line is what a step came to, in one line.
func (l *lamport) line(s *step) string {
	line := strings.Join(s.words, ", ")
	if len(s.words) == 0 {
		line = "sends a packet"
	}
	if s.node >= 0 {
		line = human.Shorten(l.run.Header.Names[s.node], longestID) + ": " + line
	}
	return human.Shorten(line, 120)
}
