package report

import (
	"bytes"
	"encoding/json"
	"math"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/internal/text/scale"
	"meshsim/sim"
	"meshsim/trace"
)

// hostile names would be markup, a formula and the end of a string, if they were not shown
// as typed.
var hostile = []string{`<script>alert(1)</script>`, `=1+1`, `"; --`, `</script><img src=x onerror=alert(1)>`}

// small is a run of four nodes in a row, a – b – c – d, of two seconds: a sends ten messages
// to c, of which b loses the last four, and blocks d for a contradiction.
func small(names []string) *Run {
	r := &Run{
		Collector: NewCollector(Mesh{Names: names, Links: [][2]int{{0, 1}, {1, 2}, {2, 3}}, Duration: 2 * time.Second, To: 2 * time.Second}),
		Name:      names[0], Seed: 7, Digest: "d1", Version: "1", Scenario: "name = \"" + names[0] + "\"\nseed = 7\n", Reproduce: "meshsim run " + names[0],
		Verdict: passed, Notes: []string{names[1]}, Compare: strings.Compare,
		Faults:      []Fault{{Name: names[2], Kind: "link_down", At: time.Second, Until: 2 * time.Second, Effect: trace.FaultEffect{Envelopes: 4}}},
		Adversaries: []Adversary{{Behaviour: "lie", Nodes: []sim.NodeID{3}}},
	}
	r.Arrange = func(marks []Mark) Layout {
		l := Layout{Width: 400, Height: 100, Radius: 5}
		for i, name := range names {
			l.Nodes = append(l.Nodes, [2]float64{float64(50 + 100*i), 50})
			l.Names = append(l.Names, Label{X: float64(50 + 100*i), Y: 70, Anchor: "middle", Text: name})
		}
		for _, m := range marks {
			l.Marks = append(l.Marks, Label{X: float64(100 + 100*m.Link), Y: 40, Anchor: "middle", Text: m.Text})
		}
		return l
	}
	emit := func(e trace.Event) { r.Emit(&e) }
	for i := range names {
		emit(trace.Event{Kind: trace.NodeUp, Node: sim.NodeID(i), Peer: sim.NoNode})
	}
	for i := range 10 {
		t := clock.Time(i) * clock.Time(200*time.Millisecond)
		at := func(kind trace.Kind, t clock.Time, node, peer sim.NodeID, path ...sim.NodeID) trace.Event {
			return trace.Event{Kind: kind, T: t, Node: node, Peer: peer, Payload: trace.Payload{
				ID: trace.EnvelopeID{byte(i)}, Type: "TEXT", Origin: 0, Destination: 2, Path: path, Flow: trace.Flow{Name: names[1]}, N: int64(i),
			}}
		}
		ms := clock.Time(time.Millisecond)
		sent := at(trace.EnvelopeSent, t, 0, 2, 0)
		sent.Copies = 1
		emit(sent)
		first := at(trace.EnvelopeTransmitted, t, 0, 1, 0, 1)
		first.Start, first.Arrive = t, t+10*ms
		emit(first)
		onward := at(trace.EnvelopeForwarded, t+10*ms, 1, 0, 0, 1)
		onward.Copies = 1
		emit(onward)
		if i >= 6 {
			lost := at(trace.EnvelopeDropped, t+10*ms, 1, 2, 0, 1)
			lost.Reason, lost.Layer = trace.LinkIsDown, trace.Wire
			emit(lost)
			continue
		}
		second := at(trace.EnvelopeTransmitted, t+10*ms, 1, 2, 0, 1, 2)
		second.Start, second.Arrive = t+10*ms, t+30*ms
		emit(second)
		there := at(trace.EnvelopeDelivered, t+30*ms, 2, 1, 0, 1, 2)
		there.Latency = 30 * time.Millisecond
		emit(there)
	}
	judged := trace.Event{Kind: trace.TrustUpdated, T: clock.Time(time.Second), Node: 1, Peer: 3}
	judged.To, judged.Evidence, judged.By = trace.Trusts()[blocked], conflict, "contradiction"
	emit(judged)
	return r
}

