package explain_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/explain"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/trace"
)

// A message of a session is followed through its segments: one that is lost with the first is
// sent again, and acknowledged. One whose receiver is cut off is never heard of.
func TestExplainSegments(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		until, session string
		says           []string
	}{
		"sent again": {"500ms", "", []string{
			"a sends the message as segment 1", "lost on a → b", "a retransmits the message as segment 1", "b receives it", "a receives b's acknowledgement of segment 1",
		}},
		"cut off": {"3s", `heartbeat_timeout = "1s"`, []string{"a sends the message as segment 1", "lost on a → b", "1 segment sent, including retransmissions; a has heard nothing from b since"}},
		"fragments": {"500ms", "mtu = 993", []string{
			"a sends the fragment at byte 0 as segment 2", "a sends the fragment at byte 500 as segment 3", "a retransmits the fragment at byte 0 as segment 2",
			"acknowledgement of segment 2", "acknowledgement of segment 3",
		}},
	} {
		s, err := load.Bytes([]byte(`version = 5
duration = "3s"
[topology]
kind = "links"
[[links]]
between = ["a", "b"]
latency = "10ms"
[session]
enabled = true
`+test.session+`
[[traffic]]
from = "a"
to = "b"
arrivals = "periodic"
interval = "200ms"
count = 2
size = 1000
[[fault]]
kind = "partition"
groups = [["a"], ["b"]]
at = "150ms"
until = "`+test.until+`"
`), "segments.toml")
		require.NoError(t, err)
		p, err := explain.OfScenario(s, scenarios.Options{})
		require.NoError(t, err)
		var last trace.EnvelopeID
		_, err = p.Play(sinkFunc(func(e *trace.Event) {
			if e.Kind == trace.SessionOffer {
				last = e.ID
			}
		}))
		require.NoError(t, err)
		x, err := explain.ExplainEnvelope(p, last.String())
		require.NoError(t, err)
		require.Len(t, x.Accounts, 2)
		assert.Contains(t, x.Question, "MESSAGE t1/1 from a to b")
		var text []string
		for _, step := range x.Accounts[1].Steps {
			text = append(text, step.Text)
		}
		all := strings.Join(text, "\n")
		for _, says := range test.says {
			at := strings.Index(all, says)
			if assert.GreaterOrEqual(t, at, 0, "%s: %q in\n%s", name, says, all) {
				all = all[at:]
			}
		}
	}
}
