package topology_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/edit"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/validate"
	"meshsim/tests/scenariotest"
)

const labelledLinks = "source,target,latency_ms,loss,Medium,Duct\na,b,1,1%,fibre,north\nb,c,2,1%,lte,\nc,d,3,1%,LTE,north\n"

func TestWhereChangesTheSelectedLinks(t *testing.T) {
	t.Parallel()
	for entries, want := range map[string]string{
		`{ where = { Medium = "lte" }, loss = "5%" }`:                                 "a>b 1ms 1% 0, b>c 2ms 5% 0, c>d 3ms 5% 0",
		`{ where = { Medium = "lte", Duct = "north" }, loss = "5%" }`:                 "a>b 1ms 1% 0, b>c 2ms 1% 0, c>d 3ms 5% 0",
		`{ where = { Duct = "" }, loss = "5%" }`:                                      "a>b 1ms 1% 0, b>c 2ms 5% 0, c>d 3ms 1% 0",
		`{ where = {}, latency = "2x" }`:                                              "a>b 2ms 1% 0, b>c 4ms 1% 0, c>d 6ms 1% 0",
		`{ between = ["a", "b"], latency = "0.5x" }`:                                  "a>b 500µs 1% 0, b>c 2ms 1% 0, c>d 3ms 1% 0",
		`{ where = { Duct = "north" }, loss = "5%" }, { where = {}, loss = "2%" }`:    "a>b 1ms 5% 0, b>c 2ms 2% 0, c>d 3ms 5% 0",
		`{ where = {}, latency = "2x" }, { where = { Duct = "" }, latency = "3x" }`:   "a>b 2ms 1% 0, b>c 12ms 1% 0, c>d 6ms 1% 0",
		`{ where = {}, latency = "2x" }, { between = ["a", "b"], latency = "7ms" }`:   "a>b 14ms 1% 0, b>c 4ms 1% 0, c>d 6ms 1% 0",
		`{ where = {}, latency = "9ms" }, { where = { Duct = "" }, latency = "2x" }`:  "a>b 9ms 1% 0, b>c 18ms 1% 0, c>d 9ms 1% 0",
		`{ where = {}, loss = "5%" }, { between = ["a", "b"], bandwidth = "8bit/s" }`: "a>b 1ms 5% 8, b>c 2ms 5% 0, c>d 3ms 5% 0",
	} {
		scenario := "links = [" + entries + "]\n" + tableScenario
		links, warnings := firstDirections(t, scenario, "l.csv", labelledLinks)
		assert.Equal(t, want, links, entries)
		assert.Empty(t, warnings, entries)

		s := scenariotest.MustParse(t, scenario, "l.csv", labelledLinks)
		assert.Empty(t, s.Origin().Unread, entries)
		listed, err := edit.Explicit(s)
		require.NoError(t, err)
		assert.Equal(t, meshOf(t, s).Links, meshOf(t, reloaded(t, listed)).Links, "applied once when written out: %s", entries)
	}
}

func meshOf(t *testing.T, s *schema.Scenario) *topology.Mesh {
	m, err := topology.New(s)
	require.NoError(t, err)
	return m
}

func reloaded(t *testing.T, s *schema.Scenario) *schema.Scenario {
	again, err := load.Bytes(s.TOML(), "again.toml")
	require.NoError(t, err, "%s", s.TOML())
	return again
}

func TestFactorScalesADistributionAndAGeographicLatency(t *testing.T) {
	t.Parallel()
	const pair = `topology = { kind = "line", nodes = 2 }
node = [{ id = "a", lat = 0, lon = 0 }, { id = "b", lat = 0, lon = 1 }]
links = [{ where = {}, latency = "2x" }]
`
	for link, want := range map[string]schema.Latency{
		`{ latency = { lognormal = ["10ms", 0.5] } }`: schema.Lognormal(20*time.Millisecond, 500_000_000),
		`{ latency = { uniform = ["1ms", "3ms"] } }`:  schema.Uniform(2*time.Millisecond, 6*time.Millisecond),
		`{ geo = true }`: schema.Constant(2 * 556 * time.Microsecond), // 111.2 km
	} {
		assert.Equal(t, want, scenariotest.Mesh(t, pair+"link = "+link).Links[0].Latency, link)
	}
}

func TestWhereLeavesRadioLinksTheirAirTime(t *testing.T) {
	t.Parallel()
	const radios = "topology = { kind = 'line', nodes = 3 }\nradio = { preset = 'wifi' }\n"
	const wire = "{ between = ['n1', 'n2'], wired = true }"
	want := scenariotest.Mesh(t, radios+"link = { loss = '5%', latency = '8ms' }\nlinks = ["+wire+"]")
	got := scenariotest.Mesh(t, radios+"links = [{ where = {}, loss = '5%', latency = '4ms' }, { where = {}, latency = '2x' }, "+wire+"]")
	assert.Equal(t, want.Links, got.Links)
}