// conflict is the evidence of that name.
var conflict = func() trace.Evidence {
	for e := trace.Evidence(0); ; e++ {
		if e.String() == "conflict" {
			return e
		}
	}
}()

func written(t require.TestingT, runs ...*Run) string {
	var b bytes.Buffer
	require.NoError(t, Write(&b, runs...))
	return b.String()
}

func TestSmallRun(t *testing.T) {
	p := newPage([]*Run{small([]string{"a", "b", "c", "d"})})
	v := p.Runs[0]
	assert.Equal(t, "The scenario has no expectations. 4 nodes, 3 links, 2"+nbsp+"s of simulated time.", v.Lead)
	assert.Equal(t, &fate{Share: "60.0" + nbsp + "%", Total: "10 messages", Parts: []fatePart{{6, "6", "delivered", "good"}, {4, "4", "lost (link down)", "bad b0"}}}, v.Fate)
	sections := map[string]side{}
	var order []string
	for _, s := range p.Sections {
		sections[s.ID] = s.Sides[0]
		order = append(order, s.ID)
	}
	assert.Equal(t, []string{"mesh", "suspects", "trust", "messages", "latency", "links", "nodes", "scenario"}, order,
		"one pair and one flow need no table")
	texts := func(t *table) (all []string) {
		for _, r := range t.Rows {
			line := r.Name
			for _, c := range r.Cells {
				if c.Text != "" {
					line += "|" + c.Text
				}
			}
			all = append(all, line)
		}
		return all
	}
	assert.Equal(t, []string{"b – c|4|40.0" + nbsp + "%|6", "a – b|0|0" + nbsp + "%|10", "c – d|0|0" + nbsp + "%|0"}, texts(sections["links"].Table))
	assert.Equal(t, []string{"b|4|0|0|0|10|0", "a|0|10|6|0|0|0", "c|0|0|0|6|0|0", "d|0|0|0|0|0|1"}, texts(sections["nodes"].Table))
	assert.Equal(t, "p50 30"+nbsp+"ms, p95 30"+nbsp+"ms, max 30"+nbsp+"ms. 6 of 10 messages were delivered.", sections["latency"].Find)
	evidence := sections["trust"].Trust.Evidence
	require.Len(t, evidence, 1)
	g := evidence[0].Groups[0]
	assert.Equal(t, adversaryMark+"d", evidence[0].Peer)
	assert.Equal(t, []string{"b", "contradicted a known fact", "", "blocked"}, []string{g.Nodes, g.Reason, g.Voters, g.Action})
	var moments []string
	for _, m := range sections["mesh"].Mesh.Moments {
		moments = append(moments, m.At+": "+m.Text)
	}
	assert.Equal(t, []string{"0" + nbsp + "s: d starts to misbehave: lie", "1" + nbsp + "s: Fault “c” begins", "1" + nbsp + "s: b is the first to block d"}, moments)
	assert.Equal(t, "10 packets", sections["mesh"].Mesh.Picture.Marks[0].Text, "four losses may be chance")
}

// Of two nodes that misbehave, only the one that is blocked has the colour that says so.
func TestOnlyWhoIsBlockedIsColoured(t *testing.T) {
	r := small([]string{"a", "b", "c", "d"})
	r.Adversaries = append(r.Adversaries, Adversary{Behaviour: "replay", Nodes: []sim.NodeID{2}})
	var page strings.Builder
	require.NoError(t, Write(&page, r))
	assert.Equal(t, 1, strings.Count(page.String(), `class="n liar"`))
	assert.Equal(t, 1, strings.Count(page.String(), `class="n liar caught"`))
}

