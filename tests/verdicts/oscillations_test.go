package verdicts

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/verdict/expect"
)

// A failure shrinks to one honest node and a liar, and that scenario must pass after the fix.
func TestOscillationsNeedOnlyOneHonestNode(t *testing.T) {
	t.Parallel()
	const oneLie = `topology = { kind = "line", nodes = 2 }
handshake.auto = "all"
knowledge.facts = [{ id = "f", known_by = "*" }]
traffic = [{ kind = "facts", to = "each", arrivals = "periodic", interval = "3s", start = "1s" }]
adversary = [{ nodes = "n1", behaviour = "lie", at = "3s", until = "5s" }]
`
	for _, c := range []struct{ setting, verdict string }{
		{"", expect.Failed},
		{"trust.strikes = 1", expect.Passed},
		{`link.loss = "100%"`, expect.Vacuous},
	} {
		assert.Equal(t, c.verdict, resultOf(t, oneLie+c.setting, `always = "trust.oscillations == 0"`).Verdict, c.setting)
	}
}
