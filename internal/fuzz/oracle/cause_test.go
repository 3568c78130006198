package oracle

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/internal/fuzz/oracle/record"
	"meshsim/internal/fuzz/swarm"
	"meshsim/internal/results/failure"
	"meshsim/internal/testkit/testsize"
	"meshsim/scenarios"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// announcing returns a correct run in which n0 restarts at 2.6s.
func announcing(t *testing.T) *tape {
	p := &tape{t: t, scenario: must(scenarios.LoadBytes([]byte(`version = 1
duration = "4s"
topology = { kind = "full", nodes = 2 }
handshake = { auto = "all" }
registry = { announce_interval = "1s" }
fault = [{ kind = "crash", nodes = ["n0"], at = "2.5s", until = "2.6s", lose = "nothing" }]`), "announcing.toml"))}
	p.run()
	return p
}

func (p *tape) asCase() *Case {
	r := p.record()
	return &Case{Scenario: p.scenario, Result: p.result, Mesh: p.mesh, Events: r.Events, record: r}
}

// The run is correct, so the findings are made up.
func TestReportDescribesRealTimers(t *testing.T) {
	t.Parallel()
	p := announcing(t)
	c := p.asCase()
	announcement := func(n string) *trace.Event { return &c.Events[p.find("envelope_sent node=n0 type=ANNOUNCE #"+n).Seq-1] }
	missing := func(since *trace.Event, due clock.Time) *record.Finding {
		return &record.Finding{Event: since, Missed: &record.Missed{Since: since, Latest: due}}
	}
	second, third := announcement("2"), announcement("3")
	ack := &c.Events[p.find("envelope_delivered node=n0 type=ANNOUNCE #2").Seq-1]
	for want, f := range map[string]*record.Finding{
		`timer: #\d+ comes from a timer of mesh.Announcer, which the step at #\d+ set for ` + third.T.Sub(second.T).String() + `\n`: {Event: third, Subject: "a state"},
		`timer: 500ms before the deadline, the step at #\d+ sets a timer of mesh.Announcer for \S+ \(still pending\)\n`:             missing(second, second.T.Add(500*time.Millisecond)),
		`sets no timer for about that time\n`: missing(second, second.T.Add(time.Millisecond)),
		`sets no timer\ntimer: a timer of mesh.Announcer, which the step at #\d+ set, is due at the deadline \(it causes #\d+\)`: missing(ack, third.T),
	} {
		assert.Regexp(t, want, c.report(f))
	}
	assert.NotContains(t, c.report(&record.Finding{Rule: "H1", Event: third, Subject: "a state"}), "timer:", "the timer is another protocol's")
	assert.NotContains(t, c.report(&record.Finding{Event: third, Subject: "a state", Omission: true}), "timer:")
	assert.Contains(t, c.report(&record.Finding{Event: third, Subject: "a state", What: "n0 does not wait"}), "timer:")
	c.options.Thorough = true
	assert.NotContains(t, c.report(&record.Finding{Event: third, Subject: "a state"}), "timer:", "shrinking must stay fast")
}

// unreadable is a model's state whose comparison panics.
type unreadable struct{}

func (unreadable) Difference(*record.Run, *world.State) string { panic("no such state") }

func TestReportShowsAPanicOfADiagnosis(t *testing.T) {
	t.Parallel()
	p := announcing(t)
	c := p.asCase()
	f := &record.Finding{Event: &c.Events[p.find("envelope_sent node=n0 type=ANNOUNCE #3").Seq-1], What: "n0 errs", Subject: "a state"}
	f.Model = unreadable{}
	report := c.report(f)
	assert.Regexp(t, `^n0 errs\ntimer: #\d+ comes from a timer`, report, "the finding and the other diagnoses remain")
	assert.Regexp(t, `\ndiagnosis panicked: in \S+unreadable.Difference, called by .*: no such state$`, report)
	f.Model = nil
	assert.NotContains(t, c.report(f), "panicked")
}

// The record lacks its mesh, so that a model panics.
func TestStuckRunShowsAPanicOfAModel(t *testing.T) {
	t.Parallel()
	c := announcing(t).asCase()
	c.record.Mesh = nil
	f := c.withFirstViolation(NewFailure(failure.Identity{Kind: failure.Stuck}, "a loop"), []Oracle{named(t, "forwarding")})
	assert.Equal(t, Signature("stuck"), f.Signature)
	assert.Regexp(t, `^a loop\ndiagnosis panicked: in \S+, called by \S+: .*nil pointer dereference$`, f.Detail)
}

