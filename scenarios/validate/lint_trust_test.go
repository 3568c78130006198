package validate_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/scenariotest"
)

// TestLintOfWhoCanNeverTrust: four nodes in a line, where n0, n1 and n2 know a fact that
// each proposes to all others.
func TestLintOfWhoCanNeverTrust(t *testing.T) {
	t.Parallel()
	never := func(n, of int, why string) string {
		return fmt.Sprintf("x.toml:6: warning: traffic[0]: can never convince the destination for %d of the %d ordered pairs (%.3g %%) whose source knows a fact, such as %s (if intended, add an expectation on trust.levels.trusted)", n, of, 100*float64(n)/float64(of), why)
	}
	const fact = "[[traffic]]\nkind = \"facts\"\nto = \"each\"\nrate = \"1/s\"\n[[knowledge.facts]]\nid = \"f1\"\n"
	const three = fact + "known_by = [\"n0\", \"n1\", \"n2\"]\n"
	const everyone = fact + "known_by = [\"*\"]\n"
	const all = "[handshake]\nauto = \"all\"\n"
	const neighbours = "[handshake]\nauto = \"neighbours\"\n"
	for _, c := range []struct{ name, text, want string }{
		{"everybody knows", everyone + all, ""},
		{"who knows nothing trusts nobody to ask", three + all, never(3, 9, "n0 → n3, where the destination can't verify any of the source's facts")},
		{"two anchors confirm it", three + all + "[trust]\nanchors = [\"n1\", \"n2\"]\n", ""},
		{"nobody is asked", three + all + "[trust]\nverify = \"local\"\nanchors = [\"n1\", \"n2\"]\n", never(1, 9, "n0 → n3, where the destination can't verify any of the source's facts")},
		{"three would have to confirm it", three + all + "[trust]\nquorum = 3\nanchors = [\"n1\", \"n2\"]\n", never(1, 9, "n0 → n3, where the destination can't verify any of the source's facts")},
		{"one that is mistaken", three + "wrong_at = [\"n2\"]\n" + all + "[trust]\nverify = \"local\"\n", never(7, 9, "n0 → n2, where the destination can't verify any of the source's facts")},
		{"meant", three + all + "[trust]\nverify = \"local\"\n[[expect]]\nat_end = \"trust.levels.probing > 0\"\n", ""},
		{"neighbours meet", everyone + neighbours, never(6, 12, "n0 → n2, which never complete a handshake")},
		{"some more do", everyone + neighbours + "[[traffic]]\nkind = \"handshakes\"\nfrom = \"n0\"\nto = \"n2\"\nrate = \"1/s\"\n", never(4, 12, "n0 → n3, which never complete a handshake")},
		{"all meet by and by", everyone + neighbours + "[trust]\nintroductions = \"meet\"\n", ""},
		{"all are told of all", everyone + neighbours + "[trust]\nintroductions = \"tell\"\n", never(6, 12, "n0 → n2, where the destination can't verify any of the source's facts")},
		{"an operator introduces", everyone + neighbours + "[[action]]\nkind = \"introduce\"\nat = \"1s\"\nnode = \"n1\"\npeer = \"n0\"\nsubject = \"n2\"\n", never(6, 12, "n2 → n0, where the destination can't verify any of the source's facts")},
		{"anchors", everyone + neighbours + "[trust]\nanchors = [\"n0\", \"n2\", \"n3\"]\n", never(1, 12, "n1 → n3, which never complete a handshake")},
		{"liars", everyone + neighbours + "[[adversary]]\nnodes = [\"n1\"]\nbehaviour = \"replay\"\n", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			s, err := scenariotest.Parse(scenariotest.Line("4") + c.text)
			require.NoError(t, err)
			assert.Equal(t, c.want, scenariotest.Warnings(s))
		})
	}
}
