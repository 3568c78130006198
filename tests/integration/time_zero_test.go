package integration

import (
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/edit"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

func loadTables(t *testing.T, scenario string, files map[string]string) *schema.Scenario {
	t.Helper()
	folder := fstest.MapFS{"s.toml": {Data: []byte(scenario)}}
	for name, text := range files {
		folder[name] = &fstest.MapFile{Data: []byte(text)}
	}
	s, err := load.File(folder, "s.toml")
	require.NoError(t, err)
	return s
}

// runTables returns the timetable of a run, and the text of its warnings.
func runTables(t *testing.T, s *schema.Scenario) (all timetable, warnings string) {
	t.Helper()
	r, err := run.Run(s, scenarios.Options{Sinks: []trace.Sink{&all}})
	require.NoError(t, err)
	for _, w := range r.AllWarnings {
		warnings += w.Name + ": " + w.Text + "\n"
	}
	return all, warnings
}

func TestWarningSaysThatSharedTimeZeroMovesFileOutOfRun(t *testing.T) {
	t.Parallel()
	const days = "version = 5\ntopology = { kind = 'ring', nodes = 4 }\ntraffic = [{ file = 'mon.csv' }, { file = 'tue.csv' }]\n"
	files := map[string]string{
		"mon.csv": "time,source,destination\n2026-03-02T09:00:00Z,n0,n1\n",
		"tue.csv": "time,source,destination\n2026-03-03T08:00:00Z,n2,n3\n",
	}
	sent, warnings := runTables(t, loadTables(t, days+"duration = '60s'", files))
	require.Len(t, sent, 1)
	require.Regexp(t, `shifted.*all of its times fall after the end of the run.*--assume tue.csv:begins=0s`, warnings)

	sent, warnings = runTables(t, loadTables(t, days+"duration = '23h'", files))
	require.Len(t, sent, 2)
	require.Contains(t, warnings, ":shifted")
	require.NotContains(t, warnings, "after the end of the run")

	sent, warnings = runTables(t, loadTables(t, days+"duration = '60s'\nassume = ['tue.csv:begins=0s']", files))
	require.Len(t, sent, 2)
	require.NotContains(t, warnings, "tue.csv")
}

// Shrinking and the oracles remove traffic. The other files must stay where they were, also in the saved scenario.
func TestFilesStayShiftedWithoutFileThatSetsTimeZero(t *testing.T) {
	t.Parallel()
	const scenario = "version = 5\nduration = '3h'\ntopology = { kind = 'contacts', path = 'plan.csv' }\n" +
		"traffic = [{ file = 'old/log.csv' }, { file = 'log.csv' }]\n"
	for _, early := range []string{"time,source,destination\n06:00,a,b\n", "time,source,destination,class\n06:00,a,b,alarm\n"} {
		files := map[string]string{
			"old/log.csv": early,
			"plan.csv":    "source,target,start,end\na,b,07:00,08:00\n",
			"log.csv":     "time,source,destination\n07:30,b,a\n",
		}
		s := loadTables(t, scenario, files)
		require.NotContains(t, string(s.TOML()), "begins")
		whole, _ := runTables(t, s)

		listed, ok := edit.ExplicitPlan(s)
		require.True(t, ok)
		got, warnings := runTables(t, listed)
		require.Equal(t, whole, got)
		require.NotContains(t, warnings, "was not used")

		s.Traffic = s.Traffic[1:]
		got, _ = runTables(t, s)
		require.Equal(t, whole[1:], got)
		got, _ = runTables(t, loadTables(t, string(s.TOML()), files))
		require.Equal(t, whole[1:], got)
	}
}

func TestStopInYear9999MeansNoEnd(t *testing.T) {
	t.Parallel()
	const scenario = "version = 5\nduration = '25s'\ntopology = { kind = 'line', nodes = 2 }\ntraffic = [{ file = 'f.csv' }]"
	const table = "source,destination,interval,start,stop,class\nn0,n1,10s,2026-03-02 09:00,9999-12-31 00:00,alarm\n"
	sent, _ := runTables(t, loadTables(t, scenario, map[string]string{"f.csv": table}))
	require.Len(t, sent, 3)
}

func TestFileWithoutZoneIsNotAlignedWithZonedOne(t *testing.T) {
	t.Parallel()
	const scenario = "version = 5\nduration = '3h'\ntopology = { kind = 'line', nodes = 2 }\n" +
		"traffic = [{ file = 'zoned.csv' }, { file = 'local.csv' }]"
	_, warnings := runTables(t, loadTables(t, scenario, map[string]string{
		"zoned.csv": "time,source,destination\n2026-03-02T09:00:00Z,n0,n1\n",
		"local.csv": "time,source,destination\n2026-03-02 10:00:00,n1,n0\n",
	}))
	require.Contains(t, warnings, ":unaligned")
	require.NotContains(t, warnings, ":shifted")
}
