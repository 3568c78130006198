package explain_test

import (
	"bytes"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// cut is a line whose last link fails for a second, with traffic in both directions.
const cut = `# Three in a line; the far link fails.
version = 5
name = "cut"
seed = 5
duration = "4s"
[topology]
kind = "line"
nodes = 4
[link]
latency = { uniform = { min = "4ms", max = "6ms" } }
loss = "2%"
[[traffic]]
name = "t"
kind = "messages"
rate = "20/s"
[[fault]]
name = "far"
kind = "link_down"
at = "1s"
until = "2s"
links = ["n2-n3"]
`

func mustLoad(t *testing.T, parts ...string) *schema.Scenario {
	t.Helper()
	s, err := load.Bytes([]byte(strings.Join(parts, "\n")), "test.toml")
	require.NoError(t, err)
	return s
}

func mustRun(t *testing.T, s *schema.Scenario, o scenarios.Options) *scenarios.Result {
	t.Helper()
	r, err := run.Run(s, o)
	require.NoError(t, err)
	return r
}

// record runs the scenario and returns its trace, line by line.
func record(t *testing.T, s *schema.Scenario, o scenarios.Options, filter trace.Filter) []string {
	t.Helper()
	var out bytes.Buffer
	header, err := run.TraceHeader(s)
	require.NoError(t, err)
	o.Trace = func(names []string) (*trace.Writer, error) { return trace.NewWriter(&out, names, header, filter) }
	mustRun(t, s, o)
	return strings.SplitAfter(out.String(), "\n")
}

var everything = trace.Filter{Level: trace.LevelAll}

func reader(t *testing.T, lines []string) *trace.Reader {
	t.Helper()
	r, err := trace.NewReader(strings.NewReader(strings.Join(lines, "")))
	require.NoError(t, err)
	return r
}

// stopAfter interrupts the run at the n-th poll.
func stopAfter(n int) func() bool {
	return func() bool { n--; return n < 0 }
}
