package mapstarter

import (
	"bytes"
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"text/template"
	"time"

	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
)

// derivedKeys are those that a starter chooses, or that its choices rest on.
var derivedKeys = strings.Fields(`version duration topology radio mobility measure each_failure
	traffic knowledge fault adversary expect allow_warnings`)

// ApplySettings takes the user's arguments of --set. Call it before Load.
func (m *Map) ApplySettings(expressions []string) error {
	table := map[string]any{}
	r := &schema.Report{Src: &schema.Origin{Set: map[string]schema.SetValue{}}}
	schema.NewOverrides([]schema.Option{schema.WithSet(expressions...)}).Apply(r, table)
	for _, key := range schema.SortedKeys(table) {
		if slices.Contains(derivedKeys, key) {
			return fmt.Errorf("--set %s: a starter chooses this itself, for wired links; "+
				"edit the scenario that it writes, or use scenario import", key)
		}
		m.addSetting(key, table[key], 1)
	}
	_, err := r.Result()
	return err
}

// addSetting lists the keys of a table one by one, so that they combine with the template's.
func (m *Map) addSetting(key string, value any, depth int) {
	inner, isTable := value.(map[string]any)
	if !isTable || depth == 0 {
		m.settings = append(m.settings, key+" = "+schema.FormatRaw(value))
		return
	}
	for _, name := range schema.SortedKeys(inner) {
		m.addSetting(schema.JoinKey(key, name), inner[name], depth-1)
	}
}

// render fills in a template. The user's settings replace its lines for the same keys, and precede its routing.
func (m *Map) render(t *template.Template, values any) ([]byte, error) {
	var whole, kept bytes.Buffer
	err := t.Execute(&whole, values)
	for line := range strings.Lines(whole.String()) {
		key, _, _ := strings.Cut(line, " = ")
		if key == "routing.strategy" && m.settings != nil {
			fmt.Fprintf(&kept, "# From --set. The times below suit these settings.\n%s\n\n", strings.Join(m.settings, "\n"))
		}
		if !slices.ContainsFunc(m.settings, func(s string) bool { return strings.HasPrefix(s, key+" = ") }) {
			kept.WriteString(line)
		}
	}
	return kept.Bytes(), err
}

// routed returns a scenario with the user's timers, or else with the default ones.
func (m *Map) routed() *schema.Scenario { return cmp.Or(m.bare, new(schema.Scenario).WithDefaults()) }

// deadIntervalFor lengthens the default if a link would lose that many hellos in a row by chance, so that routes flap.
// exposure is the time for which a test watches links, summed over their directions.
func (m *Map) deadIntervalFor(linkLoss float64, exposure time.Duration) (interval time.Duration, whyLonger string) {
	hello, usual := m.routed().Routing.Hello, effective.DeadInterval(m.routed())
	lostInRow := math.Ceil(math.Log(flapRisk*hello.Seconds()/exposure.Seconds()) / math.Log(linkLoss))
	if needed := time.Duration(lostInRow+1) * hello; needed > usual && m.routed().Routing.Dead == 0 {
		return needed, "with less, routes would flap, since a link loses " + percent(linkLoss) + " of its hellos"
	}
	return usual, ""
}

// routingDelay is how much longer routes take to form or change than with the default timers.
func (m *Map) routingDelay() time.Duration {
	return max(0, m.routed().Routing.Hello-time.Second) + effective.AdvertDelay(m.routed())
}
