package schema

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestSeedRange(t *testing.T) {
	for text, want := range map[string]SeedRange{"1..200": {1, 200}, " 0x10 .. 17 ": {16, 17}, "7": {7, 7}, "0..0": {0, 0}} {
		got, err := ParseSeedRange(text)
		require.NoError(t, err, text)
		assert.Equal(t, want, got)
	}
	for _, text := range []string{"", "..", "1..", "..5", "5..1", "1-5", "1...5", "1..=5", "-1..5", "1..1000001", "1..9007199254740992"} {
		_, err := ParseSeedRange(text)
		assert.Error(t, err, text)
	}
}

func keysOf(v Variations) (keys []string) {
	for _, k := range v.Keys {
		keys = append(keys, k.Key)
	}
	return keys
}

func TestVariations(t *testing.T) {
	parse := func(text string) (Variations, error) { return parseVariations(ParseTOMLValue(text)) }
	quoted, err := parse(`{ "topology.nodes" = [10, 20], "link.loss" = ["0%", "1%"], "fault[0].at" = ["1s"], "link.latency" = [{ uniform = ["1ms", "2ms"] }, "5ms"], x = [0.5, true, 2025-01-01T00:00:00Z, [1]] }`)
	require.NoError(t, err)
	assert.Equal(t, []string{"fault[0].at", "link.latency", "link.loss", "topology.nodes", "x"}, keysOf(quoted))
	again, err := parse(formatVariations(quoted))
	require.NoError(t, err)
	assert.Equal(t, formatVariations(quoted), formatVariations(again))

	bare, err := parse(`{ topology.nodes = [10, 20], link = { loss = ["0%"] } }`)
	require.NoError(t, err)
	assert.Equal(t, `{ "link.loss" = ["0%"], "topology.nodes" = [10, 20] }`, formatVariations(bare))

	for text, problem := range map[string]string{
		`[1]`:                                         "is a list",
		`{ "topology.nodes" = 10 }`:                   "gives topology.nodes as an integer; allowed: a list of values",
		`{ "topology.nodes" = [] }`:                   "gives topology.nodes no value; allowed: at least one",
		`{ "topology.nodes" = [10, 10] }`:             "gives topology.nodes the value 10 twice",
		`{ seed = [1, 2] }`:                           "has seed, which can't be varied; allowed: keys that change a run (use sweep.seeds for seeds)",
		`{ "sweep.seeds" = ["1", "2"] }`:              "has sweep.seeds, which can't be varied; allowed: keys that change a run (use sweep.seeds for seeds)",
		`{ "topology nodes" = [1] }`:                  `has "topology nodes", which is not a key; allowed: a path such as link.latency or fault[0].at`,
		`{ topology = { nodes = [1], "a b" = [1] } }`: `has "topology.a b", which is not a key; allowed: a path such as link.latency or fault[0].at`,
	} {
		_, err := parse(text)
		assert.EqualError(t, err, problem, text)
	}
}

func TestWidth(t *testing.T) {
	for text, want := range map[string]Width{"0.005": 0.005, "2": 2, `"1.5ms"`: 1.5e6, `"0.5%"`: 0.005} {
		got, err := parseWidth(ParseTOMLValue(text))
		require.NoError(t, err, text)
		assert.Equal(t, want, got)
		again, err := parseWidth(ParseTOMLValue(formatWidth(got)))
		require.NoError(t, err)
		assert.Equal(t, got, again)
	}
	for _, text := range []string{"0", "-1", `"wide"`, "true", "inf", "nan", `"0%"`} {
		_, err := parseWidth(ParseTOMLValue(text))
		assert.Error(t, err, text)
	}
}
