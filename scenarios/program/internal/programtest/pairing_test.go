package programtest

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/rerun"
	"meshsim/scenarios/run"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

// TestStrayLine checks that a stray line fails the run wherever it comes, and that the failure
// file and the trace repeat that failure. In mode app, n1 is asked only start.
func TestStrayLine(t *testing.T) {
	testsize.FullOnly(t)
	const crash = "[[fault]]\nkind = \"crash\"\nnodes = [\"n1\"]\nat = \"5s\"\n"
	for _, c := range []struct{ name, node, behaviour, more, want string }{
		{"shifts later answers", "n3", "stray", "", "debugging print"},
		{"at the last question", "n1", "stray-first", "", "debugging print"},
		{"before a restart", "n1", "stray-first", crash + `until = "6s"`, "debugging print"},
		{"before a final crash", "n1", "stray-first", crash, "debugging print"},
		{"after stop", "n3", "answers-stop-twice", "", "printed {} without being asked"},
		{"between numbered answers", "n3", "numbered-stray", "", "(question 2), printed {} without the request number"},
		{"before numbered answers", "n3", "numbered-stray-first", "", "debugging print"},
		{"after numbered answers", "n3", "numbered-stray-last", "", "printed {} without the request number"},
		{"wrong number", "n3", "misnumbered", "", "answered request 1 instead of 2"},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			s := withProgram(t, c.node, "app", c.behaviour, c.more)
			checkFailure(t, s, c.node, c.want)

			var b bytes.Buffer
			mustRun(t, s, scenarios.Options{Trace: func(names []string) (*trace.Writer, error) {
				h, err := run.TraceHeader(s)
				require.NoError(t, err)
				f, err := run.TraceFilter(s, "all", 0, 0, nil)
				require.NoError(t, err)
				return trace.NewWriter(&b, names, h, f)
			}})
			r, err := trace.NewReader(&b)
			require.NoError(t, err)
			replayed, err := rerun.Trace(r, scenarios.Options{})
			require.NoError(t, err)
			assert.True(t, replayed.Same, "%+v", replayed.FirstDifference)
		})
	}
}

func TestNumbersAndAnAnswerToStopChangeNoDigest(t *testing.T) {
	t.Parallel()
	want := mustRun(t, withProgram(t, "n3", "app", "plain", ""), scenarios.Options{})
	for _, behaviour := range []string{"numbered", "answers-stop"} {
		got := mustRun(t, withProgram(t, "n3", "app", behaviour, ""), scenarios.Options{})
		assert.Empty(t, got.Program, behaviour)
		assert.Equal(t, want.Digest, got.Digest, behaviour)
	}
}
