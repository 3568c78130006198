package explain_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/explain"
)

func TestExplanationsCrossLayers(t *testing.T) {
	const (
		flow = `version = 5
duration = "20s"
traffic = [{ from = "n0", to = "n3", rate = "1/s", count = 3, start = "8s" }]
`
		line   = flow + "topology = { kind = 'line', nodes = 5 }\n"
		ring   = flow + "topology = { kind = 'ring', nodes = 7 }\n"
		blocks = `handshake.auto = "all"
action = [{ kind = "block", node = "n1", peer = "n2", at = "3s" }]
`
		blocksOrigin = `handshake.auto = "all"
action = [{ kind = "block", node = "n2", peer = "n0", at = "3s" }]`
		linkState      = "routing.strategy = 'link_state'\n"
		quickLinkState = linkState + "routing.dead_interval = '3s'\n"
		sessions       = "session.enabled = true\n"
		arrives        = "traffic.availability == 1"
		block          = "n1 blocked n2 at 3s"
	)
	for name, c := range map[string]struct{ scenario, condition, want, not string }{
		"link state":      {line + blocks + linkState, arrives, "no_route at n0, because " + block, "session"},
		"distance vector": {line + blocks + "routing.strategy = 'distance_vector'", arrives, "because " + block, "session"},
		"blocked origin":  {ring + blocksOrigin, arrives, "blocked at n2, because n2 blocked n0 at 3s", "session"},
		"route check":     {ring + blocksOrigin, "route('n0', 'n3').up", "links of n1: n2 blocked n0 at 3s", "cut the route"},
		"failed detour":   {ring + blocks + linkState + `fault = [{ kind = "crash", nodes = "n5", at = "4s" }]`, "route('n0', 'n3').up", block, "session"},
		"cut in any case": {line + blocks + linkState + `fault = [{ kind = "link_down", links = ["n2<->n3"], at = "4s" }]`, arrives, "no_route", block},
		"long detour":     {ring + blocks + linkState + "routing.max_hops = 3", arrives, "hop_limit at n4, because " + block, "session"},
		"too far anyway":  {ring + blocks + linkState + "routing.max_hops = 2", arrives, "hop_limit at n5", block},
		"silently cut detour": {
			ring + blocks + quickLinkState + `fault = [{ kind = "partition", groups = [["n5"], ["n4"]], at = "1s" }]`,
			arrives, "no_route at n0, because " + block, "session",
		},
		"silently cut in any case": {
			line + blocks + linkState + `fault = [{ kind = "partition", groups = [["n2"], ["n3"]], at = "4s" }]`, arrives, "no_route", block,
		},
		"healed cut": {
			line + blocks + linkState + `fault = [{ kind = "partition", groups = [["n2"], ["n3"]], at = "4s", until = "5s" }]`,
			arrives, "because " + block, "session",
		},
		"liar on the shortest path": {`version = 5
duration = "12s"
topology = { kind = "ring", nodes = 5 }
handshake.auto = "all"
knowledge.facts = [{ id = "f", known_by = "*" }]
adversary = [{ nodes = "n1", behaviour = "lie" }]
traffic = [{ from = "n0", to = "n2", rate = "2/s", start = "8s" }, { kind = "facts", to = "each", interval = "1s" }]`,
			arrives, "because n0 blocked n1 at", "session",
		},
		"session and cut": {
			line + sessions + `fault = [{ name = "cut", kind = "partition", groups = [["n1"], ["n2"]], at = "5s" }]`,
			arrives, `last drop was partition at n1 → n2, because of`, "blocked",
		},
		"full queue and cut": {
			line + `session = { enabled = true, max_queue = 1, block_timeout = "1ms" }
fault = [{ name = "cut", kind = "partition", groups = [["n1"], ["n2"]], at = "5s", until = "15s" }]`,
			arrives, `at n0; the session's last drop was partition at n1 → n2, because of`, "blocked",
		},
		"session and hop limit": {line + sessions + "routing.max_hops = 2", arrives, "last drop was hop_limit at n2", "blocked"},
		"session and block":     {line + sessions + blocks, arrives, "because " + block, "hop_limit"},
	} {
		t.Run(name, func(t *testing.T) {
			x, err := explain.ExplainFailure(past(t, expecting(t, c.scenario, c.condition)))
			require.NoError(t, err)
			assert.Contains(t, textOf(x), c.want)
			assert.NotContains(t, textOf(x), c.not)
		})
	}
}
