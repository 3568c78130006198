package validate_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/scenariotest"
)

func routedBy(strategy string) string { return "[routing]\nstrategy = \"" + strategy + "\"\n" }

func TestStoresRefuseSessions(t *testing.T) {
	t.Parallel()
	_, err := scenariotest.Parse(scenariotest.Line("2") + routedBy("prophet") + "[session]\nenabled = true\n")
	require.ErrorContains(t, err, "session.enabled = true: can't be combined with prophet routing")
}

func TestLintOfStores(t *testing.T) {
	t.Parallel()
	const (
		plan       = "source,target,start,end\na,b,1s,2s\nb,c,5s,6s\n"
		handshakes = "[handshake]\nauto = \"all\"\n[trust]\ntimestamp_window = \"3s\"\n"
		noPath     = "1 of the 1 ordered pairs (100 %) have no path in time"
	)
	send := func(from, to, start string) string {
		return "[[traffic]]\nfrom = \"" + from + "\"\nto = \"" + to + "\"\narrivals = \"periodic\"\nrate = \"1/s\"\nstart = \"" + start + "\"\n"
	}
	planned := func(strategy string) string { return scenariotest.ContactsTopology + routedBy(strategy) }
	wired := func(strategy string) string { return scenariotest.Line("2") + routedBy(strategy) }
	for _, c := range []struct{ name, text, want string }{
		{"a path in time", planned("epidemic") + send("a", "c", "1.999999999s"), ""},
		{"too late for the first contact", planned("epidemic") + send("a", "c", "2s"), noPath},
		{"contacts in the wrong order", planned("contact_graph") + send("c", "a", "0s"), noPath},
		{"intended", planned("prophet") + send("c", "a", "0s") + "[[expect]]\nat_end = \"store.held > 0\"\n", ""},
		{"epidemic carries broadcasts", planned("epidemic") + send("a", "*", "0s"), ""},
		{"prophet drops broadcasts", planned("prophet") + send("a", "*", "0s"), "only epidemic carries broadcasts"},

		{"stale handshakes", planned("epidemic") + handshakes, "may be rejected as stale"},
		{"handshakes expire first", planned("epidemic") + handshakes + "[store]\nlifetime = \"3s\"\n", ""},
		{"handshakes never wait", wired("epidemic") + handshakes, ""},

		{"copies of spray", wired("spray_and_wait") + "[store]\ncopies = 4\nretry = \"1s\"\n", ""},
		{"beta of prophet", wired("prophet") + "[store.prophet]\nbeta = 0.5\n", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			warnings := scenariotest.Warnings(scenariotest.MustParse(t, c.text, "plan", plan))
			if c.want == "" {
				assert.Empty(t, warnings)
			}
			assert.Contains(t, warnings, c.want)
		})
	}
}
