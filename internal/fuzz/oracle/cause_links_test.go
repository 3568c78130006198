package oracle

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/internal/fuzz/oracle/linkmodel"
	"meshsim/internal/fuzz/oracle/record"
	"meshsim/internal/fuzz/swarm"
	"meshsim/internal/testkit/testsize"
	"meshsim/scenarios"
	"meshsim/sim"
	"meshsim/trace"
)

const linkWithFault = `version = 1
duration = "2s"
topology = { kind = "line", nodes = 2 }
link = { bandwidth = "100kbit/s" }
traffic = [{ from = "n0", to = "n1", rate = "20/s", size = 400 }]
fault = [{ name = "f", kind = "link_set", links = ["n0-n1"], at = "1010ms", set = { loss = "50%" } }]
`

// The oracle reads the faults of one scenario, while the run and its repetition have those of another.
func TestReportNamesTheStepThatLeavesALinkInAWrongState(t *testing.T) {
	for name, extra := range map[string]string{"wires": "", "air": `radio = { bitrate = "250kbit/s" }`} {
		text := linkWithFault + extra
		if name == "air" {
			text = strings.Replace(text, `link = { bandwidth = "100kbit/s" }`, "", 1)
		}
		s := must(scenarios.LoadBytes([]byte(text), "cause.toml"))
		c, _, _ := Examine(must(s.With(scenarios.WithSet("fault[0].set.loss=0%"))), nil, Options{})
		c.resolvedScenario = must(s.SelfContained())
		o, _ := Named(Signature("oracle " + name))
		assert.Regexp(t, `\ncause: at 1.01s, after the fault f \(link_set\) begins: on the link n. → n., the loss is "0%"; expected: "50%"\n`, o.Check(c))
	}
}

// The repeated run is correct, so its state says nothing about a trace that it doesn't produce.
func TestDoctoredTraceHasNoCauseInALink(t *testing.T) {
	p := &tape{t: t, scenario: must(scenarios.LoadBytes([]byte(linkWithFault), "cause.toml"))}
	p.run()
	p.find("envelope_sent type=MESSAGE #3").Size++
	p.find("envelope_transmitted type=MESSAGE #3").Size++
	clear(p.keys) // so that the size of the message goes unchecked
	r := p.record()
	c := &Case{Scenario: p.scenario, Result: p.result, Mesh: p.mesh, Events: r.Events, record: r}
	run := c.linkRun()
	f := linkmodel.Check(run)
	require.Equal(t, "N9", f.Rule)
	assert.Empty(t, linkmodel.Cause(run, f))
}

func TestCorrectLinksAreNoCause(t *testing.T) {
	testsize.FullOnly(t)
	for seed := range sim.Seed(30) {
		for i := range swarm.CloseUps {
			c, _, _ := Examine(swarm.DraftCloseUp(seed+1, i).FilledIn(), nil, Options{OutcomeOnly: true, CutAfter: 5000})
			for _, l := range c.Mesh.Links[:min(2, len(c.Mesh.Links))] {
				f := &record.Finding{Event: &trace.Event{T: c.end(), Node: l.From, Peer: l.To}}
				assert.Empty(t, linkmodel.Cause(c.linkRun(), f), "seed %d, close-up %d", seed+1, i)
			}
			Release(c)
		}
	}
}
