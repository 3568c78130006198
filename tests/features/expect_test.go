package features_test

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/tests/testsize"
)

// Each scenario tempts an expectation into a wrong verdict; its first lines say how.
func TestVerdictsOnBrokenMeshes(t *testing.T) {
	testsize.FullOnly(t)
	for _, c := range []struct {
		file     string
		expect   string // replaces the expectations of the file
		verdicts string
	}{
		{"backlog-counts-as-delivered", "", "failed"},
		{"backlog-counts-as-delivered", `{always="traffic.lost == 0"}, {at_end="traffic.loss < '1%'"}, {at_end="traffic.latency_ns.p99 < '1m'"}`, "vacuous vacuous vacuous"},
		{"window-misses-slow-messages", "", "failed"},
		{"mean-overflows", "", "passed"},
		{"percentile-above-samples", "", "passed"},
		{"one-node-detects-the-liar", "", "failed"},
		{"one-node-detects-the-liar", `{at_end="trust.distrust_ns.mean < '1h'"}`, "vacuous"},
		{"undefined-term-hides-outage", "", "failed"},
		{"undefined-term-hides-outage", `{at_end="traffic.latency_ns.max < '100ms'"}, {always="envelope.latency < '100ms'"}`, "vacuous vacuous"},
		{"undefined-term-hides-outage", `{at_end="traffic.latency_ns.max < '100ms'"}, {at_end="traffic.in_time('100ms') > '60%'"}`, "passed passed"},
		{"undefined-term-hides-outage", `{always="envelope.type != 'HELLO'"}, {always="envelope.type != 'HELO'"}, {at_end="traffic.honest.lost == traffic.lost"}`, "passed vacuous passed"},
		{"always-but-not-at-end", "", "failed failed"},
		{"always-but-not-at-end", `{at_end="traffic.latency_ns.mean < '100ms'"}`, "vacuous"},
		{"handshakes-never-finish", "", "vacuous vacuous"},
		{"claims-never-arrive", "", "vacuous"},
		{"claims-never-arrive", `{at_end="claims.lost == 255 and claims.sent == 259"}`, "passed"},
		{"memory-never-catches-up", "", "failed passed"},
		{"memory-never-catches-up", `{settles="memory.completeness == 1"}`, "failed"},
		{"session-never-recovers", "", "failed vacuous"},
		{"only-first-recovery-is-checked", "", "failed"},
		{"only-first-recovery-is-checked", `{within="session('n0', 'n1').up", after="cut", limit="3s"}, {settles="session('n0', 'n1').up", after="cut", limit="3s"}`, "passed passed"},
		{"latency-under-sessions", "", "failed"},
		{"latency-under-sessions", `{always="envelope.latency < '23s' and envelope.hops == 2 and envelope.origin == 'n0' and envelope.destination == 'n2'"}`, "passed"},
		{"levels-compare-as-text", "", "failed"},
		{"claim-id-that-never-exists", "", "vacuous"},
		{"claim-id-that-never-exists", `{always="claim('n0/n4/1', 'n4') != 'accepted'"}, {always="claim('n0/n4/1', 'n3') != 'accepted'"}`, "failed passed"},
		{"blocked-liar-counts-as-loss", "", "passed passed failed"},
		{"blocked-liar-counts-as-loss", `{at_end="traffic.honest.classes.data.delivery_ratio == 1 and traffic.honest.flows.data.in_time('10ms') == 1"},
			{always="last('2s').traffic.honest.lost == 0"}, {at_end="all(honest, node(#).traffic.honest.lost == 0)"},
			{at_end="adversaries == ['n9']"}`, "passed passed passed passed"},
		{"dead-nodes-keep-their-opinions", "", "failed"},
		{"dead-nodes-keep-their-opinions", `{at_end="all(honest, # == 'n0' or trust(#, 'n0') == 'trusted')"}`, "vacuous"},
	} {
		t.Run(c.file, func(t *testing.T) {
			var set []string
			if c.expect != "" {
				set = []string{"expect=[" + strings.ReplaceAll(c.expect, "\n", "") + "]"}
			}
			s, err := load.File(os.DirFS("testdata/expect"), c.file+".toml", scenarios.WithSet(set...))
			require.NoError(t, err)
			result, err := run.Run(s, scenarios.Options{})
			require.NoError(t, err)
			var verdicts []string
			for _, e := range result.Expectations {
				verdicts = append(verdicts, e.Verdict)
			}
			assert.Equal(t, c.verdicts, strings.Join(verdicts, " "), "%+v", result.Expectations)
		})
	}
}
