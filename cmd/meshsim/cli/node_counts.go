package cli

import (
	"fmt"
	"slices"

	"meshsim/internal/text/human"
	"meshsim/trace"
	"meshsim/trace/observe"
)

// nodeCounts is a sink that counts what each node does with the messages of applications.
type nodeCounts struct {
	names []string
	of    []nodeCount
	drops observe.DropFilter
}

type nodeCount struct{ sent, received, forwarded, dropped int64 }

func newNodeCounts(names []string) *nodeCounts {
	return &nodeCounts{names: names, of: make([]nodeCount, len(names))}
}

// ReadsAnnotations implements trace.AnnotatedSink.
func (c *nodeCounts) ReadsAnnotations() {}

// Emit implements trace.Sink.
func (c *nodeCounts) Emit(e *trace.Event) {
	if e.Flow.Name == "" {
		return
	}
	switch n := &c.of[e.Node]; {
	case e.Kind == trace.EnvelopeForwarded:
		n.forwarded++
	case c.drops.Counts(e), e.Kind == trace.SessionDrop:
		n.dropped++
	case e.Segment(): // its message counts where it enters and leaves the session
	case e.Kind == trace.EnvelopeSent, e.Kind == trace.SessionOffer:
		n.sent++
	case e.Kind == trace.EnvelopeDelivered, e.Kind == trace.SessionDeliver:
		n.received++
	}
}

// nodeCounts prints a table of the nodes that handled any message.
func (p *printer) nodeCounts(c *nodeCounts) {
	if c == nil || p.Err != nil || !slices.ContainsFunc(c.of, func(n nodeCount) bool { return n.sent > 0 }) {
		return
	}
	w := p.Columns(0)
	fmt.Fprint(w, "\n  node\tsent\treceived\tforwarded\tpackets dropped\n")
	for i, n := range c.of {
		if n != (nodeCount{}) {
			fmt.Fprintf(w, "  %s\t%s\t%s\t%s\t%s\n", p.name(c.names[i]), human.Count(n.sent), human.Count(n.received), human.Count(n.forwarded), human.Count(n.dropped))
		}
	}
	p.Err = w.Flush()
}