func TestReportNamesAnEarlierViolationOfAnotherOracle(t *testing.T) {
	t.Parallel()
	p := announcing(t)
	remove("envelope_sent node=n1 type=ANNOUNCE #2")(p)
	rewrite("envelope_sent node=n0 type=HELLO from_time=2.6s", `"cip":"1.0"`, `"cip":"1.0" `)(p)
	change("envelope_sent node=n0 type=HELLO from_time=2.6s", func(e *trace.Event) { e.Size += 7 })(p)
	c, encoding := p.asCase(), named(t, "encoding")
	want := `^the HELLO from n0 .*\nfirst violation: n1 does not announce itself again.*\nits rule: \[P3\]`
	assert.Regexp(t, want, encoding.Check(c))

	c = p.asCase()
	c.options.Thorough = true
	x := must(Explain(c, encoding, Violation(encoding.Name, encoding.Check(c)), scenarios.Options{}))
	assert.Contains(t, strings.Join(x.Answer, "\n"), "\nfirst violation: ")
}

func TestReportNamesWhatARestartErases(t *testing.T) {
	t.Parallel()
	steps := announcing(t).record().Steps(0, clock.Time(2600*time.Millisecond))
	require.Empty(t, restartCause(steps))
	for _, s := range steps {
		if s.After != nil && s.T > 0 {
			s.After.Dossiers = nil
		}
	}
	assert.Regexp(t, `^as it starts at #\d+, n0 erases the pinned key of n1, which a restart must keep$`, restartCause(steps))
}

func TestReportNamesTheFirstUseAfterARestart(t *testing.T) {
	t.Parallel()
	p := announcing(t)
	c := p.asCase()
	at := func(query string) *trace.Event { return &c.Events[p.find(query).Seq-1] }
	restart, first, second := at("node_up node=n0 #2"), at("envelope_sent node=n0 type=ANNOUNCE #4"), at("envelope_sent node=n0 type=ANNOUNCE #5")
	assert.Contains(t, c.report(&record.Finding{Event: first, Subject: "a state", History: []*trace.Event{restart, first}}), "\nrestart: this is the first use of a state")
	assert.NotContains(t, c.report(&record.Finding{Event: second, Subject: "a state", History: []*trace.Event{restart, first, second}}), "restart:")
}

func TestCorrectRestartsAreNoCause(t *testing.T) {
	t.Parallel()
	for seed := range sim.Seed(testsize.Pick(3, 30)) {
		for i := range swarm.CloseUps {
			c, _, _ := Examine(swarm.DraftCloseUp(seed+1, i).FilledIn(), nil, Options{OutcomeOnly: true})
			for e := range c.events([]trace.Kind{trace.NodeUp}) {
				if e.Lose == trace.LoseNothing && c.record.Steady(e.Node) {
					steps := c.record.Steps(e.Node, e.T)
					require.NotEmpty(t, steps, "seed %d, close-up %d", seed+1, i)
					assert.Empty(t, restartCause(steps), "seed %d, close-up %d", seed+1, i)
				}
			}
			Release(c)
		}
	}
}

func TestReportNamesTimersThatShareATag(t *testing.T) {
	t.Parallel()
	e := &trace.Event{Seq: 1}
	set, fired := &record.Step{Events: []*trace.Event{e}}, &record.Step{Events: []*trace.Event{{Seq: 2}}}
	fired.Fired = &record.Timer{Tag: 7, Delay: 5, SetIn: set, FiredIn: fired}
	steps := []*record.Step{set, fired}
	for tag, shared := range map[uint64]bool{7: true, 8: false} {
		set.Set = []*record.Timer{fired.Fired, {Tag: tag, Delay: 5, SetIn: set}}
		assert.Equal(t, shared, strings.Contains(timersSet(set, &record.Missed{Since: e, Latest: 5}), "same tag"))
		assert.Equal(t, shared, strings.Contains(firedTimer(steps, fired.Fired, fired.Events[0]), "same tag"))
	}
}

// The model credits the acknowledgements of n1 to n2, so the real estimate is too high for it.
func TestReportNamesAWrongEstimate(t *testing.T) {
	t.Parallel()
	p := &tape{t: t, scenario: must(scenarios.LoadBytes([]byte(`version = 1
duration = "2s"
topology = { kind = "full", nodes = 3 }
routing = { strategy = "adaptive" }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "70ms" }]`), "estimates.toml"))}
	p.run()
	for i := range p.events {
		if e := &p.events[i]; e.Kind == trace.EnvelopeDelivered && e.Node == 0 && e.Type == "ROUTE_ACK" && e.Origin == 1 {
			e.Origin = 2
		}
	}
	assert.Regexp(t, `\ncause: n0's real estimate for n1 is 0\.\d+, from \d+ acknowledgements and 0 timeouts; expected: 0.000`, named(t, "adaptive").Check(p.asCase()))
}
