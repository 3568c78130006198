package topology_test

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/netmodel"
	"meshsim/scenarios"
	"meshsim/scenarios/edit"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

const (
	field   = "[topology]\nkind = \"field\"\nrange = \"100m\"\n"
	crowd   = field + "nodes = 8\narea = [\"400m\", \"300m\"]\n"
	walk    = "[[mobility]]\nkind = \"random_waypoint\"\n"
	sprint  = walk + "speed = [\"50m/s\", \"360km/h\"]\npause = [\"0s\", \"1s\"]\n"
	gossips = "[routing]\nstrategy = \"flood\"\n[[traffic]]\nrate = \"1/s\"\n"
)

func nodeAt(id, x, y string) string {
	return fmt.Sprintf("[[node]]\nid = %q\nx = %q\ny = %q\n", id, x, y)
}

func nodeOnEarth(id string, lat, lon float64) string {
	return fmt.Sprintf("[[node]]\nid = %q\nlat = %f\nlon = %f\n", id, lat, lon)
}

func movers(m *scenarios.Mesh) (ids []string) {
	for i, tr := range m.Tracks {
		if tr.Moves() {
			ids = append(ids, m.Nodes[i].ID)
		}
	}
	return ids
}

func digestOf(t *testing.T, s *schema.Scenario) string {
	return scenariotest.Run(t, s, scenarios.Options{}).Digest
}

func TestFieldAtRestIsStatic(t *testing.T) {
	m := scenariotest.Mesh(t, field+nodeAt("a", "-60m", "0m")+nodeAt("b", "0m", "0.08km")+nodeAt("c", "100001mm", "8000cm"))
	assert.Equal(t, "a>b b>a", scenariotest.Arrows(m))
	assert.Empty(t, m.Contacts)
	assert.Equal(t, netmodel.Place{Kind: netmodel.OnPlane, X: 100_001_000, Y: 80_000_000}, m.Nodes[2].Place)
}

func TestFieldAtRestLinksAllPairsInRange(t *testing.T) {
	var poles, dateLine strings.Builder
	for i := range 150 {
		a, b := math.Mod(float64(i)*0.618034, 1), math.Mod(float64(i*i)*0.414214, 1)
		poles.WriteString(nodeOnEarth(fmt.Sprint("p", i), 90-a/200, 360*b-180))
		dateLine.WriteString(nodeOnEarth(fmt.Sprint("p", i), a/100-17, math.Remainder(179.995+b/100, 360)))
	}
	for name, text := range map[string]string{"plane": "nodes = 150\narea = [\"2km\", \"500m\"]\n", "pole": poles.String(), "date line": dateLine.String()} {
		m := scenariotest.Mesh(t, field+text)
		var want []string
		for _, a := range m.Nodes {
			for _, b := range m.Nodes {
				if km, _ := netmodel.Distance(a.Place, b.Place); km <= 0.1 && a.ID != b.ID {
					want = append(want, a.ID+">"+b.ID)
				}
			}
		}
		assert.Greater(t, len(want), 150, name)
		assert.Equal(t, strings.Join(want, " "), scenariotest.Arrows(m), name)
	}
}

func TestWhichNodesMove(t *testing.T) {
	assert.Len(t, movers(scenariotest.Mesh(t, crowd+walk)), 8)
	assert.Equal(t, []string{"n1", "n2"}, movers(scenariotest.Mesh(t, crowd+walk+`nodes = "n1..n2"`)))
	assert.Equal(t, []string{"n3"}, movers(scenariotest.Mesh(t, crowd+walk+"nodes = \"adversaries\"\n[[adversary]]\nnodes = \"n3\"\nbehaviour = \"blackhole\"")))
	assert.Len(t, movers(scenariotest.Mesh(t, crowd+walk+"nodes = { random = 3 }\n"+walk+"nodes = { random = 2 }\n"+walk+`nodes = "n1..n2"`)), 7)

	m := scenariotest.Mesh(t, crowd+sprint+"nodes = \"n0\"\n"+nodeAt("n0", "-5km", "1m")+"[[adversary]]\nnodes = \"n0\"\nbehaviour = \"sybil\"\ncount = 1\n[[knowledge.facts]]\nid = \"f\"\nknown_by = \"n0\"")
	assert.Equal(t, []string{"n0", "n0+1"}, movers(m), "an extra identity moves with its node")
	assert.Equal(t, netmodel.Place{Kind: netmodel.OnPlane, X: -5e9, Y: 1e6}, m.Nodes[0].Place)
}

