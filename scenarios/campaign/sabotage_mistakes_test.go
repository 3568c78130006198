package campaign_test

import (
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/BurntSushi/toml"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/schema"
)

// mistake is a wrong value in a scenario of testdata/healthy.
type mistake struct {
	file      string
	key       string // an entry of a list goes by its index, its id or its ends
	wrong     any
	alsoRight string // another key that is a sensible cause, or ""
}

// mistakes don't come from the search's own list of keys, so they can show what it overlooks.
var mistakes = []mistake{
	{"wire-failover", "routing.max_hops", 3, ""},
	{"wire-failover", "routing.dead_interval", "40s", "hello_interval"},
	{"slow-answers", "link.latency", "600ms", ""},
	{"ses-5", "session.enabled", false, ""},
	{"trust-decay-day", "handshake.auto", "neighbours", ""},
	{"sites", "trust.model", "beta", "tolerance"},
	{"wire-busy", "link.bandwidth", "56kbit/s", ""},
	{"wire-files", "link.mtu", 1500, "session.enabled"},
	{"zig-sensors", "routing.strategy", "direct", ""},
	{"sites", "knowledge.facts.config.known_by", []string{"n0..n3"}, ""},
	{"sites", "knowledge.facts.config.known_by", []string{"n1..n5"}, ""},
	{"trust-decay-day", "knowledge.facts.map.wrong_at", []string{"n3"}, ""},
	{"sites", "knowledge.facts.config.wrong_at", []string{"n4"}, ""},
	{"sites", "traffic.0.interval", "25s", "strikes"},
	{"trust-decay-day", "traffic.0.interval", "100s", ""},
	{"sites", "traffic.0.start", "42s", ""},
	{"dc", "traffic.0.stop", "12s", ""},
	{"wire-busy", "traffic.0.rate", "18/s", "bandwidth"},
	{"wire-sat", "traffic.0.size", 30000, "bandwidth"},
	{"wire-sat", "traffic.0.max_hops", 1, ""},
	{"wire-jitter", "links.n1-n4.loss", "30%", ""},
	{"zig-sensors", "links.n0-n1.loss", "80%", ""},
	{"dc", "links.ap1-ap2.latency", "9s", ""},
	{"wire-reports", "links.n0-n1.bandwidth", "19kbit/s", ""},
	{"trust-decay-day", "links.n1-n2.mtu", 200, ""},
	{"ses-10-spare", "links.n0-n1.bandwidth", "2kbit/s", ""},
}

// judge checks that the cause names the mistake, and that undoing it repairs the shrunk scenario.
func (m mistake) judge(t *testing.T) {
	healthy, err := os.ReadFile("testdata/healthy/" + m.file + ".toml")
	require.NoError(t, err)
	require.Equal(t, scenarios.Passed, runWith(t, mustLoad(t, string(healthy))).Verdict)
	broken, right := withValue(t, healthy, m.key, m.wrong)

	small, err := campaign.Shrinker{}.Shrink(broken)
	require.NoError(t, err)
	causes := small.Repair.Causes
	if fix := small.Repair.Fix; fix != nil {
		causes = slices.Concat(causes, fix.Causes)
	}
	assert.True(t, slices.ContainsFunc(causes, m.isNamedBy), "wrong cause: %v", causes)
	for _, c := range causes {
		assert.NotRegexp(t, "shortest_path|contact_graph", c.PassesWith, "unrealistic advice")
	}

	kept := small.Scenario.TOML()
	assert.Equal(t, scenarios.Failed, runWith(t, mustLoad(t, string(kept))).Verdict)
	undone, _ := withValue(t, kept, m.key, right)
	assert.Equal(t, scenarios.Passed, runWith(t, undone).Verdict, "not repaired:\n%s", kept)
}

func (m mistake) isNamedBy(c campaign.Cause) bool {
	path := strings.Split(m.key, ".")
	if c.Kind == "link" {
		return strings.NewReplacer(" – ", "-", " → ", "-").Replace(c.Name) == path[1]
	}
	isKey := strings.HasPrefix(c.Name, path[0]) && strings.HasSuffix(c.Name, "."+path[len(path)-1])
	return isKey || m.alsoRight != "" && strings.HasSuffix(c.Name, m.alsoRight)
}

type tomlTable = map[string]any

// withValue sets a key, or omits it if the value is nil. It edits the file, since an override would give the mistake away.
func withValue(t *testing.T, file []byte, key string, value any) (s *schema.Scenario, old any) {
	var root tomlTable
	require.NoError(t, toml.Unmarshal(file, &root))
	path := strings.Split(key, ".")
	path, field := path[:len(path)-1], path[len(path)-1]
	if path[0] == "links" && value != nil && tablesAt(root, path) == nil {
		root["links"] = append(tomlEntries(root["links"]), tomlTable{"between": strings.Split(path[1], "-")})
	}
	if len(path) == 1 && root[path[0]] == nil {
		root[path[0]] = tomlTable{}
	}
	for _, table := range tablesAt(root, path) {
		old, table[field] = table[field], value
	}
	file, err := toml.Marshal(root)
	require.NoError(t, err)
	return mustLoad(t, string(file)), old
}

// tablesAt returns the tables at a path. Shrinking may have removed an entry, or split a link in two.
func tablesAt(value any, path []string) (found []tomlTable) {
	if table, ok := value.(tomlTable); ok {
		if len(path) == 0 {
			return []tomlTable{table}
		}
		return tablesAt(table[path[0]], path[1:])
	}
	for i, entry := range tomlEntries(value) {
		if name := path[0]; name == strconv.Itoa(i) || name == entry["id"] || isLinkNamed(entry, name) {
			found = append(found, entry)
		}
	}
	return found
}

func isLinkNamed(entry tomlTable, name string) bool {
	ends := entry["between"]
	if ends == nil {
		ends = []any{entry["from"], entry["to"]}
	}
	a, b, _ := strings.Cut(name, "-")
	return slices.Contains([]string{"[" + a + " " + b + "]", "[" + b + " " + a + "]"}, fmt.Sprint(ends))
}

// tomlEntries returns the tables of a list, inline or not.
func tomlEntries(list any) []tomlTable {
	entries, _ := list.([]tomlTable)
	inline, _ := list.([]any)
	for _, entry := range inline {
		entries = append(entries, entry.(tomlTable))
	}
	return entries
}