// What the slider shows at the end of a step: here 20 ms steps, of which the first message
// spends a half on each of its links.
func TestSliderData(t *testing.T) {
	p := newPage([]*Run{small([]string{"a", "b", "c", "d"})})
	s := p.Runs[0].Slider
	assert.Equal(t, 100, s.N)
	assert.Equal(t, 0.02, s.Step)
	assert.Equal(t, "ABf", s.Dots[0], "on the second link, half way")
	assert.Equal(t, int64(6+9), s.Way.sum(), "and nine that are sent just then")
	assert.Equal(t, int64(16), s.Carried.sum())
	assert.Equal(t, []acting{{Name: "c", From: 50, Until: 101}}, s.Faults)
	assert.Equal(t, "AyACAAD", s.Trust, "at step 50 b blocks d, which comes first in the matrix")
}

// Names are shown as typed wherever they stand, and are never markup or script.
func TestHostileNamesAreShownAsTyped(t *testing.T) {
	one, other := small(hostile), small(hostile)
	other.Scenario, other.Expectations = "name = \"x\"\n", []Expectation{{Name: hostile[0], Expr: hostile[2], Verdict: failed, Value: hostile[3]}}
	for what, page := range map[string]string{"one": written(t, small(hostile)), "two": written(t, one, other)} {
		t.Run(what, func(t *testing.T) {
			assert.NotContains(t, page, "<script>alert")
			assert.NotContains(t, page, "<img")
			assert.Equal(t, strings.Count(page, "<script"), strings.Count(page, "</script>"))
			assert.Contains(t, page, "&lt;script&gt;alert(1)&lt;/script&gt;")
			assert.Contains(t, page, "=1&#43;1", "a plus sign, escaped")
			assert.Contains(t, page, "&#34;; --")
			var data map[string]any
			found := regexp.MustCompile(`(?s)<script type="application/json"[^>]*>(.*?)</script>`).FindStringSubmatch(page)
			require.NotNil(t, found)
			require.NoError(t, json.Unmarshal([]byte(found[1]), &data))
			assert.Equal(t, hostile[2], data["faults"].([]any)[0].(map[string]any)["name"])
		})
	}
}

// The page needs nothing else.
func TestPageIsSelfContained(t *testing.T) {
	page := written(t, small([]string{"a", "b", "c", "d"}))
	assert.NotRegexp(t, `(?i)\b(src|srcset|action|poster)=|url\(|@import|<link|https?:`, strings.ReplaceAll(page, "http://www.w3.org/2000/svg", ""))
	for _, href := range regexp.MustCompile(`href="([^"]*)"`).FindAllStringSubmatch(page, -1) {
		assert.Equal(t, "#", href[1][:1])
	}
}

func TestTwoRunsSayWhatDiffers(t *testing.T) {
	a, b := small([]string{"a", "b", "c", "d"}), small([]string{"a", "b", "c", "d"})
	b.Digest, b.Scenario, b.Verdict = "d2", "name = \"a\"\nseed = 8\n\n[link]\nloss = \"1%\"\n", failed
	b.Checkpoints = []trace.Checkpoint{{T: 1e9, Digest: "x"}, {T: 2e9, Digest: "y"}}
	a.Checkpoints = []trace.Checkpoint{{T: 1e9, Digest: "x"}, {T: 2e9, Digest: "z"}}
	lost := trace.Event{Kind: trace.EnvelopeDropped, Node: 2, Peer: 1, Payload: trace.Payload{Path: []sim.NodeID{2}, Reason: trace.Loss, Layer: trace.Wire}}
	b.Emit(&lost)
	p := newPage([]*Run{a, b})
	assert.Equal(t, &comparison{
		Said:     "The runs are identical up to 1" + nbsp + "s.",
		Outcomes: []difference{{Name: "Verdict", A: passed, B: failed}},
		Settings: []difference{{Name: "seed", A: "7", B: "8"}, {Name: "link.loss", A: none, B: `"1%"`}},
		Numbers:  []difference{{"Packets lost on links", "4", "5", "+1, +25" + nbsp + "% (worse)"}},
	}, p.Compared)
	for _, s := range p.Sections {
		if s.ID == "links" {
			first := s.Sides[0].Table.Rows[0]
			assert.Equal(t, []string{"b – c", "4", "5"}, []string{first.Name, first.Cells[0].Text, first.Cells[1].Text})
		}
	}
	b.Digest = a.Digest
	assert.Contains(t, alike(a, b), "the same events, but")
	b.Verdict = a.Verdict
	assert.Equal(t, "The runs are identical, event for event.", compare(a, b).Said)
}