func TestTracksDependOnKeysOnly(t *testing.T) {
	slow, rest := walk+"nodes = { random = 2 }\n", sprint
	plain := scenariotest.Mesh(t, crowd+slow+rest)
	require.NotEmpty(t, plain.Contacts)
	var renamed string
	for i := range 8 {
		renamed += fmt.Sprintf("[[node]]\nid = \"walker%d\"\nkey = \"n%d\"\n", i, 7-i)
	}
	for name, text := range map[string]string{"renamed": crowd + slow + rest + renamed, "reordered": crowd + rest + slow} {
		m := scenariotest.Mesh(t, text)
		assert.Equal(t, plain.Tracks, m.Tracks, name)
		assert.Equal(t, plain.Contacts, m.Contacts, name)
	}
	more := scenariotest.Mesh(t, strings.Replace(crowd, "8", "9", 1)+sprint)
	assert.Equal(t, scenariotest.Mesh(t, crowd+sprint).Tracks, more.Tracks[:8])
}

// Copies of a scenario share its cached contacts, which must not outlive a change.
func TestChangedFieldIsSolvedAgain(t *testing.T) {
	s := scenariotest.MustParse(t, crowd+sprint)
	for name, change := range map[string]func(*schema.Scenario){
		"seed":     func(c *schema.Scenario) { c.Seed++ },
		"duration": func(c *schema.Scenario) { c.Duration -= 100 * time.Millisecond },
		"movement": func(c *schema.Scenario) { c.Mobility = nil },
		"range": func(c *schema.Scenario) {
			k := c.Topology.Kind.(schema.FieldTopology)
			k.Range /= 2
			c.Topology.Kind = k
		},
	} {
		before, err := topology.New(s)
		require.NoError(t, err)
		c := s.Clone()
		change(c)
		got, err := topology.New(c)
		require.NoError(t, err)
		fresh, err := load.Bytes(c.TOML(), "x.toml")
		require.NoError(t, err)
		want, err := topology.New(fresh)
		require.NoError(t, err)
		assert.Equal(t, want.Contacts, got.Contacts, name)
		assert.NotEqual(t, before.Contacts, got.Contacts, name)
	}
}

func TestFieldWrittenOut(t *testing.T) {
	const extras = "[[links]]\nbetween = [\"n0\", \"n1\"]\nlatency = \"7ms\"\n[[links]]\nbetween = [\"n2\", \"n3\"]\nloss = \"50%\"\n"
	stations := nodeAt("n0", "0m", "0m") + nodeAt("n1", "400m", "0m") + nodeAt("n6", "10m", "0m") + nodeAt("n7", "9km", "0m")
	s := scenariotest.MustParse(t, crowd+sprint+"nodes = \"n2..n5\"\n"+stations+extras+gossips)
	x, ok := edit.ExplicitPlan(s)
	require.True(t, ok)
	assert.Equal(t, digestOf(t, s), digestOf(t, x))

	for _, text := range []string{crowd + stations + extras, crowd + walk + "speed = \"0.001m/s\"\n"} {
		s = scenariotest.MustParse(t, text+gossips)
		_, ok = edit.ExplicitPlan(s)
		require.False(t, ok)
		x, err := edit.Explicit(s)
		require.NoError(t, err)
		assert.Equal(t, digestOf(t, s), digestOf(t, x))
	}
}

func TestLinksInAField(t *testing.T) {
	const entry = "[[links]]\nbetween = [\"a\", \"b\"]\nlatency = \"7ms\"\n"
	area := field + "area = \"1m\"\n"
	for _, c := range []struct {
		name, text, links, warning string
		contacts                   int
	}{
		{"cable", field + nodeAt("a", "0m", "0m") + nodeAt("b", "9km", "0m"), "a>b b>a", "link added", 0},
		{"never in range", area + nodeAt("a", "0m", "0m") + nodeAt("b", "9km", "0m") + sprint + "nodes = \"b\"\n", "", "never in range", 0},
		{"in range later", area + nodeAt("a", "0m", "0m") + nodeAt("b", "200m", "0m") + sprint + "nodes = \"b\"\n", "a>b b>a", "", 2},
	} {
		s := scenariotest.MustParse(t, c.text+entry)
		m, err := topology.New(s)
		require.NoError(t, err)
		assert.Equal(t, c.links, scenariotest.Arrows(m), c.name)
		assert.Len(t, m.Contacts, c.contacts, c.name)
		assert.Contains(t, scenariotest.Warnings(s), c.warning, c.name)
		for _, l := range m.Links {
			assert.Equal(t, 7*time.Millisecond, l.Latency.Least(), c.name)
		}
	}
}

