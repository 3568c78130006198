package explain

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"meshsim/clock"
	"meshsim/internal/text/human"
	"meshsim/scenarios/program"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/verdict/failure"
)

// LogLine is a line that a node wrote through host.Host.Logger, or that its program printed or failed with.
type LogLine struct {
	T       clock.Time `json:"t"` // of the simulation, not of the node's clock
	Seq     uint64     `json:"seq"`
	Node    string     `json:"node"`
	Level   string     `json:"level"`
	Message string     `json:"message"`
	Attrs   string     `json:"attrs,omitempty"` // key=value pairs, as slog.TextHandler writes them
}

// Text returns the message and its attributes.
func (l LogLine) Text() string { return trace.LogLine{Message: l.Message, Attrs: l.Attrs}.Text() }

// Logs returns the log lines of a node, or of all nodes if node is "". A trace is read and not
// rerun, so it needs no custom code.
func Logs(p *RecordedRun, node string) ([]LogLine, error) {
	if node != "" {
		n, err := p.node(node)
		if err != nil {
			return nil, err
		}
		node = p.Names[n]
	}
	collect := &logCollector{names: p.Names, lines: []LogLine{}, printed: map[string][]string{}}
	defer func(before func(node, line string)) { p.options.OnStderr = before }(p.options.OnStderr)
	p.options.OnStderr = collect.print
	var err error
	if p.open != nil {
		err = p.read(collect)
	} else if _, err = p.Play(collect); customPanic(err) != nil {
		err = nil
		p.addNote("the run ended in a panic; `explain` shows it")
	}
	if h := p.header; h.From != 0 || h.To != 0 || len(h.Nodes) > 0 {
		p.addNote("the trace is filtered by time or node, so lines may be missing")
	}
	playsFailureFile := p.open == nil && collect.hasPrograms && !p.Scenario.Origin().MayExec()
	if playsFailureFile {
		p.addNote("a failure file doesn't record what programs print; pass --allow-exec to run them and see that")
	} else if p.open != nil && collect.hasPrograms {
		p.addNote("a trace doesn't record what programs print; pass the scenario to see that")
	}
	lines := slices.DeleteFunc(collect.finish(), func(l LogLine) bool { return node != "" && l.Node != node })
	if len(lines) == 0 && !playsFailureFile {
		p.addNote("no log lines; a host program writes them with Host.Logger, and other programs to stderr")
	}
	return lines, err
}

// logCollector is a sink that collects log lines. What a program prints gets the time of its next response.
type logCollector struct {
	names       []string
	lines       []LogLine
	now         clock.Time // of the latest event
	seq         uint64
	hasPrograms bool

	mu      sync.Mutex
	printed map[string][]string // by node, since its last response
}

// Emit implements trace.Sink.
func (c *logCollector) Emit(e *trace.Event) {
	c.now, c.seq = e.T, e.Seq
	switch {
	case e.Node < 0:
	case trace.IsLogLine(e):
		c.add(c.names[e.Node], trace.LogLineOf(e))
	case e.Kind == trace.ProgramAnswer:
		c.hasPrograms = true
		c.flush(c.names[e.Node])
		for line := range strings.Lines(program.Readable(e.Why)) {
			c.add(c.names[e.Node], trace.LogLine{Level: "ERROR", Message: strings.TrimSuffix(line, "\n")})
		}
	}
}

func (c *logCollector) add(node string, l trace.LogLine) {
	c.lines = append(c.lines, LogLine{c.now, c.seq, node, l.Level, l.Message, l.Attrs})
}

func (c *logCollector) print(node, line string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.printed[node] = append(c.printed[node], line)
}

func (c *logCollector) flush(node string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, line := range c.printed[node] {
		c.add(node, trace.LogLine{Level: "PRINT", Message: line})
	}
	delete(c.printed, node)
}

// finish returns all lines, including those that programs printed while they stopped.
func (c *logCollector) finish() []LogLine {
	for _, node := range c.names {
		c.flush(node)
	}
	return c.lines
}

