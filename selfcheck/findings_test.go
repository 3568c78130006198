package selfcheck

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios/load"
	"meshsim/trace"
)

func TestFindingsGiveTheReasonForAnExpectation(t *testing.T) {
	const pair = "topology = { kind = \"line\", nodes = 2 }\n"
	const messages = "traffic = [{ from = \"n0\", to = \"n1\", rate = \"10/s\" }]\n"
	for _, c := range []struct {
		oracle, scenario, want string
		doctor                 doctor
	}{
		{"routes", pair + `routing = { strategy = "link_state", hello_interval = "100ms" }`, `omits n1, whose hello #\d+ keeps it up until`,
			rewrite("envelope_sent node=n0 type=ROUTE_HELLO from_time=1s", `"n1"`, "")},
		{"routes", pair + `routing = { strategy = "link_state", hello_interval = "100ms" }`, `still lists n1, which is down because it has not been heard`,
			rewrite("envelope_sent node=n0 type=ROUTE_HELLO", `\[\]`, `["n1"]`)},
		{"wires", pair + messages + `fault = [{ name = "f", kind = "hold", links = ["n0-n1"], at = "1s", until = "1500ms" }]`, `had to wait under the hold fault f on the link n0 → n1`,
			remove("envelope_transmitted from_time=1s")},
		{"adaptive", `topology = { kind = "ring", nodes = 3 }` + "\n" + messages + `routing = { strategy = "adaptive" }`, `although it was told that their link is down`,
			repeat("node_up node=n0", 0, func(e *trace.Event) { e.Kind, e.Peer = trace.LinkDown, 1 })},
	} {
		p := &tape{t: t, scenario: must(load.Bytes([]byte("version = 5\nduration = \"2s\"\n"+c.scenario), "reason.toml"))}
		p.run()
		c.doctor(p)
		assert.Regexp(t, c.want, p.objection(c.oracle))
	}
}