func TestRequiredDeliveryRatioIsMarked(t *testing.T) {
	r := small([]string{"a", "b", "c", "d"})
	r.Expectations = []Expectation{{Verdict: passed}, {Verdict: failed, MinDeliveryRatio: 0.75}}
	f := newPage([]*Run{r}).Runs[0].Fate
	assert.Equal(t, &tick{75, "75" + nbsp + "% required"}, f.Wanted)
	assert.Equal(t, ", 2 fewer than required", f.Short)
}

// The run has at most one message and one drop in a step of 20 ms, which is 50 per second.
func TestTracksHaveAYAxis(t *testing.T) {
	labels := map[string][]string{}
	for _, track := range sidesOf(small([]string{"a", "b", "c", "d"}))["mesh"].Mesh.Tracks {
		if track.Plot == nil {
			continue
		}
		for _, text := range track.Plot.Texts {
			if text.Class == "tick" {
				labels[track.Name] = append(labels[track.Name], strings.ReplaceAll(text.Text, nbsp, " "))
			}
		}
	}
	assert.Equal(t, map[string][]string{"Messages": {"0", "50"}, "Latency": {"0 s", "20 ms"}, "Trust": {"0", "1"}, "Trust in adversaries": {"0", "1"}, "link down": {"50"}}, labels)
}

func TestSettings(t *testing.T) {
	got := settings("# why\nversion = 5\n\n[link]\nlatency = { uniform = { min = \"1ms\" } }\n\n[[fault]]\nname = \"a = b\"\noutages = [\n  { link = \"a\" },\n  { link = \"b\" },\n]\nat = \"1s\"\n\n[[links]]\nfrom = \"x\"\n")
	assert.Equal(t, []setting{
		{"version", "5"}, {"link.latency", `{ uniform = { min = "1ms" } }`}, {"fault “a = b”", "present"},
		{"fault “a = b”.outages", `[ { link = "a" }, { link = "b" }, ]`}, {"fault “a = b”.at", `"1s"`}, {"links[0].from", `"x"`},
	}, got)
}

func TestWords(t *testing.T) {
	for ns, want := range map[int64]string{
		0: "0 s", 999: "999 ns", 1500: "1.5 µs", 26_771_400: "26.8 ms", 3_325_448_946: "3.33 s",
		119e9: "119 s", 200e9: "3 min 20 s", 3599_6e8: "1 h", 17061e9: "4 h 44 min", 100_000e9: "1 d 4 h",
	} {
		assert.Equal(t, strings.ReplaceAll(want, " ", nbsp), lasting(ns))
	}
	assert.Equal(t, "38.59"+nbsp+"s", scale.Moment(38_590_123_456))
	for d, want := range map[time.Duration]string{123_440e6: "2 min 3.4 s", 17061e9: "4 h 44 min 21 s", day + time.Second: "1 d 1 s"} {
		assert.Equal(t, strings.ReplaceAll(want, " ", nbsp), scale.Moment(d))
	}
	for want, p := range map[string][2]int64{"0 %": {0, 0}, "100 %": {5, 5}, "0.01 %": {1, 10000}, "99.99 %": {9999, 10000}, "33.3 %": {1, 3}} {
		assert.Equal(t, want, strings.ReplaceAll(percent(p[0], p[1]), nbsp, " "))
	}
	assert.Equal(t, "a, b and 3 more", some([]string{"a", "b", "c", "d", "e"}, 2))
	assert.Equal(t, "a, b and c", some([]string{"a", "b", "c"}, 3))
	for _, cause := range trace.LossCauses() {
		assert.NotEmpty(t, inWords(cause))
	}
}

