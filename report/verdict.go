package report

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/internal/text/human"
	"meshsim/internal/text/scale"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/metricdef"
	"meshsim/verdict/check"
	"meshsim/verdict/expect"
	"meshsim/verdict/failure"
)

// checkRow is a check as the page shows it.
type checkRow struct {
	Name, Expr, Found, When string
	Note                    string
	Failed                  bool
}

const (
	passed  = "passed"
	failed  = "failed"
	vacuous = "vacuous"
)

// failureTitles precede the name of a failed check, if it has one.
var failureTitles = map[failure.Kind]string{
	failure.Program:     "A program failed",
	failure.Invariant:   "Invariant violated: ",
	failure.Expectation: "Expectation fails: ",
	failure.Stuck:       "The run got stuck",
}

func (r *Run) checkList() check.List {
	var results []expect.Result
	for _, e := range r.Expectations {
		results = append(results, e.result())
	}
	var found []expect.Failure
	byRank := func(a, b Expectation) int { return cmp.Or(cmp.Compare(a.Rank, b.Rank), cmp.Compare(a.At, b.At)) }
	for _, e := range slices.SortedStableFunc(slices.Values(r.Expectations), byRank) {
		if e.Verdict == failed {
			found = append(found, expect.Failure{Result: e.result(), At: clock.Time(e.At)})
		}
	}
	return check.NewList(clock.Time(r.reached()), r.ProgramFailure, r.Stuck, r.Invariants, results, found)
}

func (e Expectation) result() expect.Result {
	return expect.Result{Name: e.Name, Form: e.Form, Expr: e.Expr, Verdict: e.Verdict, Value: e.Value, AtNS: int64(e.At), Note: e.Note}
}

func (c *checkRow) describe(e expect.Result) {
	c.Expr = e.Expr
	c.Found = metricdef.RoundTimes(e.Expr, metricdef.FormatFound(e.Expr, e.Value), human.Round)
	c.Note = e.Note
	if e.Form == "at_end" {
		c.When = "at the end, " + c.When
	}
	if e.Verdict == passed && slices.Contains([]string{"always", "stays", "settles"}, e.Form) {
		c.Found = e.Form + ": " + e.Expr // the last of many evaluations proves nothing
	}
	if e.Verdict == vacuous {
		c.Found = cmp.Or(c.Found, "no value") + " (vacuous: never exercised)"
	}
}

// checks returns a row for each check. The invariants that held share one.
func (r *Run) checks() (all []checkRow) {
	var held []string
	for _, c := range r.checkList() {
		row := checkRow{Name: c.Name, Found: c.Detail, When: scale.Moment(time.Duration(c.At)), Failed: c.Verdict != passed}
		switch {
		case c.Kind == failure.Expectation:
			row.describe(c.Expectation.Result)
		case c.Kind == failure.Program:
			row.Name = failureTitles[c.Kind]
			row.Found = trace.Brief(c.Detail)
		case c.Kind == failure.Stuck:
			row.Name, row.Expr = failureTitles[c.Kind], "no endless loop or packet storm"
		case c.Failed():
			row.Name, row.Expr = failureTitles[c.Kind]+c.Name, "always"
		case c.Verdict == vacuous:
			row.Name = "Invariant " + c.Name
			row.Found += " (vacuous)"
			row.When = scale.Moment(r.reached())
		default:
			held = append(held, c.Name)
			continue
		}
		all = append(all, row)
	}
	for _, u := range r.Untested {
		all = append(all, checkRow{Name: "Untested: " + u.What, Found: u.Advice(), When: scale.Moment(r.reached()), Failed: true})
	}
	if len(held) > 0 {
		name := "All invariants held"
		if len(held) < len(r.Invariants) {
			name = "The other invariants held"
		}
		all = append(all, checkRow{Name: name, Found: strings.Join(held, ", ")})
	}
	return all
}

// failures returns the checks that did not pass.
func failures(checks []checkRow) []checkRow {
	return slices.DeleteFunc(slices.Clone(checks), func(c checkRow) bool { return !c.Failed })
}

// lead is the verdict in a sentence.
func (r *Run) lead() string {
	wrong := 0
	for _, e := range r.Expectations {
		if e.Verdict != passed {
			wrong++
		}
	}
	text := ""
	switch n := len(r.Expectations); {
	case r.Verdict == "":
		text = "The verdict is unknown, because the trace ends early."
	case r.TraceOnly:
		text = "This is the recorded verdict. A trace lists failed expectations, but no other checks."
	case r.endedEarly():
		text = "The run ended early, so its checks cover only part of the scenario."
	case n == 0:
		text = "The scenario has no expectations."
	case wrong == 0 && n == 1:
		text = "The expectation was met."
	case wrong == 0:
		text = "All " + strconv.Itoa(n) + " expectations were met."
	case wrong == 1:
		text = "1 of " + human.Plural(int64(n), "expectation", "expectations") + " was not met."
	default:
		text = human.Count(int64(wrong)) + " of " + strconv.Itoa(n) + " expectations were not met."
	}
	if r.Verdict == vacuous && len(r.Untested) > 0 {
		text += " Part of the scenario was not tested."
	}
	return text + " " + r.mesh.size() + ", " + scale.Moment(r.reached()) + " of simulated time."
}

