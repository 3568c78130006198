package explain

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/analysis"
)

// ExplainEvent explains event seq by its causal history.
func ExplainEvent(p *RecordedRun, seq uint64) (*Explanation, error) {
	e, err := p.eventAt(seq)
	if err != nil {
		return nil, err
	}
	if e == nil {
		return nil, p.noSuchEvent(seq)
	}
	q := &failureExplainer{run: p, Explanation: Explanation{Accounts: []CausalChain{}}}
	q.Question = fmt.Sprintf("why event #%d happened, at %v", seq, e.T)
	q.addAnswer("%s", p.formatter().standalone(e))
	if err := q.causalHistory(e, ""); err != nil {
		return nil, err
	}
	if e.Kind.OfEnvelope() {
		if err := q.packetPath(e); err != nil {
			return nil, err
		}
	}
	return q.done()
}

func (p *RecordedRun) noSuchEvent(seq uint64) error {
	var last uint64
	if err := p.playUntilPanic(eventSink(func(e *trace.Event) { last = max(last, e.Seq) })); err != nil {
		return err
	}
	if seq > 0 && seq < last {
		return fmt.Errorf("event #%d is not in this trace, which is filtered or damaged", seq)
	}
	return fmt.Errorf("there is no event #%d in this run; its events are #1 to #%d", seq, last)
}

// customPanic returns the panic that ended a run with custom Go code, or nil.
func customPanic(err error) *scenarios.Crash {
	if crash, ok := errors.AsType[*scenarios.Crash](err); ok && crash.Code != "" {
		return crash
	}
	return nil
}

// playUntilPanic is Play for questions that the events before a panic in custom code can answer.
func (p *RecordedRun) playUntilPanic(sink trace.Sink) error {
	_, err := p.Play(sink)
	return exceptPanic(err)
}

// exceptPanic returns err, or nil if it is a panic in custom code.
func exceptPanic(err error) error {
	if customPanic(err) != nil {
		return nil
	}
	return err
}

// maxCalls is the number of stack frames in the explanation of a panic.
const maxCalls = 8

// panicked explains a panic in custom Go code, or the failure of a host program.
func (q *failureExplainer) panicked(crash *scenarios.Crash) (*Explanation, error) {
	at := &trace.Event{T: crash.At, Seq: crash.Event + 1, Cause: crash.Trigger, Node: sim.NoNode, Peer: sim.NoNode}
	who := cmp.Or(crash.Node, "the run")
	if crash.Node == "" {
		at.Cause = crash.Event
	} else {
		at.Node = q.run.numberOf(crash.Node)
	}
	did, does := "panicked", "panics"
	if !crash.Panicked() {
		did, does = "failed", "fails"
	}
	q.Question = fmt.Sprintf("why %s %s at %v, after event #%d", who, did, crash.At, crash.Event)
	q.Answer = strings.Split(crash.Cause, "\n")
	calls := crash.OwnCalls()
	for _, call := range calls[:min(maxCalls, len(calls))] {
		q.addAnswer("  in %s", call)
	}
	if len(calls) > maxCalls {
		q.addAnswer("  … `run -v` prints the whole stack")
	}
	if err := q.causalHistory(at, ""); err != nil {
		return nil, err
	}
	if len(q.Accounts) > 0 {
		q.Accounts[0].Steps = append(q.Accounts[0].Steps, Step{T: crash.At, Text: who + " " + does})
	}
	return q.done()
}

// causalHistory adds the events that led to target. If a violation is given, it also adds those that
// led to the other events involved. These are often concurrent with the target: a second leader
// is elected because it has not heard of the first. A target without a Kind is not an event of
// the run, but follows the last one.
func (q *failureExplainer) causalHistory(target *trace.Event, violation string) error {
	order := analysis.NewCausality(len(q.run.Names))
	related := newRelatedEvents(q.run.Names, target, violation)
	err := q.run.playUntilPanic(eventSink(func(e *trace.Event) {
		if e.Seq <= target.Seq {
			order.Emit(e)
			related.Emit(e)
		}
	}))
	if err != nil {
		return err
	}
	if target.Kind == 0 {
		order.Emit(target)
	}
	h := newHistory(q.run.formatter(), order, target, related.events())
	if h.faultKeys, err = q.run.faultKeys(); err != nil {
		return err
	}
	if err := q.run.playUntilPanic(h); err != nil {
		return err
	}
	for _, e := range related.events() {
		q.Related = append(q.Related, fmt.Sprintf("related event #%d, at %v: %s", e.Seq, e.T, h.standalone(e)))
	}
	if order.Filtered {
		q.run.addNote("the trace lacks some events, so the history may be incomplete, and events marked as concurrent may not be")
	}
	if order.Truncated {
		q.run.addNote("causes are traced through the latest 3,000,000 events only, so earlier events marked as concurrent may not be")
	}
	if chain := h.chain(); hasSteps(chain) {
		q.Accounts = append(q.Accounts, chain)
	}
	return nil
}

