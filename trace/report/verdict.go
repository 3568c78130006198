package report

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"meshsim/internal/output/human"
	"meshsim/internal/output/scale"
	"meshsim/sim"
	"meshsim/trace"
)

// check is one thing that was expected.
type check struct {
	Name, Expr, Found, When string
	Note                    string
	Failed                  bool

	rank int // of a failure: what is worse comes first
	at   time.Duration
}

const (
	passed  = "passed"
	failed  = "failed"
	vacuous = "vacuous"
)

// checks are the expectations, and the invariants as one.
func (r *Run) checks() []check {
	var all []check
	for _, e := range r.Expectations {
		c := check{Name: e.Name, Expr: e.Expr, Found: abridged(e.Value), Note: e.Note, When: scale.Moment(e.At), Failed: e.Verdict != passed, rank: 1, at: e.At}
		if e.Form == "at_end" {
			c.When = "at the end, " + c.When
		}
		if e.Verdict == passed && slices.Contains([]string{"always", "stays", "settles"}, e.Form) { // the last of many evaluations proves nothing
			c.Found = e.Form + ": " + e.Expr
		}
		if e.Verdict == vacuous {
			c.Found, c.rank = cmp.Or(c.Found, "no value")+" (vacuous: never exercised)", 2
		}
		all = append(all, c)
	}
	var held []string
	for _, i := range r.Invariants {
		if i.Verdict == failed {
			all = append(all, check{Name: "Invariant violated: " + i.Name, Expr: "always", Found: i.Detail, When: scale.Moment(time.Duration(i.AtNS)), Failed: true})
		} else if i.Verdict == vacuous {
			all = append(all, check{Name: "Invariant " + i.Name, Found: i.Detail + " (vacuous)", When: scale.Moment(r.reached()), Failed: true, rank: 2})
		} else {
			held = append(held, i.Name)
		}
	}
	if r.Stuck != "" {
		all = append(all, check{Name: "The run got stuck", Expr: "simulated time advances", Found: r.Stuck, When: scale.Moment(r.reached()), Failed: true})
	}
	if len(held) > 0 {
		name := "All invariants held"
		if len(held) < len(r.Invariants) {
			name = "The other invariants held"
		}
		all = append(all, check{Name: name, Found: strings.Join(held, ", ")})
	}
	return all
}

// failures are the checks that failed: invariants first, for if one of those breaks the rest
// means little, then what failed first.
func failures(checks []check) []check {
	wrong := slices.DeleteFunc(slices.Clone(checks), func(c check) bool { return !c.Failed })
	slices.SortStableFunc(wrong, func(a, b check) int { return cmp.Or(a.rank-b.rank, cmp.Compare(a.at, b.at)) })
	return wrong
}

// longFraction is a number with more decimals than anybody compares.
var longFraction = regexp.MustCompile(`(\.\d{4})\d+`)

func abridged(value string) string { return longFraction.ReplaceAllString(value, "$1") }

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
	return text + " " + human.Plural(int64(len(r.mesh.Names)), "node", "nodes") + ", " + human.Plural(int64(len(r.mesh.Links)), "link", "links") + ", " + scale.Moment(r.reached()) + " of simulated time."
}

func (r *Run) reached() time.Duration { return cmp.Or(r.Reached, r.mesh.Duration) }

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
	for i, why := range causesOf(m) {
		f.Parts = append(f.Parts, fatePart{m.LostTo(why), human.Count(m.LostTo(why)), "lost (" + inWords(why) + ")", "bad b" + strconv.Itoa(min(i, 2))})
	}
	if omitted > 0 {
		f.Parts = append(f.Parts, fatePart{omitted, human.Count(omitted), "unsent, or broadcast to a node that was down; not part of the delivery ratio", "bad b2"})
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
	switch r.WithoutFaults {
	case "":
	case passed:
		said = append(said, "The run passes without its faults.")
	case vacuous:
		said = append(said, "Without the faults, the expectation is vacuous.")
	default:
		said = append(said, "The run also fails without its faults.")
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
		if f.Every > 0 {
			all = append(all, r.happens(f.At, "Fault “"+f.Name+"” begins: "+f.when()))
			continue
		}
		all = append(all, r.happens(f.At, "Fault “"+f.Name+"” begins"))
		if f.Until < r.mesh.Duration {
			all = append(all, r.happens(f.Until, "Fault “"+f.Name+"” ends"))
		}
	}
	for _, j := range r.Rejoins {
		if j.At <= r.mesh.Duration {
			all = append(all, r.happens(j.At, r.names([]sim.NodeID{j.First})[0]+" returns under the new id "+r.names([]sim.NodeID{j.New})[0]))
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
	all = append(all, r.blockMoments()...)
	all = append(all, r.mistakeMoments(4)...)
	for _, e := range r.Expectations {
		if e.Verdict == failed {
			h := r.happens(e.At, "Expectation fails: "+e.Name)
			h.Failed = true
			all = append(all, h)
		}
	}
	for _, i := range r.Invariants {
		if i.Verdict == failed {
			h := r.happens(time.Duration(i.AtNS), "Invariant violated: "+i.Name)
			h.Failed = true
			all = append(all, h)
		}
	}
	slices.SortStableFunc(all, func(a, b happening) int { return cmp.Compare(a.t, b.t) })
	return all
}

// sentence about the links of the picture.
func (r *Run) linkSentence() string {
	busiest, lossiest := r.notable()
	if len(busiest) == 0 {
		return "The network has no links."
	}
	text := "The busiest link is " + r.linkName(busiest[0]) + ", with " + human.Plural(r.links.all[busiest[0]].carried, "packet", "packets") + ". "
	var lost int64
	for _, l := range r.links.all {
		lost += l.lost
	}
	switch {
	case len(lossiest) > 0:
		l := &r.links.all[lossiest[0]]
		text += r.linkName(lossiest[0]) + " has the highest loss, " + percent(l.lost, l.offered)
	case lost > 0:
		text += "No link has unusually high loss"
	default:
		text += "No packets were lost on links"
	}
	return text + "."
}

var _ trace.Sink = (*Collector)(nil)
