package validate_test

import (
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/tests/scenariotest"
	"meshsim/trace"
)

// firstSent notes when the first message is sent.
type firstSent struct{ at time.Duration }

func (f *firstSent) Emit(e *trace.Event) {
	if e.Kind == trace.EnvelopeSent {
		f.at = min(f.at, time.Duration(e.T))
	}
}

// When lint says that the first message would leave, it leaves in a longer run.
func TestLintKnowsTheFirstMessage(t *testing.T) {
	t.Parallel()
	s, err := scenariotest.Parse(scenariotest.Line("2") + "[[traffic]]\ninterval = \"1h\"\n")
	require.NoError(t, err)
	warning := scenariotest.Warnings(s)
	s.Duration = 2 * time.Hour
	first := &firstSent{math.MaxInt64}
	_, err = run.Run(s, scenarios.Options{Sinks: []trace.Sink{first}})
	require.NoError(t, err)
	assert.Contains(t, warning, schema.FormatDuration(first.at))
}
