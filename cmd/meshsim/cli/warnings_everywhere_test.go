package cli

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/world"
	"meshsim/tests/testsize"
)

// doubtful passes, but its deadline is after its end and its channel is full.
const doubtful = `version = 5
duration = "5s"
expect = [{ eventually = "traffic.sent > 0", by = "1h" }]
topology = { kind = "full", nodes = 3 }
radio.bitrate = "10kbit/s"
traffic = [{ from = "n0", to = "n1", rate = "20/s" }]
`

// tooEarly fails with any seed, even without faults.
const tooEarly = `version = 5
name = "early"
duration = "10s"
topology = { kind = "full", nodes = 3 }
traffic = [{ from = "n0", to = "n1", rate = "5/s" }]
expect = [{ name = "arrives", eventually = "last('1s').traffic.delivered > 900", by = "2s" }]
`

func TestAllOutputsHaveWarningsAndHints(t *testing.T) {
	testsize.FullOnly(t)
	const validation, measured, hint = "is after the end of the run", "the radio channel was busy", "fails without generated faults too"
	const ci = "text json annotations r.xml q.json"
	both := []string{validation, measured}
	for _, c := range []struct {
		command, outputs string
		want             []string
	}{
		{"run f/s.toml", ci, both},
		{"run f", ci, both},
		{"run f/s.toml --seeds 1..3", ci, both},
		{"fuzz f/s.toml --runs 2", ci, both},
		{"fuzz f --runs 2", ci, both},
		{"check f/s.toml", ci, both},
		{"check f", ci, both},
		{"scenario validate f/s.toml", ci, []string{validation}},
		{"scenario validate f", ci, []string{validation}},
		{"report f/s.toml --out p.html", "p.html", both},
		{"sweep f/s.toml --runs 2 --out o", "text json o/report.html", both},
		{"fuzz e.toml --faults --runs 1 --attempts 5 --html", ci + " early-1.fail.toml early-1.html", []string{hint}},
		{"fuzz e.toml --adversaries 1 --runs 1 --attempts 5 --html", ci + " early-1.fail.toml early-1.html", []string{"needs no attack"}},
		{"sweep merge part --out o", "text json o/report.html", both},
	} {
		t.Run(c.command, func(t *testing.T) {
			scenario(t, "e.toml", tooEarly)
			require.NoError(t, os.Mkdir("f", 0o777))
			write(t, "f/s.toml", doubtful)
			meshsim("sweep", "f/s.toml", "--runs", "2", "--out", "part")
			run := func(flags string) outcome { return process(t, nil, strings.Fields(c.command+" "+flags)...) }
			plain := run("")
			printed := map[string]string{"text": plain.stdout + plain.stderr, "json": run("--json").stdout}
			if strings.HasPrefix(c.outputs, ci) {
				quiet := run("-q --annotate --junit r.xml --code-quality q.json")
				printed["annotations"] = quiet.stderr
				assert.NotContains(t, quiet.stdout, c.want[0])
				if c.want[0] == validation {
					assert.Contains(t, quiet.stderr, "::warning file=f/s.toml,line=3,")
				}
			}
			for output := range strings.FieldsSeq(c.outputs) {
				text, ok := printed[output]
				if !ok {
					text = read(t, output)
				}
				for _, want := range c.want {
					assert.Contains(t, text, want, output)
					if output != "json" && output != "early-1.html" { // these include each run, or the failure file
						assert.LessOrEqual(t, strings.Count(text, want), 1, "%s repeats %q", output, want)
					}
				}
			}
		})
	}
}

func TestFailureWithoutAttackIsShrunkAfterTheTime(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", tooEarly)
	process(t, nil, strings.Fields("fuzz s.toml --adversaries 1 --time 500ms --attempts 5")...)
	assert.Contains(t, read(t, "early-1.fail.toml"), "Shrinking attempts: ")
}

func TestSmallScenarioGetsFewerAdversaries(t *testing.T) {
	scenario(t, "s.toml", gossips)
	for spare, want := range map[string]string{
		`[]`:         "lowered --adversaries to 3 for gossips",
		`["n0..n3"]`: "lowered --adversaries to 1 for gossips",
		`["n0..n4"]`: "allowed: at most 0",
	} {
		got := meshsim(strings.Fields("fuzz . --adversaries 4 --runs 1 --attempts 1 --set fuzz.spare=" + spare)...)
		assert.Contains(t, got.stderr, want)
		assert.Equal(t, strings.HasPrefix(want, "allowed"), got.status == exitBadInput, spare)
		assert.NotContains(t, got.stdout, "needs no attack")
	}
}

func TestFuzzReportsFailuresThatItCannotSave(t *testing.T) {
	scenario(t, "s.toml", tooEarly)
	tooDeep := strings.Repeat(strings.Repeat("d", 254)+"/", 16) // the folder fits in PATH_MAX, but its files don't
	for _, out := range []string{"s.toml/x", tooDeep} {
		args := strings.Fields("fuzz s.toml --runs 1 --attempts 1 --out " + out)
		got := meshsim(args...)
		assert.Equal(t, exitBadInput, got.status, out)
		assert.Contains(t, got.stdout, "first with seed 1", out)
		assert.NotContains(t, got.stdout, "wrote", out)

		d := document(t, meshsim(append(args, "--json")...).stdout)
		assert.NotEmpty(t, d["errors"], out)
		require.Len(t, d["signatures"], 1, out)
		assert.Empty(t, d["signatures"].([]any)[0].(map[string]any)["file"], out)
	}
}

// stormNode answers every input with a packet to each neighbour.
type stormNode struct{ env world.NodeEnv }

func (n stormNode) Step(now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	if in.Kind == mesh.Submit || in.Kind == mesh.Arrive {
		out.Deliver(in.Envelope)
	}
	for i, to := range n.env.Neighbours {
		out.Send(n.env.Author.Compose(now, "RREQ", to, 24), n.env.Neighbours[i:i+1])
	}
}

func TestQuietRunNamesAStorm(t *testing.T) {
	scenario(t, "s.toml", tooEarly+"mesh.max_in_flight = 50")
	code := scenarios.Options{NewNode: func(env world.NodeEnv) (mesh.Node, error) { return stormNode{env}, nil }}
	for _, args := range []string{"s.toml", ".", "s.toml --runs 2"} {
		got := withCode(code, strings.Fields("run -q --no-file "+args)...)
		assert.Contains(t, got.stderr, "early is stuck with seed 1: a packet storm", args)
		assert.NotContains(t, got.stdout, "storm", args)
	}
}
