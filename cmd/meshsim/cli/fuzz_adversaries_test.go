package cli

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/campaign"
	"meshsim/tests/testsize"
)

// Warnings are votes in gossips, because slander achieves nothing where they need proof.
const gossips = `version = 5
name = "gossips"
duration = "8s"
topology = { kind = "full", nodes = 5 }
handshake.auto = "all"
trust.warnings = "first_hand"
trust.warners = 3
knowledge.facts = [{ id = "f", known_by = "*" }]
traffic = [{ kind = "facts", to = "each", arrivals = "periodic", interval = "4s", start = "100ms" }]
expect = [{ name = "trust", at_end = "trust.levels.trusted == len(honest) * (len(honest) - 1)" }]
fuzz.behaviours = ["slander"]
`

const narrowLine = `version = 5
duration = "4s"
topology = { kind = "line", nodes = 3 }
link.bandwidth = "1Mbit/s"
traffic = [{ from = "n0", to = "n2", rate = "10/s", stop = "3s" }]
expect = [{ at_end = "traffic.latency_ns.max < '50ms'" }]
fuzz = { adversaries = 1, behaviours = ["flood"], spare = ["n0", "n2"] }
`

func TestFuzzAdversariesVerdicts(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", gossips)
	write(t, "narrow.toml", narrowLine)
	const (
		one      = "s.toml --adversaries 1 "
		countAll = `{at_end="trust.levels.trusted==20"}`
	)
	for _, c := range []struct {
		line   string
		status int
		text   string
	}{
		{"s.toml", 0, "generates no attacks without --adversaries"},
		{"s.toml --adversaries 2", 0, "of 3 seeds had an active attack"},
		{"s.toml --adversaries 3", 1, " slander "},
		{"s.toml --adversaries 3 --attempts 1", 1, "to resume: meshsim shrink"},
		{"s.toml --adversaries 3 --faults=pause", 1, " slander "},
		{one + "--faults=pause -v", 0, "injected "},
		{one + `--set adversary=[{nodes="n0..n2",behaviour="slander",targets="n4"}]`, 0, "replaced the scenario's own"},
		{one + `--set fuzz.behaviours=["blackhole"]`, 4, "never acted: blackhole"},
		{one + `--set traffic=[{rate="1/s"}] --set expect=[{always="trust.false_blocked==0"}]`, 4, "never acted: slander"},
		{one + "--set expect=[]", 4, "no attack could fail it"},
		{one + `--set expect=[{at_end="trust.missed_liars==0"}]`, 4, "no attack tested expectation"},
		{one + "--set expect=[" + countAll + "]", 4, "fails even if the adversaries do nothing"},
		{"s.toml --adversaries 3 --set expect=[" + countAll + `,{at_end="trust.levels.probing==0"}]`, 1, "probing==0"},
		{one + `--attempts 1 --set expect=[{at_end="trust.levels.trusted==99"}]`, 1, "trusted==99"},
		{"narrow.toml", 1, "0/s"},
		{`narrow.toml --set node=[{id="n1",exec=["true"]}] --allow-exec`, 2, `"n1" can't misbehave`},
		{"s.toml --adversaries 4", 2, "allowed: at most 3"},
		{"s.toml --adversaries 0", 2, "must be at least 1"},
		{"--adversaries 1", 2, "needs a SCENARIO"},
		{one + `--set fuzz.behaviours=["slnder"]`, 2, `did you mean "slander"`},
		{one + `--set fuzz.behaviours=["rejoin"]`, 2, "other than rejoin"},
	} {
		got := meshsim(strings.Fields("fuzz --runs 3 " + c.line)...)
		assert.Equal(t, c.status, got.status, c.line)
		assert.Contains(t, got.stdout+got.stderr, c.text, c.line)
	}
}

func TestFailureFileOfAnAttack(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", gossips+`fault = [{ name = "mine", kind = "pause", nodes = ["n0"], at = "7s", until = "7001ms" }]`)
	got := process(t, nil, strings.Fields("fuzz s.toml --adversaries 3 --runs 6 --shard 1/2 --attempts 1 --json --html --junit r.xml")...)
	var r campaign.Report
	require.NoError(t, json.Unmarshal([]byte(got.stdout), &r))
	require.Len(t, r.Signatures, 1)
	assert.Equal(t, 3, r.Adversaries.Seeds)
	file, attack := r.Signatures[0].File, r.Signatures[0].Attack.Description
	assert.Contains(t, read(t, "r.xml"), attack)
	assert.Contains(t, read(t, strings.TrimSuffix(file, ".fail.toml")+".html"), attack)
	for command, want := range map[string]string{
		"replay":               "same",
		"explain":              attack,
		"keep":                 "failed",
		"shrink":               `name = "mine"`,
		"shrink --attempts 1":  "only the attack is shrunk",
		"fuzz --runs 1":        "attack: ",
		"fuzz --adversaries 1": "doesn't apply to a failure file",
	} {
		got := meshsim(append(strings.Fields(command), file)...)
		assert.Contains(t, got.stdout+got.stderr, want, command)
	}
}
