//go:build full

package laws

import (
	"fmt"
	"reflect"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/edit"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/tests/scenariotest"
)

// In each of these scenarios, an omitted key differs from the same key with its usual default.
const (
	longLine = `duration = "5s"
topology = { kind = "line", nodes = 12 }
traffic = [{ from = "n0", to = "n11", arrivals = "periodic", interval = "1s", stop = "2s" }]
expect = [{ at_end = "traffic.delivery_ratio == 1" }]`

	slowHandshake = `duration = "5m"
topology = { kind = "line", nodes = 2 }
link = { bandwidth = "100kbit/s", latency = "40s" }
handshake.auto = "all"
expect = [{ at_end = "handshakes.completed > 0" }]`

	untimedMap = `duration = "1s"
topology = { kind = "file", path = "links.csv" }
traffic = [{ from = "a", to = "c", arrivals = "periodic", interval = "300ms" }]
expect = [{ at_end = "traffic.latency_ns.max < '50ms'" }]
files = { "links.csv" = "from,to\na,b\nb,c\n" }`

	allProtocols = `duration = "12s"
topology = { kind = "ring", nodes = 4 }
routing.strategy = "link_state"
session.enabled = true
handshake.auto = "all"
knowledge.facts = [{ id = "f", known_by = "*" }]
fault = [{ kind = "crash", nodes = "n1", at = "3s", until = "9s" }]
action = [{ at = "1s", node = "n2", kind = "set_human" }]
traffic = [{ from = "n0", to = "n1", rate = "1/s" }, { kind = "facts", from = "n0", to = "n3", interval = "5s" }]`
)

func loadText(t *testing.T, text string) *schema.Scenario {
	s, err := load.Bytes([]byte(text), "assigned.toml")
	require.NoError(t, err)
	return s
}

// otherValues returns values that a key's field can hold. Zero would stand for the omitted key.
func otherValues(k edit.Setting) []reflect.Value {
	values := k.Alternatives()
	if v := reflect.Indirect(k.Value); v.IsValid() && !v.IsZero() {
		values = append(values, v)
	}
	if v := reflect.Indirect(k.Value); v.Kind() == reflect.Bool {
		values = append(values, reflect.ValueOf(!v.Bool()))
	}
	if half, ok := k.Scaled(0.5); ok {
		values = append(values, half)
	}
	return values
}

// digestOf returns the digest of a scenario's run, or "" if the scenario is refused.
func digestOf(s *schema.Scenario) string {
	r, err := run.Run(s, scenarios.Options{})
	if err != nil {
		return ""
	}
	return r.Digest
}

func TestAssigningAFieldEqualsWithSet(t *testing.T) {
	compared := 0
	for _, text := range []string{longLine, slowHandshake, untimedMap, allProtocols, "version = 2\n" + allProtocols} {
		s := loadText(t, text)
		for _, k := range edit.Settings(effective.Explicit(s)) {
			for _, v := range otherValues(k) {
				set := k.Key + "=" + schema.FormatValue(v)
				bySet, err := load.With(s, scenarios.WithSet(set))
				if err != nil {
					continue
				}
				byField := s.Clone()
				k.Set(byField, v)
				assert.Equal(t, digestOf(bySet), digestOf(byField), "%s in\n%s", set, text)
				compared++
			}
		}
	}
	assert.Greater(t, compared, 500)
}

func TestAnAssignedDefaultCountsAsGiven(t *testing.T) {
	for _, c := range []struct {
		text, set      string
		assign         func(*schema.Scenario)
		omitted, given string
	}{
		{longLine, "routing.strategy=epidemic", func(s *schema.Scenario) { s.Routing.Strategy = "epidemic" }, "failed", "passed"},
		{slowHandshake, "trust.timestamp_window=30s", func(s *schema.Scenario) { s.Trust.Window = 30 * time.Second }, "passed", "failed"},
		{untimedMap, "link.latency=1ms", func(s *schema.Scenario) { s.Link.Latency = schema.Constant(time.Millisecond) }, "vacuous", "passed"},
	} {
		verdict := func(s *schema.Scenario) string { return string(scenariotest.Run(t, s, scenarios.Options{}).Verdict) }
		s := loadText(t, c.text)
		assert.Equal(t, c.omitted, verdict(s), c.set)

		bySet, err := load.With(s, scenarios.WithSet(c.set))
		require.NoError(t, err)
		assert.Equal(t, c.given, verdict(bySet), c.set)

		c.assign(s)
		assert.Equal(t, c.given, verdict(s), c.set)
		assert.Equal(t, c.given, verdict(scenariotest.Reread(t, s)), c.set)
	}
}

// The reference shows the defaults of the tags, but runs use those of package effective.
func TestOmittedKeysStayZeroAndHaveTheirDocumentedDefaults(t *testing.T) {
	s := loadText(t, `duration = "2s"
topology = { kind = "line", nodes = 2 }
fault = [{ kind = "crash", nodes = "n1", at = "1s" }, { kind = "churn", nodes = "n0", at = "1s", mean_up = "1s", mean_down = "1s" }]
action = [{ at = "1s", node = "n0", kind = "set_human" }]`)
	tablesOf := func(s *schema.Scenario) []any {
		return []any{s.Link, s.Routing, s.Trust, s.Session, s.Faults[0].Kind, s.Faults[1].Kind, s.Actions[0].Kind}
	}
	filled := tablesOf(effective.Filled(s))
	keys := 0
	for i, table := range tablesOf(s) {
		for _, f := range schema.Schemas[reflect.TypeOf(table)].Fields {
			if f.StaysZero {
				keys++
				assert.Zero(t, reflect.ValueOf(table).Field(f.Index).Interface(), f.Key)
				assert.Equal(t, f.Fallback.Interface(), reflect.ValueOf(filled[i]).Field(f.Index).Interface(), f.Key)
			}
		}
	}
	assert.Equal(t, 12, keys)
}

func TestExpressionsReadEffectiveValues(t *testing.T) {
	s := loadText(t, longLine)
	for set, condition := range map[string]string{
		"routing.strategy=epidemic":   "routing.max_hops == 255",
		"routing.strategy=link_state": "routing.dead_interval == '10s' && routing.max_hops == 8",
		"seed=1":                      "routing.strategy == 'shortest_path' && link.latency == '1ms' && session.heartbeat == '10s'",
	} {
		changed, err := load.With(s, scenarios.WithSet(set, fmt.Sprintf("expect[0].at_end=%q", "traffic.sent > 0 && "+condition)))
		require.NoError(t, err)
		assert.Equal(t, scenarios.Passed, scenariotest.Run(t, changed, scenarios.Options{}).Verdict, condition)
	}
}
