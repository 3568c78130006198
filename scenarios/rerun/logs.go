package rerun

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"meshsim/clock"
	"meshsim/internal/output/human"
	"meshsim/internal/results/logline"
	"meshsim/sim"
	"meshsim/trace"
)

// LogLine is a line that a node wrote through host.Host.Logger.
type LogLine struct {
	T       clock.Time `json:"t"` // of the simulation, not of the node's clock
	Seq     uint64     `json:"seq"`
	Node    string     `json:"node"`
	Level   string     `json:"level"`
	Message string     `json:"message"`
	Attrs   string     `json:"attrs,omitempty"` // key=value pairs, as slog.TextHandler writes them
}

// Text returns the message and its attributes.
func (l LogLine) Text() string { return logline.Line{Message: l.Message, Attrs: l.Attrs}.Text() }

// Logs returns the log lines of a node, or of all nodes if node is "". A trace is read and not
// rerun, so it needs no custom code.
func Logs(p *RecordedRun, node string) ([]LogLine, error) {
	only := sim.NoNode
	if node != "" {
		var err error
		if only, err = p.node(node); err != nil {
			return nil, err
		}
	}
	lines := []LogLine{}
	collect := eventSink(func(e *trace.Event) {
		if logline.Is(e) && e.Node >= 0 && (only == sim.NoNode || e.Node == only) {
			l := logline.Of(e)
			lines = append(lines, LogLine{e.T, e.Seq, p.Names[e.Node], l.Level, l.Message, l.Attrs})
		}
	})
	var err error
	if p.open != nil {
		err = p.read(collect)
	} else if _, err = p.play(collect); customPanic(err) != nil {
		err = nil
		p.addNote("the run ended in a panic; `explain` shows it")
	}
	if h := p.header; h.From != 0 || h.To != 0 || len(h.Nodes) > 0 {
		p.addNote("the trace is filtered by time or node, so lines may be missing")
	}
	if len(lines) == 0 {
		p.addNote("no log lines; a host program writes them with Host.Logger")
	}
	return lines, err
}

// maxLogLines limits the log lines in an explanation. They have a budget of their own, so that
// a verbose node can't displace other events.
const maxLogLines = 8

// maxLogBytes limits the text of each.
const maxLogBytes = 200

func (s *eventFormatter) logText(e *trace.Event) string {
	line := logline.Of(e)
	return fmt.Sprintf("%s logs %s %s", s.name(e.Node), line.Level, human.ClipBytes(line.Text(), maxLogBytes))
}

// logTail keeps the latest log lines of each node.
type logTail map[sim.NodeID][]*trace.Event

func (t logTail) add(e *trace.Event) {
	t[e.Node] = lastOf(append(t[e.Node], new(e.Clone())), maxLogLines)
}

// latest returns up to n lines in order. The given nodes get half of them first.
func (t logTail) latest(n int, nodes ...sim.NodeID) []*trace.Event {
	var all []*trace.Event
	for _, lines := range t {
		all = append(all, lines...)
	}
	bySeq := func(a, b *trace.Event) int { return cmp.Compare(a.Seq, b.Seq) }
	slices.SortFunc(all, bySeq)
	own := lastOf(where(all, func(e *trace.Event) bool { return slices.Contains(nodes, e.Node) }), n/2)
	rest := lastOf(where(all, func(e *trace.Event) bool { return !slices.Contains(own, e) }), n-len(own))
	return slices.SortedFunc(slices.Values(slices.Concat(own, rest)), bySeq)
}

// logsBefore adds the latest log lines up to a time, and prefers the nodes that text names.
func (q *failureExplainer) logsBefore(at clock.Time, text string) error {
	tail := logTail{}
	_, err := q.run.play(eventSink(func(e *trace.Event) {
		if logline.Is(e) && e.T <= at {
			tail.add(e)
		}
	}))
	if len(tail) == 0 {
		return err
	}
	var named []sim.NodeID
	for id, name := range q.run.Names {
		if strings.Contains(text, "'"+name+"'") {
			named = append(named, sim.NodeID(id))
		}
	}
	chain, s := CausalChain{Title: "the last log lines before the failure"}, q.run.formatter()
	for _, e := range tail.latest(maxLogLines, named...) {
		chain.Steps = append(chain.Steps, s.step(e))
	}
	q.Accounts = append(q.Accounts, chain)
	return err
}