func TestWhereSelectsTheLinksOfFaultsAndFailures(t *testing.T) {
	t.Parallel()
	const scenario = tableScenario + `
fault = [{ kind = "link_down", at = "0s", links = [{ where = { Duct = "north" } }, "b->c"] }]
each_failure = { at = "0s", links = { all_but = { where = { Medium = "lte" } } } }
`
	s := scenariotest.MustParse(t, scenario, "l.csv", labelledLinks)
	assert.Contains(t, string(s.TOML()), `links = { all_but = { where = { Medium = "lte" } } }`)
	listed, err := edit.Explicit(s)
	require.NoError(t, err)
	listed = reloaded(t, listed)
	assert.Equal(t, schema.LinkSet{"a<->b", "c<->d", "b->c"}, listed.Faults[0].Kind.(schema.LinkDown).Links)
	assert.EqualValues(t, schema.AllBut("b<->c", "c<->d"), listed.EachFailure.Links)
}

func TestMistakesWithWhereAndFactors(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		`links = [{ where = { Medium = "dsl" }, loss = "5%" }]`:                           `selects no link; "Medium" has "fibre", "lte"`,
		`links = [{ where = { Medum = "lte" }, loss = "5%" }]`:                            `(did you mean "Medium"?)`,
		`links = [{ where = { loss = "1%" }, loss = "5%" }]`:                              `no text column`,
		`links = [{ where = {}, between = ["a", "b"] }]`:                                  `can't be combined with between`,
		`links = [{ where = {}, wired = true }]`:                                          `can't be combined with wired`,
		`links = [{ where = {}, latency = "0x" }]`:                                        `is out of range`,
		`links = [{ where = {}, latency = "1000000x" }, { where = {}, latency = "99x" }]`: `would exceed 24h`,
		`fault = [{ kind = "hold", at = "0s", links = { where = { Duct = "x" } } }]`:      `selects no link`,
		`each_failure = { at = "0s", links = { where = { Duct = "x" } } }`:                `selects no link`,
		`traffic = [{ rate = "3x" }]`:                                                     `needs a table of flows`,
	} {
		_, err := scenariotest.Parse(text+"\n"+tableScenario, "l.csv", labelledLinks)
		assert.ErrorContains(t, err, want, text)
	}
}

func TestAValueThatWhereReplacesEverywhereIsUnread(t *testing.T) {
	t.Parallel()
	for text, key := range map[string]string{
		`links = [{ where = {}, loss = "2%" }, { where = { Medium = "lte" }, loss = "5%" }]`: "links[1].loss",
		`links = [{ between = ["a", "b"], loss = "2%" }, { where = {}, loss = "5%" }]`:       "links[0].loss",
		"links = [{ where = {}, corrupt = '2%' }]\nlink.corrupt = '1%'":                      "link.corrupt",
		`traffic = [{ file = "once.csv", rate = "3x" }]`:                                     "traffic[0].rate",
	} {
		s := scenariotest.MustParse(t, text+"\n"+tableScenario, "l.csv", labelledLinks, "once.csv", "source,destination,start\na,b,0s\n")
		assert.Len(t, s.Origin().Unread, 1, text)
		assert.True(t, validate.IsUnread(s, key), text)
	}
}

func TestFactorMultipliesTheRatesOfFlows(t *testing.T) {
	t.Parallel()
	const scenario = tableScenario + "traffic = [{ file = 'f.csv', rate = '3x' }]\n"
	s := scenariotest.MustParse(t, scenario, "l.csv", labelledLinks, "f.csv", "source,destination,rate\na,b,2/s\na,c,20/m\na,d,1/h\n")
	assert.Empty(t, s.Origin().Unread)
	assert.Contains(t, string(s.TOML()), `rate = "3x"`)
	s.Traffic[0].Class = "edited" // so that the rows are written out
	var rates []string
	for line := range strings.Lines(string(s.TOML())) {
		if strings.HasPrefix(line, "rate") {
			rates = append(rates, strings.TrimSpace(line))
		}
	}
	assert.Equal(t, `[rate = "6/s" rate = "1/s" rate = "3/h"]`, fmt.Sprint(rates))

	s = scenariotest.MustParse(t, scenario, "l.csv", labelledLinks, "f.csv", "source,destination,start,interval\na,b,0s,300ms\n")
	assert.Empty(t, s.Origin().Unread)
	flows, err := topology.Flows(s, meshOf(t, s), 0)
	require.NoError(t, err)
	assert.Equal(t, 100*time.Millisecond, flows[0].Interval)
}
