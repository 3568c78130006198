package validate_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/tests/scenariotest"
)

func TestGuessesAreCorrectedInOneRound(t *testing.T) {
	for text, wanted := range map[string][]string{
		`routing = { ttl = 8, protocol = "ospf" }`:                            {`"max_hops"?); allowed`, `"strategy"?`, `"link_state"?`},
		`flows = [{ src = "n0" }]`:                                            {`"traffic"?`, `"from"?`},
		`fault = [{ kind = "restart", at = "0s", node = "n1" }]`:              {`"crash"?`, `"nodes"?`},
		`link.jitter = "5ms"`:                                                 {"(write latency = { normal"},
		`adversary = [{ behavior = "liar", count = 2 }]`:                      {`"behaviour"?`, `"lie"?`, "(write nodes =", "can't deceive"},
		`faults = [{ type = "partition", groups = ["n0-n2"], duration = 1 }]`: {`"fault"?`, `"kind"?`, `"n0..n2"?`, "(write until"},
		`fault = [{ type = "crash", at = "0s", nodes = "n1" }]`:               {`is not a key (did you mean "kind"?)`},
		`fault = [{ kind = "kill", at = "0s", nodes = "n1-3" }]`:              {`"crash"?`, `"n1..n3"?`},
		`expect = [{ eventually = "true", within = "1s" }]`:                   {`"by"?`},
		`expect = [{ at_end = "pdr > 0.5" }]`:                                 {"(did you mean traffic.delivery_ratio?)"},
	} {
		_, err := load.Bytes([]byte(text+"\n"+scenariotest.Ring), "x.toml")
		for _, want := range wanted {
			assert.ErrorContains(t, err, want, text)
		}
	}
}

// These two decide what is a placeholder, and what is the header of a table.
func TestReadersKnowNoSynonyms(t *testing.T) {
	assert.Empty(t, schema.Nearest("ttl", []string{"max_hops"}))
	assert.Empty(t, schema.Suggest("lat", []string{"latency"}))
}

func TestRangeOrSetIsAGroup(t *testing.T) {
	const fault = `fault = [{ kind = "partition", at = "0s", groups = ["n0..n1", ["n2"], "*"] }]`
	s, err := load.Bytes([]byte(fault+"\n"+scenariotest.Ring), "x.toml")
	require.NoError(t, err)
	assert.Equal(t, [][]string{{"n0", "n1"}, {"n2"}, {"*"}}, s.Faults[0].Kind.(schema.Partition).Groups)
}
