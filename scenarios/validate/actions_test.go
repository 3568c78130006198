package validate_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/tests/scenariotest"
)

// What is wrong with actions, adversaries and requests.
func TestBadConduct(t *testing.T) {
	t.Parallel()
	const (
		action    = "[[action]]\nat = \"1s\"\nnode = \"n0\"\n"
		adversary = "[[adversary]]\nbehaviour = \"replay\"\n"
		traffic   = "[[traffic]]\nrate = \"1/s\"\n"
	)
	for _, c := range []struct{ name, text, want string }{
		{"no kind", action, `x.toml:6: action[0].kind: is missing; allowed: set_presence override introduce warn set_human claim submit tell disconnect reconnect block`},
		{"kind", action + "kind = \"forgive\"\n", `x.toml:9: action[0].kind = "forgive": is not known; allowed: set_presence override introduce warn set_human claim submit tell disconnect reconnect block`},
		{"no presence", action + "kind = \"set_presence\"\n", `x.toml:6: action[0].presence: is missing; allowed: focused diffuse overloaded engaged`},
		{"presence", action + "kind = \"set_presence\"\npresence = \"overload\"\n", `x.toml:10: action[0].presence = "overload": is not known (did you mean "overloaded"?); allowed: focused diffuse overloaded engaged`},
		{"lri", action + "kind = \"set_presence\"\npresence = \"focused\"\nlri = 101\n", `x.toml:11: action[0].lri = 101: is out of range; allowed: 0 … 100`},
		{"node", "[[action]]\nat = \"1s\"\nnode = \"n77\"\nkind = \"set_presence\"\npresence = \"focused\"\n", `x.toml:8: action[0].node = "n77": is not a node`},
		{"stray key", action + "kind = \"set_presence\"\npresence = \"focused\"\npeer = \"n1\"\n", `x.toml:11: action[0].peer = "n1": applies only to kind override, introduce, warn, claim, submit, disconnect, reconnect, block; allowed: at node kind presence lri`},
		{"no nodes", adversary, `x.toml:6: adversary[0].nodes: is missing; allowed: an id, "honest", "adversaries", { where = {…} }, a list of these, "*", { random = N } or { all_but = [ids] }`},
		{"behaviour", "[[adversary]]\nnodes = \"n1\"\nbehaviour = \"cheat\"\n", `x.toml:8: adversary[0].behaviour = "cheat": is not known; allowed: blackhole grayhole sinkhole tamper delay flood replay lie equivocate slander introduce_liars sybil`},
		{"no share", "[[adversary]]\nnodes = \"n1\"\nbehaviour = \"grayhole\"\n", `x.toml:6: adversary[0].share: is missing; allowed: a percentage such as "1.5%"`},
		{"share", "[[adversary]]\nnodes = \"n1\"\nbehaviour = \"tamper\"\nshare = 0.5\n", `x.toml:9: adversary[0].share = 0.5: is ambiguous; write "0.5%" or "50%"`},
		{"share above all", "[[adversary]]\nnodes = \"n1\"\nbehaviour = \"grayhole\"\nshare = \"101%\"\n", `x.toml:9: adversary[0].share = "101%": is above 100%; allowed: a percentage such as "1.5%"`},
		{"share of a blackhole", "[[adversary]]\nnodes = \"n1\"\nbehaviour = \"blackhole\"\nshare = \"50%\"\n", `x.toml:9: adversary[0].share = "50%": applies only to behaviour grayhole, tamper; allowed: nodes behaviour at until start stop every rejoin_after rejoins`},
		{"no delay", "[[adversary]]\nnodes = \"n1\"\nbehaviour = \"delay\"\nby = \"0s\"\n", `x.toml:9: adversary[0].by = "0s": is out of range; allowed: 1ns … 24h`},
		{"rate", "[[adversary]]\nnodes = \"n1\"\nbehaviour = \"flood\"\nrate = \"0/s\"\n", `x.toml:9: adversary[0].rate = "0/s": must be at least 0.0000001/s; allowed: a frequency such as "10/s"`},
		{"unknown adversary", adversary + "nodes = [\"n1\", \"n77\"]\n", `x.toml:8: adversary[0].nodes[1] = "n77": is not a node`},
		{"stop", adversary + "nodes = \"n1\"\nstart = \"2s\"\nstop = \"2s\"\n", `x.toml:10: adversary[0].stop = "2s": must be after start (2s)`},
		{"two behaviours", adversary + "nodes = \"n1\"\n" + adversary + "nodes = \"*\"\n", `x.toml:11: adversary[1].nodes = "*": includes "n1", which is also in adversary[0], but a node can have the behaviour replay only once; use every to repeat it`},
		{"too many", adversary + "nodes = { random = 100 }\n", `x.toml:8: adversary[0].nodes = { random = 100 }: is more than the mesh has; allowed: 1 … 5`},
		{"request of a protocol", traffic + "kind = \"requests\"\ntype = \"HELLO\"\n", `x.toml:9: traffic[0].type = "HELLO": is reserved for the mesh protocols; use a custom type`},
		{"no room for _REPLY", traffic + "kind = \"requests\"\ntype = \"" + strings.Repeat("Q", 59) + "\"\n", `x.toml:9: traffic[0].type = "` + strings.Repeat("Q", 59) + `": is not a valid message type; allowed: 1 … 58 printable ASCII characters without spaces`},
		{"reply size", traffic + "reply_size = 3\n", `x.toml:8: traffic[0].reply_size = 3: applies only to kind requests; allowed: name kind type from to arrivals phase rate interval size start stop count class deadline file max_hops ack`},
	} {
		t.Run(c.name, func(t *testing.T) {
			_, err := load.Bytes([]byte(scenariotest.Ring+c.text), "x.toml")
			require.Error(t, err)
			got := err.Error()
			if !strings.Contains(c.want, "did you mean") {
				got, _, _ = strings.Cut(got, " (did you mean")
			}
			assert.Equal(t, c.want, got)
		})
	}
}

