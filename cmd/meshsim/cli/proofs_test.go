package cli

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

// Only n1 hears the lies of n0, so the others need its proof.
const soleWitness = `version = 5
duration = "30s"
topology = { kind = "line", nodes = 4 }
handshake.auto = "all"
knowledge.facts = [
  { id = "a", known_by = "*" }, { id = "b", known_by = "*" }, { id = "c", known_by = "*" },
  { id = "d", known_by = "*" }, { id = "e", known_by = "*" },
]
traffic = [{ kind = "facts", from = "n0", to = "n1", arrivals = "periodic", interval = "1s", start = "10s" }]
adversary = [{ nodes = "n0", behaviour = "lie" }]
expect = [{ at_end = "trust.detection_ratio == 1" }]
`

func TestRemediesForASmallMTUWork(t *testing.T) {
	scenario(t, "wire.toml", soleWitness)
	write(t, "radio.toml", soleWitness+`radio = { bitrate = "2Mbit/s", frame = 1500 }`)
	for _, base := range []string{"wire.toml", "wire.toml --set trust.model=beta", "radio.toml", "radio.toml --set trust.model=beta"} {
		command := "run --no-rerun " + base + " --set link.mtu="
		got := meshsim(strings.Fields(command + "1500")...)
		assert.Equal(t, 1, got.status, base)
		advice := regexp.MustCompile(`raise the mtu to (\d+), or .* session.enabled = true`).FindStringSubmatch(got.stderr)
		require.NotNil(t, advice, got.stderr)
		for _, remedy := range []string{advice[1], "1500 --set session.enabled=true"} {
			got = meshsim(strings.Fields(command + remedy)...)
			assert.Zero(t, got.status, command+remedy)
			assert.NotContains(t, got.stderr, "sends proofs")
		}
	}
}

func TestAdviceAboutProofs(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", soleWitness)
	write(t, "hearsay.toml", soleWitness+`trust.warnings = "first_hand"`)
	write(t, "narrow.toml", soleWitness+"link.mtu = 1500")
	write(t, "votes.toml", gossips+`adversary = [{ nodes = "n0..n2", behaviour = "slander", targets = "honest", at = "2s" }]`)
	for command, want := range map[string]string{
		"scenario validate s.toml --set link.mtu=600": `raise the mtu to \d+ \(if`,
		"inspect s.toml --at 29s --node n2":           `passed on by n1\n +n0 told n1 "not a"`,
		"run votes.toml":                              "--set trust.warners=2 --set trust.warnings=proof\n",
		"run narrow.toml":                             "--set session.enabled=true\n",
		"blame hearsay.toml":                          "--set trust.warnings=proof\n",

		"scenario validate narrow.toml --set session={enabled=true,mtu=2000}": "session.mtu = 1500",
	} {
		got := meshsim(strings.Fields(command)...)
		assert.Regexp(t, want, got.stdout+got.stderr, command)
	}
	assert.Empty(t, meshsim("scenario", "validate", "votes.toml", "--set", "link.mtu=1500").stderr)
}