// faultKeys returns the keys of each fault by its name, with random choices resolved. Events name
// only the kind of a fault, so the result is empty if only a trace is known.
func (p *RecordedRun) faultKeys() (map[string]string, error) {
	if p.Scenario == nil {
		return nil, nil
	}
	s, err := assemble.SelfContained(p.Scenario)
	if err != nil {
		return nil, err
	}
	keys := map[string]string{}
	for _, f := range s.WithDefaults().Faults {
		keys[f.Name] = f.KindKeys()
	}
	return keys, nil
}

func (p *RecordedRun) addNote(note string) {
	if !slices.Contains(p.Notes, note) {
		p.Notes = append(p.Notes, note)
	}
}

// maxRelated limits the related events of a violation, since each adds to the history.
const maxRelated = 2

// relatedEvents is a sink that finds the other events involved in a violation. A check only
// reports one event and a text, so the text decides. These are the events that it cites as #SEQ,
// or else the program events most similar to the target on the other nodes that it names, or else
// on any other node.
type relatedEvents struct {
	target *trace.Event
	cited  []uint64
	named  []sim.NodeID
	words  []string // of the violation and the target

	found   []*trace.Event // the latest cited event of each node
	similar []scoredEvent  // by node
}

type scoredEvent struct {
	event *trace.Event
	score int
}

var eventNumber = regexp.MustCompile(`#(\d+)`)

func newRelatedEvents(names []string, target *trace.Event, violation string) *relatedEvents {
	r := &relatedEvents{target: target}
	if violation == "" {
		return r
	}
	r.similar, r.words = make([]scoredEvent, len(names)), wordsOf(violation+" "+target.Detail)
	for _, match := range eventNumber.FindAllStringSubmatch(violation, -1) {
		if seq, err := strconv.ParseUint(match[1], 10, 64); err == nil && seq < target.Seq {
			r.cited = append(r.cited, seq)
		}
	}
	text := " " + strings.Join(wordsOf(violation), " ") + " "
	for id, name := range names {
		if sim.NodeID(id) != target.Node && strings.Contains(text, " "+strings.Join(wordsOf(name), " ")+" ") {
			r.named = append(r.named, sim.NodeID(id))
		}
	}
	return r
}

func wordsOf(text string) []string {
	return strings.FieldsFunc(text, func(c rune) bool { return !unicode.IsLetter(c) && !unicode.IsDigit(c) })
}

// Emit implements trace.Sink.
func (r *relatedEvents) Emit(e *trace.Event) {
	if slices.Contains(r.cited, e.Seq) {
		r.found = append(where(r.found, func(f *trace.Event) bool { return f.Node != e.Node }), new(e.Clone()))
	}
	if r.similar == nil || e.Kind != trace.ProgramEvent || trace.IsLogLine(e) || e.Node < 0 || e.Node == r.target.Node {
		return
	}
	score := 0
	for _, word := range slices.Compact(slices.Sorted(slices.Values(wordsOf(e.Detail)))) {
		if slices.Contains(r.words, word) {
			score++
		}
	}
	if e.What == r.target.What {
		score += len(r.words) + 1 // the type counts more than all words
	}
	if score >= r.similar[e.Node].score {
		r.similar[e.Node] = scoredEvent{new(e.Clone()), score}
	}
}

// events returns the related events.
func (r *relatedEvents) events() []*trace.Event {
	if others := where(r.found, func(e *trace.Event) bool { return e.Node != r.target.Node }); len(others) > 0 {
		return lastOf(others, maxRelated)
	}
	if len(r.found) > 0 {
		return r.found
	}
	candidates := where(r.similar, func(s scoredEvent) bool {
		return s.event != nil && (slices.Contains(r.named, s.event.Node) || len(r.named) == 0 && s.event.What == r.target.What)
	})
	slices.SortFunc(candidates, func(a, b scoredEvent) int { return cmp.Or(b.score-a.score, cmp.Compare(b.event.Seq, a.event.Seq)) })
	var events []*trace.Event
	for _, s := range candidates[:min(len(candidates), maxRelated, max(1, len(r.named)))] {
		events = append(events, s.event)
	}
	return events
}