func TestBadFields(t *testing.T) {
	two := nodeAt("a", "0m", "0m") + nodeAt("b", "1m", "0m")
	for text, want := range map[string]string{
		"[topology]\nkind = \"field\"\nnodes = 2\narea = \"1km\"": "topology.range: is missing",
		strings.Replace(crowd, `"100m"`, "100", 1):                "has no unit",
		strings.Replace(crowd, `"100m"`, `"-1m"`, 1):              "allowed: 0.001m … 1000000km",
		strings.Replace(crowd, `"100m"`, `"100ell"`, 1):           "units: mm cm m km",
		strings.Replace(crowd, `"100m"`, `"1,5km"`, 1):            "has a decimal comma",
		field + "nodes = 2\narea = [\"1km\"]":                     "is not a list of two values",
		field + "nodes = 2\narea = [\"1km\", \"0m\"]":             "allowed: 0.001m … 1000000km",
		field:                                                "is empty; allowed: at least one node",
		field + "nodes = 2":                                  "n0 has no position",
		field + two + walk:                                   "random_waypoint needs an area",
		field + nodeAt("a", "1000001km", "0m"):               "is out of range",
		field + "[[node]]\nid = \"a\"\nlat = 1":              "required with lat",
		crowd + "[[node]]\nid = \"n0\"\nx = \"1m\"":          "required with x",
		field + nodeAt("a", "0m", "0m") + "lat = 1\nlon = 1": "can't be combined with lat and lon",
		field + two + nodeOnEarth("c", 1, 1):                 "but not for a",
		field + nodeOnEarth("c", 1, 1) + walk:                "unless a movement file has them too",
		"[topology]\nkind = \"line\"\nnodes = 2\n" + walk:    `requires a [topology] of kind = "field"`,
		crowd + walk + `speed = ["0m/s", "1m/s"]`:            "allowed: 0.001m/s … 100000m/s",
		crowd + walk + `speed = ["2m/s", "5km/h"]`:           "has a minimum above its maximum",
		crowd + walk + `speed = [1, 2]`:                      "entry 0 has no unit",
		crowd + walk + `pause = "-1s"`:                       "must not be negative",
		crowd + walk + `nodes = "n8"`:                        "is not a node",
		crowd + walk + walk:                                  "selects no node",
		crowd + strings.Repeat(walk+"nodes = \"n1\"\n", 2):   "moves n1, which mobility[0] also moves",
		field + "nodes = 10001\narea = \"100km\"\n" + walk:   "moves 10001 nodes; allowed: at most 10000",
		crowd + walk + "[[adversary]]\nnodes = \"n0\"\nbehaviour = \"blackhole\"\nrejoin_after = \"1s\"": "can't be used with moving nodes",
	} {
		_, err := scenariotest.Parse(text)
		var problems schema.Errors
		if assert.ErrorAs(t, err, &problems, text) && assert.ErrorContains(t, err, want, text) {
			assert.Len(t, problems, 1, text)
		}
	}
}

func TestFieldsAboveTheLimits(t *testing.T) {
	testsize.FullOnly(t)
	for text, want := range map[string]string{
		field + "nodes = 2\narea = \"1mm\"\n" + walk + "speed = \"100000m/s\"\npause = \"0s\"":    "more than 4194304 legs",
		field + "nodes = 2100\narea = \"1m\"\n":                                                   "more than 2097152 pairs",
		field + "nodes = 1100\narea = \"1m\"\n" + walk:                                            "more than 524288 pairs",
		field + "nodes = 100\narea = \"400m\"\n" + walk + "speed = \"100000m/s\"\npause = \"0s\"": "more than 2097152 contacts",
	} {
		_, err := scenariotest.Parse(text)
		assert.ErrorContains(t, err, want)
	}
}

func TestFieldQuantitiesAreWrittenExactly(t *testing.T) {
	text := string(scenariotest.MustParse(t, crowd+nodeAt("n0", "-0.001mm", "2500m")+walk+"speed = [\"5km/h\", \"36km/h\"]\npause = \"0s\"").TOML())
	for _, line := range []string{`area = ["400m", "300m"]`, `x = "-0.000001m"`, `y = "2.5km"`, `speed = ["5km/h", "10m/s"]`, `pause = "0s"`} {
		assert.Contains(t, text, line)
	}
}
