package cli

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

// The summary of a broken mesh shows what is broken.
func TestSummaryOfProtocols(t *testing.T) {
	testsize.FullOnly(t)
	for _, tt := range []struct {
		scenario string
		set      []string
		want     []string
	}{
		{"restart-erases-false-claims", nil, []string{"1 of 1 false claim accepted", "blocked by 0 of 2 honest nodes; 1 false claim accepted\n"}},
		{"churn-erases-false-claims", nil, []string{"5 of 17 false claims accepted", "5 false claims accepted"}},
		{"one-node-detects-the-liar", nil, []string{"converged at 1.01s", "blocked in 1 of 19 (honest node, liar) pairs", "time to block: 20ms mean, ≥ 50s max", "18 of 19 still waiting", "blocked by 1 of 19 honest nodes"}},
		{"one-node-detects-the-liar", []string{"adversary[0].at=0s"}, []string{"time to block: 20ms mean", "18 of 19 still waiting"}},
		{"one-node-detects-the-liar", []string{"measure.warmup=30s", `expect=[{at_end="trust.converged"}]`}, []string{"converged at 1.01s", "blocked in 1 of 19 (honest node, liar) pairs\n  detection   19 (honest node, adversary) pairs: 1 blocked (5.26 %), 18 still trusted\n"}},
		{"one-node-detects-the-liar", []string{`knowledge.facts[1].known_by=["n0"]`}, []string{"converged at 1.01s", " trusted\n  detection", "n19 never lied"}},
		{"trust-oscillates", []string{`traffic=[]`, `fault=[]`, `handshake.auto="none"`, `adversary=[{nodes="n1",behaviour="blackhole"}]`, `action=[{at="1s",kind="block",node="n0",peer="n1"}]`}, []string{"unchanged between honest nodes, 1 level change"}},
		{"trust-oscillates", nil, []string{"not converged"}},
		{"trust-oscillates", []string{"duration=59s"}, []string{"not converged"}},
		{"handshakes-never-finish", nil, []string{"90 started, 2 completed, 88 unfinished (88 overdue)", "not converged"}},
		{"handshakes-never-finish", []string{"duration=10m"}, []string{"88 unfinished (88 overdue)", "not converged"}},
		{"handshakes-never-finish", []string{"fault[0].at=500ms"}, []string{"90 completed", "not converged"}},
		{"claims-never-arrive", nil, []string{"4 received", " 259 sent, 255 lost, 255 overdue\n"}},
		{"claims-never-arrive", []string{"fault[0].at=59s"}, []string{"259 received", " max\n              259 sent\n"}},
		{"claims-never-arrive", []string{"fault[0].at=59s", "session.enabled=true"}, []string{"259 received", " max\n              259 sent\n"}},
		{"memory-never-catches-up", nil, []string{"39 records, 25.21 % replicated, 5 nodes behind"}},
		{"blocked-liar-counts-as-loss", nil, []string{"100 % replicated, 0 nodes behind", "blocked by 9 of 9 honest nodes"}},
		{"dead-nodes-keep-their-opinions", nil, []string{"honest nodes: 90 unknown\n"}},
		{"random-liars-know-nothing", nil, []string{"converged at 1.02s", " trusted\n  detection", "up to 10.34 % of one node's trusted peers", "n4, n6, n13 never lied"}},
		{"on-off-liar", nil, []string{"blocked in 0 of 5 (honest node, liar) pairs", "n5 (lie): blocked by 0 of 5 honest nodes\n"}},
	} {
		t.Run(tt.scenario, func(t *testing.T) {
			args := []string{"run", "testdata/protocols/" + tt.scenario + ".toml", "-v", "--set", `allow_warnings=["idle"]`}
			for _, set := range tt.set {
				args = append(args, "--set", set)
			}
			o := meshsim(args...)
			require.Zero(t, o.status, o.stderr)
			for _, want := range tt.want {
				assert.Contains(t, o.stdout, want)
			}
		})
	}
}