// maxLogLines limits the log lines in an explanation. They have a budget of their own, so that
// a verbose node can't displace other events.
const maxLogLines = 8

// maxLogBytes limits the text of each.
const maxLogBytes = 200

func (s *eventFormatter) logText(e *trace.Event) string {
	line := trace.LogLineOf(e)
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
	inOrder := func(a, b *trace.Event) int { return cmp.Compare(a.Seq, b.Seq) }
	slices.SortFunc(all, inOrder)
	own := lastOf(where(all, func(e *trace.Event) bool { return slices.Contains(nodes, e.Node) }), n/2)
	rest := lastOf(where(all, func(e *trace.Event) bool { return !slices.Contains(own, e) }), n-len(own))
	return slices.SortedFunc(slices.Values(slices.Concat(own, rest)), inOrder)
}

// logsBefore adds the latest log lines up to a time, and prefers the nodes that text names.
func (q *failureExplainer) logsBefore(at clock.Time, text string) error {
	lines, err := q.distinctLogLines(at)
	tail, times := logTail{}, map[uint64]int64{}
	for _, line := range lines {
		tail.add(line.last)
		times[line.last.Seq] = line.times
	}
	var named []sim.NodeID
	for id, name := range q.run.Names {
		if strings.Contains(text, "'"+name+"'") {
			named = append(named, sim.NodeID(id))
		}
	}
	format := q.run.formatter()
	add := func(title string, events []*trace.Event) {
		chain := CausalChain{Title: title}
		for _, e := range events {
			chain.Steps = append(chain.Steps, format.repeatedStep(e, times[e.Seq]))
		}
		if hasSteps(chain) {
			q.Accounts = append(q.Accounts, chain)
		}
	}
	latest := tail.latest(maxLogLines, named...)
	add("the last log lines before the failure", latest)
	add("other log lines that repeat, most frequent first", mostRepeated(lines, latest))
	return err
}

// distinctLine counts the log lines of one node that have the same template.
type distinctLine struct {
	last  *trace.Event
	times int64
}

func templateOf(e *trace.Event) string { return failure.MaskNumbers(trace.LogLineOf(e).Text()) }

// distinctLogLines returns the lines up to a time, in the order of their last occurrence.
func (q *failureExplainer) distinctLogLines(at clock.Time) ([]distinctLine, error) {
	type key struct {
		node     sim.NodeID
		template string
	}
	lines := map[key]distinctLine{}
	_, err := q.run.playUntil(after(at), eventSink(func(e *trace.Event) {
		if trace.IsLogLine(e) && e.T <= at {
			k := key{e.Node, templateOf(e)}
			lines[k] = distinctLine{new(e.Clone()), lines[k].times + 1}
		}
	}))
	return slices.SortedFunc(maps.Values(lines), func(a, b distinctLine) int { return cmp.Compare(a.last.Seq, b.last.Seq) }), err
}

// mostRepeated returns the frequent lines that are unlike those shown. It lists each template once, so that a line
// which all nodes log can't hide the complaint of one.
func mostRepeated(lines []distinctLine, shown []*trace.Event) (events []*trace.Event) {
	listed := map[string]bool{}
	for _, e := range shown {
		listed[templateOf(e)] = true
	}
	frequent := where(lines, func(l distinctLine) bool { return l.times > rareRepeats })
	slices.SortStableFunc(frequent, func(a, b distinctLine) int { return cmp.Compare(b.times, a.times) })
	for _, line := range frequent {
		if template := templateOf(line.last); !listed[template] && len(events) < maxLogLines {
			listed[template] = true
			events = append(events, line.last)
		}
	}
	return events
}

// repeatedStep describes the last of some similar events.
func (s *eventFormatter) repeatedStep(e *trace.Event, times int64) Step {
	step := s.step(e)
	if times > 1 {
		step.Text = fmt.Sprintf("%s times, last: %s", human.Count(times), step.Text)
	}
	return step
}
