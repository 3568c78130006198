package validate_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/tests/scenariotest"
	"meshsim/verdict/expect"
)

// Each case is run, and fails exactly if it has a warning. The remedies follow their warnings.
func TestWarningsAboutSegmentsAndChunks(t *testing.T) {
	t.Parallel()
	message := func(keys string) string {
		return `link.bandwidth = "1Mbit/s"
session.enabled = true
expect = [{ at_end = "traffic.delivery_ratio == 1" }]
traffic = [{ from = "n0", arrivals = "periodic", interval = "1s", count = 1, ` + keys + " }]\n"
	}
	const records = `traffic = [{ kind = "reflections", from = "n0", arrivals = "periodic", interval = "1s", start = "1s", count = 10 }]
fault = [{ kind = "isolate", nodes = "n2", at = "500ms", until = "15s" }]
expect = [{ at_end = "memory.completeness == 1" }]
`
	large := message(`to = "n1", size = "300kB"`)
	const (
		whole   = "session.mtu = 400000\n"
		clears  = "session.on_reconnect = 'clear'\n"
		hasty   = "session.heartbeat = '250ms'\n"
		fragile = whole + clears + hasty
	)
	twoHops := strings.Replace(message(`to = "n2", size = "100kB"`), "traffic.delivery_ratio == 1", "sessions.closed == 0", 1)
	for _, c := range []struct{ text, warning string }{
		{large, ""},
		{large + whole + hasty, ""},
		{large + fragile, `; raise it to "4.9s" and heartbeat to "1.3s"`},
		{large + fragile + "session.heartbeat_timeout = '4.9s'", ""},
		{large + whole + clears + "session.heartbeat_timeout = '4.9s'\nsession.heartbeat = '1.3s'", ""},
		{large + clears + hasty + "session.mtu = 1500", ""},
		{message(`to = "n1", size = "100kB"`) + fragile, ""},
		{twoHops + fragile, "from n0 to n2"},
		{message(`to = "n1", kind = "requests", reply_size = "300kB"`) + fragile, "from n1 to n0"},
		{large + "link.mtu = 500", "only for links with an mtu of at least 512"},
		{records + "link.mtu = 1500", ""},
		{records + "link.mtu = 300", "raise the mtu to 370"},
		{records + "link.mtu = 370", ""},
	} {
		text := "duration = '1m'\ntopology = { kind = 'line', nodes = 3 }\n" + c.text
		s, err := load.Bytes([]byte(text), "x.toml")
		require.NoError(t, err)
		assert.Equal(t, c.warning == "", len(run.InputWarnings(s)) == 0, "%s\n%v", text, run.InputWarnings(s))
		assert.Contains(t, fmt.Sprint(run.InputWarnings(s)), c.warning, text)
		assert.Equal(t, c.warning == "", scenariotest.Run(t, s, scenarios.Options{}).Expectations[0].Verdict == expect.Passed, text)
	}
}

func TestRadioTimersAllowForFragments(t *testing.T) {
	t.Parallel()
	s, err := load.Bytes([]byte(`version = 5
duration = "1h"
topology = { kind = "full", nodes = 2 }
radio.preset = "long_fast"
session.enabled = true
traffic = [{ from = "n0", interval = "1s", count = 1, size = "20kB" }]`), "x.toml")
	require.NoError(t, err)
	assert.Contains(t, fmt.Sprint(run.InputWarnings(s)), "a segment and its acknowledgement, which is about 39s")
}