func TestLongAxesFollowTheClock(t *testing.T) {
	texts := func(ticks []tick) (all string) {
		for _, t := range ticks {
			all += "|" + strings.ReplaceAll(t.Text, nbsp, " ")
		}
		return all
	}
	a := newAxis(5 * time.Hour)
	assert.Equal(t, 5*time.Minute, a.step)
	assert.Equal(t, "|0 s|1 h|2 h|3 h|4 h|5 h", texts(a.ticks()))
	assert.Equal(t, "|0 s|2 d|4 d|6 d", texts(newAxis(7*day).ticks()))
	assert.Equal(t, "|5 s|10 s|20 s|60 s|2 min|5 min", texts(latencyRange{math.Log(4e9), math.Log(4e11)}.ticks()))
	assert.Equal(t, "|1 ms|2 ms|5 ms|10 ms", texts(latencyRange{math.Log(9e5), math.Log(11e6)}.ticks()))
}

// The run has no event for the initial state of a link, but a trace alone shows it by the first change.
func TestOutlineFindsLinksThatStartDown(t *testing.T) {
	o := NewOutline([]string{"a", "b", "c"})
	o.Emit(&trace.Event{Kind: trace.LinkUp, T: 5, Node: 1, Peer: 0})
	o.Emit(&trace.Event{Kind: trace.LinkDown, T: 6, Node: 1, Peer: 2})
	o.Emit(&trace.Event{Kind: trace.LinkUp, T: 7, Node: 1, Peer: 2})
	assert.Equal(t, [][2]int{{0, 1}}, o.Mesh().Down)
}

func TestUnfinishedWorkIsShown(t *testing.T) {
	r := small([]string{"a", "b", "c", "d"})
	r.Verdict = failed
	r.Metrics.Traffic.ClassSummary = trace.ClassSummary{
		Sent: 10, Expected: 10, Delivered: 6, InFlight: 4, Undecided: 1,
		LatencyNS: trace.LatencySummary{Count: 6, Censored: 3, Min: 3e7, P50: 3e7, P95: 8e8, P99: 8e8, Max: 8e8},
	}
	r.Metrics.Trust = trace.TrustSummary{MetLiars: 19, MissedLiars: 18, DistrustNS: trace.LatencySummary{Count: 1, Censored: 18, P50: 2e9, Max: 2e9}}
	r.Metrics.Claims = trace.ClaimSummary{FalseReceived: 70, FalseAccepted: 63}
	r.Expectations = []Expectation{
		{Name: "short paths", Form: "always", Expr: "envelope.hops != 9", Verdict: passed, Value: "envelope.hops = 1"},
		{Name: "safe", Form: "at_end", Expr: "claims.false_accepted == 0", Verdict: failed, Value: "claims.false_accepted = 63"},
	}
	text := regexp.MustCompile(`(<[^>]*>)+`).ReplaceAllString(strings.ReplaceAll(written(t, r), nbsp, " "), "|")
	for _, want := range []string{
		"|66.7 %| of 9 messages delivered",
		"|3| overdue, counted as not delivered",
		"p50 30 ms, p95 ≥ 800 ms, max ≥ 800 ms. 6 of 9 messages were delivered; 3 overdue messages count as the slowest.",
		"|Liar detections|19|1|0|18|≥ 2 s|≥ 2 s|",
		"|False claims accepted: 63 of 70.|",
		"|always: envelope.hops != 9|",
	} {
		assert.Contains(t, text, want)
	}
	assert.NotContains(t, text, "envelope.hops = 1")
}
