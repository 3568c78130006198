//go:build full

package reference

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"pgregory.net/rapid"

	"meshsim/scenarios"
	"meshsim/tests/testsize"
)

// In a ring of seven nodes, these faults spare the route from n0 to n3, which pathFaults cut.
var offPathFaults = []string{
	"kind = 'partition', groups = [['n5'], ['n6']]", "kind = 'link_down', links = 'n0-n6'", "kind = 'crash', nodes = 'n4'",
	"kind = 'pause', nodes = 'n5'", "kind = 'hold', links = 'n3-n4'",
}

// The model needs only the text of these, since it doesn't ask whether they are true.
var (
	ringRoute   = condition{expr: "route('n0', 'n3').up"}
	outageLimit = condition{expr: "traffic.flows." + flowName + ".outage_ns <= '30s'", flow: flowName}
)

// TestTimedChecksNeedAHit compares with the model whether a run has tested a check that passed.
func TestTimedChecksNeedAHit(t *testing.T) {
	for _, subject := range []struct {
		name string
		draw func(*rapid.T) job
	}{{"routes", drawAimedRouteJob}, {"traffic", drawAimedTrafficJob}} {
		t.Run(subject.name, func(t *testing.T) {
			decided := map[answers]int{}
			rapid.Check(t, func(t *rapid.T) {
				j := subject.draw(t)
				h, result := run(t, j)
				for i, c := range j.checks {
					if result.Expectations[i].Verdict != scenarios.Passed || j.timesOnlyIdleFaults(result, c) {
						continue
					}
					truth := h.scope(c.condition).isTested(c)
					decided[truth]++
					isTested := !isUntested(result, fmt.Sprint("untimed_failover:check ", i+1))
					if truth&answer(isTested) == 0 {
						j.checks = []check{c}
						t.Fatalf("the run wrongly says tested = %v:\n%v", isTested, j)
					}
				}
			})
			t.Logf("passes: %d tested, %d untested, %d left open by the model", decided[yes], decided[no], decided[yes|no])
			if !t.Failed() && !testsize.FewDraws() {
				assert.Greater(t, min(decided[yes], decided[no]), decided[yes|no], "the model decides too few checks")
			}
		})
	}
}

// TestAHitOnOneFlowCoversTheOther draws faults for two flows on opposite sides of the ring. Only the link between their senders carries neither.
func TestAHitOnOneFlowCoversTheOther(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		j := drawAimedFaults(t)
		const flow = "{ name = %q, from = %q, to = 'n3', start = '4s', arrivals = 'periodic', interval = '400ms' }"
		j.set("traffic = ["+flow+", "+flow+"]", flowName, "n0", otherFlow, "n6")
		for _, name := range flowNames {
			limit := condition{expr: "traffic.flows." + name + ".outage_ns <= '30s'", flow: name}
			j.checks = append(j.checks, check{condition: limit, form: "at_end"})
		}
		_, result := run(t, j)
		isPassed := result.Expectations[0].Verdict == scenarios.Passed && result.Expectations[1].Verdict == scenarios.Passed
		if !isPassed || j.timesOnlyIdleFaults(result, j.checks[0]) {
			return
		}
		isOnAPath := func(f fault) bool { return !strings.Contains(f.keys, "n0-n6") }
		want := slices.ContainsFunc(j.timedFaults(j.checks[0]), isOnAPath)
		for _, name := range []string{"untimed_failover:check 1", "untimed_failover:check 2"} {
			assert.Equal(t, want, !isUntested(result, name), "%s is tested:\n%v", name, j)
		}
	})
}

func isUntested(result *scenarios.Result, name string) bool {
	for _, u := range result.Untested {
		if u.Name == name {
			return true
		}
	}
	return false
}

