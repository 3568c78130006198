package cli

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

const (
	farFlow  = `{from="n1",to="n4",rate="9/s"}`
	nearFlow = `{from="n2",to="n3",rate="9/s"}`

	ringOfSix = `version = 5
duration = "20s"
topology = { kind = "ring", nodes = 6 }
link = { latency = "5ms", loss = "0.2%" }
routing.strategy = "link_state"
measure.warmup = "3s"
`
	twoFlows = ringOfSix + `traffic = [` + farFlow + `,` + nearFlow + `]
expect = [{ name = "routes", eventually = "routing.converged", by = "15s" }, { name = "none lost", at_end = "traffic.lost == 0" }]`
	flowsAndLiar = ringOfSix + `handshake.auto = "all"
trust.strikes = 3
knowledge.facts = [{ id = "a", known_by = "*" }]
adversary = [{ nodes = "n0", behaviour = "lie", at = "5s" }]
traffic = [
  { kind = "facts", to = "each", arrivals = "periodic", interval = "4s", start = "2s" },
  { name = "all", rate = "5/s" },
  { name = "alarm", from = "n1", to = "n4", rate = "1/s" },
]`
	onlyRoutes = ringOfSix + `expect = [{ at_end = "routing.converged" }]`
)

func TestDiffPassesHarmlessEditsButNoRegressionBehindThem(t *testing.T) {
	testsize.FullOnly(t)
	const (
		swap   = "traffic=[" + nearFlow + "," + farFlow + "] "
		rename = "expect[0].name=a expect[1].name=b "
		sooner = "trust.strikes=1 "
	)
	for toml, edits := range map[string][]struct{ set, worse string }{
		twoFlows: {
			{swap, ""},
			{rename, ""},
			{"traffic[0].rate=4/s", ""},
			{swap + "traffic[1].rate=4/s", ""},
			{swap + `links=[{between=["n2","n3"],latency="6ms"}]`, "flows.t1.latency_ns.mean"},
			{swap + "traffic[1].max_hops=2", "flows.t2.availability"},
			{rename + "link.latency=15ms", "expect.a.took_ns"},
			{"traffic[0].rate=4/s link.loss=3%", "traffic.availability"},
		},
		flowsAndLiar: {
			{sooner, ""},
			{sooner + "link.loss=2%", "honest.availability"},
			{sooner + "link.latency=5200us", "honest.latency_ns.mean"},
			{sooner + "traffic[2].max_hops=2", "flows.alarm.availability"},
			{"traffic[0].interval=5s", "trust.distrust_ns.mean"},
		},
		onlyRoutes: {
			{"routing.hello_interval=2s", ""},
			{"routing.hello_interval=2s link.loss=5%", "copies.delivered"},
		},
	} {
		scenario(t, "mesh.toml", toml)
		meshsim("sweep", "mesh.toml", "--runs", "10", "--out", "main", "-q")
		for _, e := range edits {
			require.NoError(t, os.RemoveAll("pr"))
			sets := strings.Join(strings.Fields(e.set), " --set ")
			swept := meshsim(strings.Fields("sweep mesh.toml -q --runs 10 --out pr --set " + sets)...)
			want := "^no regression"
			if e.worse != "" {
				want = "^worse(?s:.*)" + e.worse + " .* worse\n"
			}
			assert.Regexp(t, want, meshsim("diff", "main", "pr").stdout, "%s\n%s", e.set, swept.stderr)
		}
	}
}
