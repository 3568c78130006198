package oracle

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/internal/fuzz/oracle/record"
	"meshsim/internal/fuzz/swarm"
	"meshsim/internal/testkit/testsize"
	"meshsim/scenarios"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// The probe repeats the correct run, so the real table differs from what a doctored trace implies.
func TestReportNamesTheStepThatCorruptsATrustTable(t *testing.T) {
	s := must(scenarios.LoadBytes([]byte("version = 1\n"+fullMesh+`duration = "2s"
topology = { kind = "full", nodes = 3 }
action = [{ at = "1s", node = "n0", kind = "override", peer = "n1" }]`), "cause.toml"))
	for want, d := range map[string]doctor{
		`\(n1 goes from unknown to blocked by handshake\), n0's trust table has n1 as probing, but .* blocked`: change("trust_updated node=n0 peer=n1",
			asChange(trust.Unknown, trust.Blocked, trust.Handshake, "")),
		`\(override of n2\), n0's trust table does not count n1 as authenticated`: change("action", func(e *trace.Event) { e.Peer = 2 }),
	} {
		p := &tape{t: t, scenario: s}
		p.run()
		d(p)
		c := &Case{Scenario: s, record: p.record()}
		report := c.report(record.Violation("T1", lastEvents(c.record)[0], "summary"))
		assert.Regexp(t, `\ncause: after #\d+ `+want+`\n`, report)
	}
}

func TestCorrectTrustTablesAreNoCause(t *testing.T) {
	testsize.FullOnly(t)
	for seed := range sim.Seed(40) {
		for i := range swarm.CloseUps {
			c, _, _ := Examine(swarm.DraftCloseUp(seed+1, i).FilledIn(), nil, Options{OutcomeOnly: true})
			for _, e := range lastEvents(c.record) {
				assert.True(t, e == nil || trustCause(c.record, e) == "", "seed %d, close-up %d", seed+1, i)
			}
			Release(c)
		}
	}
}

// lastEvents returns the last event of each node.
func lastEvents(r *record.Run) []*trace.Event {
	last := make([]*trace.Event, len(r.Mesh.Nodes))
	for i := range r.Events {
		if e := &r.Events[i]; e.Node >= 0 {
			last[e.Node] = e
		}
	}
	return last
}