// timesOnlyIdleFaults reports whether the rule that faults must act has already rejected all that a check times.
func (j job) timesOnlyIdleFaults(result *scenarios.Result, c check) bool {
	timed := j.timedFaults(c)
	return timed != nil && !slices.ContainsFunc(timed, func(f fault) bool { return !isUntested(result, "idle:"+f.name) })
}

// timedFaults returns the faults of which one must hit a check. Beside a permanent one, the others don't count.
func (j job) timedFaults(c check) (timed []fault) {
	for _, f := range j.faults {
		precedesDeadline := c.form == "settles" && f.at <= c.by || c.form == "stays" && f.at <= c.from
		if c.after == f.name || c.after == "*" || c.expr == outageLimit.expr || precedesDeadline && f.outlastsRun() {
			timed = append(timed, f)
		}
	}
	if slices.ContainsFunc(timed, fault.outlastsRun) { // none of these takes out an end
		return slices.DeleteFunc(timed, func(f fault) bool { return !f.outlastsRun() })
	}
	return timed
}

// isTested says whether a check that passed was tested. Messages keep to the short way round the ring until a fault
// lies on it. After that, the model leaves open which way they take.
func (h *history) isTested(c check) answers {
	timed := h.timedFaults(c)
	first := slices.IndexFunc(h.job.faults, func(f fault) bool { return slices.Contains(pathFaults, f.keys) })
	switch {
	case timed == nil:
		return yes
	case first < 0:
		return no
	}
	onPath := h.job.faults[first]
	if c.expr != ringRoute.expr {
		if !h.hasMessageBetween(onPath.at, duration) {
			return no
		}
		// Without a message during the fault, a later one may come too late for the check.
		isSoon := func(m *message) bool { return onPath.at < m.due && m.due < onPath.at+second/2 }
		if !slices.ContainsFunc(h.messages, isSoon) {
			return yes | no
		}
	}
	switch {
	case slices.Contains(timed, onPath):
		return yes
	case timed[0].at > onPath.at && !onPath.outlastsRun() && !slices.Contains(pathFaults, timed[0].keys): // the route has returned
		return no
	case timed[0].at < onPath.at && (c.expr == ringRoute.expr || !timed[0].outlastsRun()): // else it may lie on the detour
		return no
	}
	return yes | no
}

func drawAimedRouteJob(t *rapid.T) job {
	j := drawAimedFaults(t)
	j.addChecks(t, ringRoute)
	return j
}

func drawAimedTrafficJob(t *rapid.T) job {
	j := drawAimedFaults(t)
	j.set("traffic = [{ name = %q, from = 'n0', to = 'n3', start = '4s', stop = '%v', arrivals = 'periodic', interval = '400ms' }, %s]",
		flowName, pick(t, "stop", duration, duration, 12*second), drawFlow(t, otherFlow, "from = 'n6', to = 'n3'"))
	j.addChecks(t, trafficConditions(pick(t, "window", 0, 5*second), flowName)[2])
	j.checks = append(j.checks, check{condition: outageLimit, form: "at_end"})
	return j
}

// drawAimedFaults draws one or two faults, each on or off the path. The second comes after any deadline of the first.
func drawAimedFaults(t *rapid.T) job {
	j := job{}
	j.set("seed = %d", rapid.IntRange(1, 99).Draw(t, "seed"))
	j.set("topology = { kind = 'ring', nodes = 7 }")
	j.set("routing = { %s }", pick(t, "routing", "strategy = 'shortest_path'", "strategy = 'link_state', dead_interval = '3s'",
		"strategy = 'link_state', dead_interval = '10m'"))
	for i := range pick(t, "faults", 1, 1, 2) {
		f := fault{name: fmt.Sprint("fault", i+1), at: 13*second + instant(i)*25*second}
		f.keys = pick(t, "fault", slices.Concat(pathFaults, offPathFaults)...)
		if length := pick(t, "length", 0, 0, 3*second); length > 0 {
			f.until = f.at + length
		}
		j.faults = append(j.faults, f)
	}
	return j
}
