package explain_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/explain"
	"meshsim/tests/scenariotest"
	"meshsim/trace"
)

func TestExplainUnreadMessage(t *testing.T) {
	s := scenariotest.MustParse(t, `topology = { kind = "line", nodes = 2 }
session = { enabled = true, read_interval = "5s" }
traffic = [{ from = "n0", arrivals = "periodic", interval = "100ms", count = 3 }]
fault = [{ kind = "crash", nodes = "n1", at = "2s" }]`)
	offer := firstEvent(t, s, func(e *trace.Event) bool { return e.Kind == trace.SessionOffer && e.N == 2 })
	x, err := explain.ExplainEnvelope(past(t, s), offer.ID.String())
	require.NoError(t, err)
	assert.Contains(t, textOf(x), "lost unread when n1 crashed at 2s")
}
