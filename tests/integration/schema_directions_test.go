package integration

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
)

func TestOneMistakeGetsOneMessageWithDirections(t *testing.T) {
	const base = "version = 5\nduration = '9s'\ntopology = { kind = 'ring', nodes = 3 }\n"
	for mistake, want := range map[string]string{
		`handshake.auto = true`:                                "allowed: none neighbours all",
		`handshake = true`:                                     "with the keys auto ",
		`partition = [{ at = "2s" }]`:                          `(did you mean kind = "partition" in [[fault]]?)`,
		`fact = [{ id = "f" }]`:                                "(did you mean [[knowledge.facts]] or ",
		`routing = "link_state"`:                               `(did you mean routing.strategy = "link_state"?)`,
		`max_hops = 4`:                                         "(did you mean routing.max_hops or ",
		`routing.loss = "2%"`:                                  "(did you mean link.loss?)",
		`liar = "n1"`:                                          `(did you mean behaviour = "lie" in [[adversary]]?)`,
		`traffic = [{ kind = "rtt", rate = "1/s" }]`:           "(did you mean session.enabled?)",
		`fault = [{ kind = "lie", nodes = "n1", at = "1s" }]`:  `behaviour = "lie" in [[adversary]]`,
		`node = [{ name = "n1" }]`:                             `(did you mean the missing "id"?)`,
		`fault = [{ kind = "crash", node = "n1", at = "1s" }]`: `(did you mean "nodes"?)`,
		`wrong_at = "n1"`:                                      "(did you mean wrong_at in [[knowledge.facts]]?)",
		`handshake.enabled = true`:                             "is not a key; allowed: auto ",
		`handshake = "all"`:                                    `(did you mean handshake.auto = "all"?)`,
		`handshake.timeout = "5s"`:                             "is not a key; allowed: auto ",
		`link.rate = "1Mbit/s"`:                                `(did you mean "bandwidth"?)`,
		`link = [{ between = ["n0", "n1"] }]`:                  "(did you mean [[links]]?)",
		`links = [["n0", "n1"], ["n1", "n2"]]`:                 "with the keys from to between ",
		`links = [{ nodes = ["n0", "n1"] }]`:                   `(did you mean "between"?)`,
		`traffic = [{ kind = "tcp", rate = "1/s" }]`:           "is not known; allowed: ",
		`a = 1`: "is not a key; allowed: ",
	} {
		_, err := load.Bytes([]byte(base+mistake), "s.toml")
		var problems schema.Errors
		require.ErrorAs(t, err, &problems, mistake)
		assert.Len(t, problems, 1, mistake)
		assert.Contains(t, problems[0].Message, want, mistake)
	}
}

func TestAnUnrelatedKeyDoesNotHideAMissingOne(t *testing.T) {
	const ring = "version = 5\ntopology = { kind = 'ring', nodes = 3 }\n"
	for mistakes, want := range map[string]string{
		ring + `warmup = "2s"`: `the missing "duration" or measure.warmup`,
		ring + `fault = [{ kind = "crash", nodes = "n1", duration = "5s" }]`: "fault[0].at: is missing",
		ring + `traffic = [{ colour = "red" }]`:                              "rate: is missing",
		`topology = { kind = "ring", max_hops = 4 }`:                         `the missing "nodes" or routing.max_hops`,
	} {
		_, err := load.Bytes([]byte(mistakes), "s.toml")
		assert.ErrorContains(t, err, want)
		assert.ErrorContains(t, err, "is not a key")
	}
}

func TestNamesInTheTopologyPointToLinks(t *testing.T) {
	_, err := load.Bytes([]byte(`topology = { kind = "ring", nodes = ["a", "b", "c"] }`), "s.toml")
	assert.ErrorContains(t, err, `links = [{ between = ["a", "b"] }]`)
}