// What has no effect is worth a warning, and none where it has one.
func TestConductWithoutEffect(t *testing.T) {
	t.Parallel()
	const (
		meet     = "[handshake]\nauto = \"neighbours\"\n"
		presence = "[[action]]\nat = \"1s\"\nnode = \"n0\"\nkind = \"set_presence\"\npresence = \"focused\"\n"
		strange  = "[[traffic]]\nrate = \"1/s\"\ntype = \"HCP_CONTEXT\"\n"
	)
	for text, want := range map[string]string{
		presence:        `x.toml:6: warning: action[0]: has no effect, because the scenario has no handshakes`,
		meet + presence: "",
		strange:         `x.toml:8: warning: traffic[0].type = "HCP_CONTEXT": is reserved for the mesh protocols, so receivers reject these messages (if intended, add an expectation on drops.unknown_type)`,
		strange + "[[expect]]\nat_end = \"drops.unknown_type > 0\"\n": "",
	} {
		s, err := load.Bytes([]byte(scenariotest.Ring+text), "x.toml")
		require.NoError(t, err)
		var got []string
		for _, w := range run.InputWarnings(s) {
			got = append(got, w.String())
		}
		assert.Equal(t, want, strings.Join(got, "\n"))
	}
}

// Who has one neighbour passes nothing on, which is all that some adversaries harm.
func TestAdversariesAtTheEdge(t *testing.T) {
	t.Parallel()
	const line = "version = 5\nduration = \"10s\"\n[topology]\nkind = \"line\"\nnodes = 3\n[[adversary]]\nnodes = "
	const nothing = "none of its nodes has two neighbours, so they never forward a message; choose a relay"
	for text, want := range map[string]string{
		"[\"n0\", \"n2\"]\nbehaviour = \"blackhole\"\n":                nothing,
		"[\"n0\", \"n2\"]\nbehaviour = \"grayhole\"\nshare = \"1%\"\n": nothing,
		"[\"n0\", \"n2\"]\nbehaviour = \"tamper\"\nshare = \"1%\"\n":   nothing,
		"[\"n0\", \"n2\"]\nbehaviour = \"delay\"\nby = \"1s\"\n":       nothing,
		"[\"n0\", \"n2\"]\nbehaviour = \"flood\"\nrate = \"1/s\"\n":    "",
		"[\"n0\", \"n1\"]\nbehaviour = \"blackhole\"\n":                "",
	} {
		s, err := load.Bytes([]byte(line+text), "x.toml")
		require.NoError(t, err)
		assert.Equal(t, want, whyIdle(t, s), text)
	}
}
