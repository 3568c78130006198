package topology_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/tests/scenariotest"
)

const rateHeader = "source,target,latency_ms,bandwidth\n"

func allowing(entries string) string {
	return fmt.Sprintf("allow_warnings = [%s]\n%s", entries, networkAt("l.csv"))
}

func TestAcceptedGuessBecomesAnAssumption(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		entries, table, links string
		assume                []string
	}{
		{"'file:l.csv:loss:no_unit=fraction'", lossHeader + "a,b,5,0.5", "a>b 5ms 50% 0", []string{"l.csv:loss=fraction"}},
		{"'file:l.csv:loss:no_unit'", lossHeader + "a,b,5,1", "a>b 5ms 1% 0", []string{"l.csv:loss=percent"}},
		{"'file:l.csv:bandwidth:no_unit'", rateHeader + "a,b,5,2500", "a>b 5ms 0% 2500", []string{"l.csv:bandwidth=bit/s"}},
		{"'file:l.csv:bandwidth:no_unit=mbit/s', 'file:l.csv:loss:no_unit=fraction'",
			"source,target,latency_ms,loss,bandwidth\na,b,5,0.1,54",
			"a>b 5ms 10% 54000000", []string{"l.csv:loss=fraction", "l.csv:bandwidth=Mbit/s"}},
	} {
		s := scenariotest.MustParse(t, allowing(c.entries), "l.csv", c.table)
		assert.ElementsMatch(t, c.assume, s.Assume)
		assert.Empty(t, s.AllowWarnings)
		assert.Contains(t, s.MigrationNote(), c.assume[0])
		links, warnings := firstDirections(t, allowing(c.entries), "l.csv", c.table)
		assert.Equal(t, c.links, links)
		assert.NotContains(t, warnings, "no unit")
	}
}

func TestEntryForAColumnOrFileBecomesAnAssumptionAndStays(t *testing.T) {
	t.Parallel()
	for _, entry := range []string{"file:l.csv:loss", "file:l.csv"} {
		s := scenariotest.MustParse(t, allowing("'"+entry+"'"), "l.csv", lossHeader+"a,b,5,0.5")
		s, err := load.With(s, schema.WithSet("seed=2"))
		require.NoError(t, err)
		assert.Equal(t, []string{"l.csv:loss=fraction"}, s.Assume)
		assert.Equal(t, []string{entry}, s.AllowWarnings)
	}
}

func TestAcceptedColumnOfMixedUnitsKeepsItsValues(t *testing.T) {
	t.Parallel()
	s := scenariotest.MustParse(t, allowing("'file:l.csv:bandwidth:no_unit'"), "l.csv", rateHeader+"a,b,5,100\nb,c,5,100000000")
	m, err := topology.New(s)
	require.NoError(t, err)
	require.NotEmpty(t, m.Links)
	for _, l := range m.Links {
		assert.EqualValues(t, 100_000_000, l.Bandwidth)
	}
}

func TestEntrySettlesNoOtherGuess(t *testing.T) {
	t.Parallel()
	for entry, table := range map[string]string{
		"'file:l.csv:loss:no_unit=percent'":  lossHeader + "a,b,5,0.5",
		"'file:m.csv:loss:no_unit=fraction'": lossHeader + "a,b,5,0.5",
		"'file:l.csv:loss:no_unit'":          "source,target,loss,bandwidth\na,b,0.1,54",
	} {
		_, err := scenariotest.Parse(allowing(entry), "l.csv", table)
		assert.ErrorContains(t, err, "has no unit", entry)
	}
}

func TestStaleEntryChangesNoValue(t *testing.T) {
	t.Parallel()
	links, _ := firstDirections(t, allowing("'file:l.csv:bandwidth:no_unit=mbit/s'"), "l.csv", rateHeader+"a,b,5,54000000")
	assert.Equal(t, "a>b 5ms 0% 54000000", links)

	s := scenariotest.MustParse(t, allowing("'file:l.csv:bandwidth:no_unit=mbit/s'"),
		"l.csv", rateHeader+"a,b,5,54", "new/l.csv", rateHeader+"a,b,5,11000000")
	s, err := load.With(s, schema.WithSet("topology.path=new/l.csv"))
	require.NoError(t, err)
	m, err := topology.New(s)
	require.NoError(t, err)
	assert.EqualValues(t, 11_000_000, m.Links[0].Bandwidth)
}