// size counts the nodes and links in words.
func (m *Mesh) size() string {
	return human.Plural(int64(len(m.Names)), "node", "nodes") + ", " + human.Plural(int64(len(m.Links)), "link", "links")
}

// endedEarly reports whether a failure ended the run, possibly at time 0.
func (r *Run) endedEarly() bool {
	return (r.ProgramFailure != "" || r.Stuck != "") && r.Reached < r.mesh.Duration
}

func (r *Run) reached() time.Duration {
	if r.endedEarly() {
		return r.Reached
	}
	return cmp.Or(r.Reached, r.mesh.Duration)
}

// fate is what became of the messages.
type fate struct {
	Share, Total, Short string
	Honest              string // the share among honest nodes; "" without adversaries
	Parts               []fatePart
	Wanted              *tick // share that was expected to arrive
}

type fatePart struct {
	N           int64
	Count, What string
	Class       string
}

// lossClass gives each cause of loss its own look: three shades, first plain and then with patterns.
func lossClass(rank int) string {
	shades := []string{"b0", "b2", "deep"}
	patterns := []string{"", " hatched", " striped", " dotted"}
	return "bad " + shades[rank%len(shades)] + patterns[rank/len(shades)%len(patterns)]
}

// omittedDeliveries returns the number of deliveries that only availability counts.
func omittedDeliveries(s trace.ClassSummary) int64 { return max(s.Due-s.Expected, 0) }

func (r *Run) fate() *fate {
	m := r.traffic()
	omitted := omittedDeliveries(r.Metrics.Traffic.ClassSummary)
	if m.Expected+omitted == 0 {
		return nil
	}
	due := decided(m) + omitted
	f := &fate{Share: percent(m.Delivered, due), Total: human.Plural(due, "message", "messages")}
	f.Parts = append(f.Parts, fatePart{m.Delivered, human.Count(m.Delivered), "delivered", "good"})
	causes := causesOf(m)
	for i, why := range causes {
		f.Parts = append(f.Parts, fatePart{m.LostBy.Of(why), human.Count(m.LostBy.Of(why)), "lost (" + inWords(why) + ")", lossClass(i)})
	}
	if omitted > 0 {
		const what = "unsent, or broadcast to a node that was down; counted here and in availability"
		f.Parts = append(f.Parts, fatePart{omitted, human.Count(omitted), what, lossClass(len(causes))})
	}
	if overdue := m.InFlight - m.Undecided; overdue > 0 {
		state := "overdue"
		if r.stores != nil {
			state = "still waiting at the end"
		}
		f.Parts = append(f.Parts, fatePart{overdue, human.Count(overdue), state + ", counted as not delivered", "way"})
	}
	if m.Undecided > 0 {
		f.Parts = append(f.Parts, fatePart{0, human.Count(m.Undecided), "still in flight, too recent to count", "way"})
	}
	if h := r.Metrics.Traffic.Honest; h != nil && decided(*h)+omittedDeliveries(*h) > 0 {
		honestDue := decided(*h) + omittedDeliveries(*h)
		f.Honest = percent(h.Delivered, honestDue) + " of " + human.Count(honestDue)
	}
	for _, e := range r.Expectations {
		ratio := e.MinDeliveryRatio
		if omitted > 0 { // the bar shows availability
			ratio = e.MinAvailability
		}
		if ratio <= 0 || ratio > 1 {
			continue
		}
		f.Wanted = &tick{100 * ratio, strconv.FormatFloat(math.Round(ratio*1e4)/100, 'f', -1, 64) + nbsp + "% required"}
		if few := int64(math.Ceil(ratio*float64(due))) - m.Delivered; few > 0 && e.Verdict != passed {
			f.Short = ", " + human.Count(few) + " fewer than required"
		}
		break
	}
	return f
}

