package property_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"pgregory.net/rapid"

	"meshsim/scenarios"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

// deliveryCase is a scenario without a duration, and a time after which no fault or attack begins or ends.
type deliveryCase struct {
	text string
	cut  time.Duration
}

// deliveryCases generates meshes in which an early outage may slow messages down, and a late one may stop them.
func deliveryCases(moving bool) *rapid.Generator[deliveryCase] {
	return rapid.Custom(func(t *rapid.T) deliveryCase {
		lines := []string{fmt.Sprint("seed = ", rapid.IntRange(1, 1e6).Draw(t, "seed"))}
		oneOf := func(options ...string) { lines = append(lines, rapid.SampledFrom(options).Draw(t, "option")) }
		if moving {
			oneOf(`topology = { kind = "field", nodes = 6, area = "80m", range = "45m" }`)
			oneOf(`mobility = [{ kind = "random_waypoint", speed = "2m/s", pause = "0s" }]`)
		} else {
			oneOf(`topology = { kind = "ring", nodes = 5 }`, `topology = { kind = "line", nodes = 4 }`,
				`topology = { kind = "grid", rows = 2, columns = 3 }`)
		}
		oneOf(`link.latency = "20ms"`, `link.loss = "5%"`, `link.loss = "15%"`, `link.bandwidth = "64kbit/s"`)
		const sessions = "session.enabled = true\n"
		oneOf(sessions+`routing.strategy = "shortest_path"`, sessions+`routing.strategy = "link_state"`,
			sessions+`routing.strategy = "distance_vector"`, `routing.strategy = "link_state"`, `routing.strategy = "epidemic"`)
		oneOf(`traffic = [{ rate = "1/s", start = "5s", stop = "70s" }]`)
		oneOf("[[fault]]\nkind = 'partition'\ngroups = [['n0', 'n1'], ['*']]\nat = '8s'\nuntil = '24s'", "")
		oneOf("[[fault]]\nkind = 'isolate'\nnodes = 'n1..n3'\nat = '50s'", "[[fault]]\nkind = 'crash'\nnodes = 'n1'\nat = '50s'",
			"[[adversary]]\nnodes = 'n1'\nbehaviour = 'blackhole'\nat = '50s'", "")
		cut := time.Duration(60-rapid.IntRange(-5, 9).Draw(t, "cut")) * time.Second
		return deliveryCase{strings.Join(lines, "\n"), cut}
	})
}

// The longer run measures only the messages of the shorter run's last window, and gives them time to arrive.
func TestALongerRunConfirmsTheDeliveryOfAWindow(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	const window, extension = 20 * time.Second, 100 * time.Second
	for _, moving := range []bool{false, true} {
		for seed := range testsize.Pick(4, 100) {
			c := deliveryCases(moving).Example(seed)
			short := future{toml: fmt.Sprintf("duration = '%v'\n%s", c.cut, c.text)}.load(t)
			long := future{toml: fmt.Sprintf("duration = '%v'\nmeasure = { warmup = '%v', drain = '%v' }\n%s",
				c.cut+extension, c.cut-window, extension, c.text)}.load(t)

			formula := fmt.Sprintf("last('%v').traffic.availability", window)
			reported := scenariotest.Run(t, short, scenarios.Options{Formulas: []string{formula}}).Formulas[0].Value
			eventual := scenariotest.Run(t, long, scenarios.Options{}).Metrics.Traffic
			due := float64(eventual.Due)
			tolerance := max(0.05, 3/due)
			assert.LessOrEqual(t, reported, float64(eventual.Delivered)/due+tolerance,
				"seed %d, moving %v, cut at %v:\n%s", seed, moving, c.cut, c.text)
		}
	}
}
