package explain

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"meshsim/internal/text/human"
	"meshsim/scenarios"
	"meshsim/scenarios/run/tally"
	"meshsim/trace"
	"meshsim/trace/delivery"
)

// maxEnded is the number of ended messages that can still be revived by a late copy.
const maxEnded = 1 << 14

// lossList is the missing deliveries with one cause.
type lossList struct {
	deliveries, messages int64
	examples             []*delivery.Message[struct{}]
}

// ExplainLosses lists the missing deliveries of a run in which nothing failed, by cause, and follows
// one message. It returns ErrNothingFailed if no message was lost or is left in a store.
// In either case, it adds a note to p if the run was vacuous.
func ExplainLosses(p *RecordedRun) (*Explanation, error) {
	var namer delivery.Namer
	var expected, missing int64
	lists := map[string]*lossList{}
	tracker := delivery.NewTracker(len(p.Names), maxEnded, delivery.Hooks[struct{}]{OnEnded: func(m *delivery.Message[struct{}]) {
		namer.Add(m.Flow, p.Names[m.Origin])
		if t, s := time.Duration(m.Sent), p.Scenario; s != nil && (t < s.Measure.Warmup || t > s.Duration-s.Measure.Drain) {
			return
		}
		n := addLosses(lists, m)
		expected, missing = expected+m.Delivered+n, missing+n
	}})
	r, err := p.Play(tracker)
	if err != nil {
		return nil, err
	}
	p.noteVacuous(r)
	if tracker.Finish(); missing == 0 {
		return nil, ErrNothingFailed
	}
	q := &failureExplainer{run: p, Explanation: Explanation{Accounts: []CausalChain{}}}
	q.Question = fmt.Sprintf("nothing failed in this run, but %s of %s missing",
		human.Count(missing), human.Plural(expected, "delivery is", "deliveries are"))
	causes := slices.SortedFunc(maps.Keys(lists), func(a, b string) int {
		return cmp.Or(cmp.Compare(lists[b].deliveries, lists[a].deliveries), cmp.Compare(a, b))
	})
	for _, cause := range causes {
		l := lists[cause]
		var names []string
		for _, m := range l.examples {
			names = append(names, namer.Name(m.Flow, m.N, p.Names[m.Origin]))
		}
		if more := l.messages - int64(len(names)); more > 0 {
			names = append(names, "and "+human.Plural(more, "more message", "more messages"))
		}
		if duplicate := trace.Duplicate.LossCause(); r != nil && cause == duplicate.String() {
			cause = tally.LossName(r, duplicate)
		}
		q.addAnswer("%s × %s: %s", human.Count(l.deliveries), cause, strings.Join(names, ", "))
	}
	q.addAnswer("--envelope NAME follows one of them; `export FILE --to csv --table deliveries` lists all")
	if err := q.messageChain(lists[causes[0]].examples[0].ID, "for example, "); err != nil {
		return nil, err
	}
	return q.done()
}

// noteVacuous says why a run in which nothing failed did not pass. r is nil if only the trace is known.
func (p *RecordedRun) noteVacuous(r *scenarios.Result) {
	switch {
	case r != nil && r.Verdict == scenarios.Vacuous:
		p.addNote("the run is vacuous: " + tally.GapOf(r).String())
	case r == nil && p.end.Verdict == scenarios.Vacuous && len(p.end.Untested) > 0:
		p.addNote("the run is vacuous: " + p.end.Untested[0].String())
	case r == nil && p.end.Verdict == scenarios.Vacuous:
		p.addNote("the run is vacuous, but its trace doesn't record why")
	}
}

// addLosses adds the missing deliveries of a message to the lists of their causes, and returns their number.
// A packet that is on its way at the end of the run is no loss.
func addLosses(lists map[string]*lossList, m *delivery.Message[struct{}]) (n int64) {
	if m.Lost() == 0 && m.Stored() == 0 {
		return 0
	}
	var counted []*lossList
	for receiver := range m.Missing() {
		cause := "still in a store"
		if m.Lost() > 0 {
			cause = m.Cause(receiver).String()
		}
		l := cmp.Or(lists[cause], &lossList{})
		lists[cause] = l
		l.deliveries++
		if n++; !slices.Contains(counted, l) {
			counted = append(counted, l)
			if l.messages++; len(l.examples) < mostNamed {
				l.examples = append(l.examples, m)
			}
		}
	}
	return n
}

// idOfName returns the id of the first message with a name such as "t1/3". A note lists the others.
func (p *RecordedRun) idOfName(name string) (string, error) {
	var found []trace.Event
	err := p.playUntilPanic(eventSink(func(e *trace.Event) {
		if delivery.Submits(e, name, p.Names) && !e.Segment() {
			found = append(found, e.Clone())
		}
	}))
	switch {
	case err != nil:
		return "", err
	case len(found) == 0:
		return "", fmt.Errorf("there is no message %q in this run; use the name of a traffic entry and a number from 0, "+
			"such as chat/0, or t1/0 if the first entry has no name", name)
	}
	var others []string
	for _, e := range found[1:] {
		others = append(others, fmt.Sprintf("%s (%.8s)", delivery.NameAt(e.Flow, e.N, p.Names[e.Node]), e.ID))
	}
	if others != nil {
		p.addNote(fmt.Sprintf("%d messages are named %s, and this is the first; the others are %s", len(found), name, human.List(others, mostNamed)))
	}
	return found[0].ID.String(), nil
}