// hints are what the numbers say of a failure; none where they say nothing.
func (r *Run) hints() []string {
	said := r.protocolFindings()
	if first := r.mistakeMoments(2); len(first) > 0 {
		said = append(said, "At "+first[0].At+", "+first[0].Text+".")
	}
	if r.channel.collisions() > 0 {
		said = append(said, r.channelSentence())
	}
	var lost, most int64
	worst := 0
	for i := range r.links.all {
		n := r.links.all[i].lost
		lost += n
		if n > most {
			most, worst = n, i
		}
	}
	for _, f := range r.Faults {
		if f.Effect.Envelopes > lost/10 {
			said = append(said, "Fault “"+f.Name+"” ("+f.when()+") affected "+human.Plural(f.Effect.Envelopes, "packet", "packets")+".")
		}
	}
	for _, a := range r.Adversaries {
		if n := a.Harm.Dropped + a.Harm.Altered; n > 0 {
			said = append(said, some(r.names(a.Nodes), 6)+" ("+strings.ReplaceAll(a.Behaviour, "_", " ")+") dropped or altered "+human.Plural(n, "packet", "packets")+".")
		}
	}
	if most > lost/4 && len(r.links.all) > 1 {
		said = append(said, percent(most, lost)+" of all link losses were between "+r.linkEnds(worst)+".")
	}
	return said
}

// when says at which times a fault is active.
func (f *Fault) when() string {
	if f.Every > 0 {
		return scale.Moment(f.At) + " – " + scale.Moment(f.At+f.Lasts) + ", repeating every " + scale.Moment(f.Every)
	}
	return scale.Moment(f.At) + " – " + scale.Moment(f.Until)
}

// happening is something at an instant that a reader can go to.
type happening struct {
	At     string
	Step   int
	Text   string
	Failed bool
	t      time.Duration
}

func (r *Run) happens(t time.Duration, text string) happening {
	return happening{At: scale.Moment(t), Step: min(r.axis.n, int(t/r.axis.step)+1), Text: text, t: t}
}

// moments are those that matter: faults, misconduct, the first and the last to block
// somebody, what failed.
func (r *Run) moments() []happening {
	var all []happening
	for _, f := range r.Faults {
		begins := "Fault “" + f.Name + "” begins"
		if len(f.Nodes) > 0 {
			begins += " (" + f.Kind + " of " + some(r.names(f.Nodes), 4) + ")"
		}
		if f.Every > 0 {
			all = append(all, r.happens(f.At, begins+": "+f.when()))
			continue
		}
		all = append(all, r.happens(f.At, begins))
		if f.Until < r.mesh.Duration {
			all = append(all, r.happens(f.Until, "Fault “"+f.Name+"” ends"))
		}
	}
	for _, j := range r.Rejoins {
		if j.At <= r.mesh.Duration {
			all = append(all, r.happens(j.At, r.mesh.Names[j.First]+" returns under the new id "+r.mesh.Names[j.New]))
		}
	}
	for _, a := range r.Adversaries {
		a.Nodes = slices.DeleteFunc(slices.Clone(a.Nodes), func(n sim.NodeID) bool {
			return slices.ContainsFunc(r.Rejoins, func(j Rejoin) bool { return j.New == n && j.At > a.From })
		})
		if len(a.Nodes) == 0 {
			continue
		}
		verb := " starts"
		if len(a.Nodes) > 1 {
			verb = " start"
		}
		all = append(all, r.happens(a.From, some(r.names(a.Nodes), 6)+verb+" to misbehave: "+strings.ReplaceAll(a.Behaviour, "_", " ")))
	}
	all = append(all, r.outageMoments()...)
	all = append(all, r.blockMoments()...)
	all = append(all, r.mistakeMoments(4)...)
	for _, c := range r.checkList() {
		if c.Failed() {
			h := r.happens(time.Duration(c.At), failureTitles[c.Kind]+c.Name)
			h.Failed = true
			all = append(all, h)
		}
	}
	slices.SortStableFunc(all, func(a, b happening) int { return cmp.Compare(a.t, b.t) })
	return all
}

// outageMoments has the start of the longest outage that an expectation read, if there was one.
func (r *Run) outageMoments() []happening {
	var longest TrafficOutage
	for _, e := range r.Expectations {
		if e.Outage.Length > longest.Length {
			longest = e.Outage
		}
	}
	if longest.Length == 0 {
		return nil
	}
	text := "The longest outage begins: traffic from " + longest.From + " to " + longest.To +
		" is down for at least " + scale.Duration(longest.Length, 4)
	return []happening{r.happens(longest.Since, text)}
}

// sentence about the links of the picture.
func (r *Run) linkSentence() string {
	busiest, lossiest := r.notable()
	if len(busiest) == 0 {
		return "The network has no links."
	}
	text := "The busiest link is " + r.linkName(busiest[0]) + ", with " + human.Plural(r.links.all[busiest[0]].carried, "packet", "packets") + ". "
	switch {
	case len(lossiest) > 0:
		l := &r.links.all[lossiest[0]]
		text += r.linkName(lossiest[0]) + " has the highest loss, " + percent(l.lost, l.offered)
	case r.gone() > 0:
		text += "No link has unusually high loss"
	default:
		text += "No packets were lost on links"
	}
	return text + "."
}

var _ trace.Sink = (*Collector)(nil)
