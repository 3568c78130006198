package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
	"meshsim/verdict/failure"
)

func TestNoReportSaysUnderWayIfEveryMessageArrived(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "leak.toml", `version = 5
name = "leak"
duration = "3s"
topology = { kind = "line", nodes = 2 }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "1s", count = 2 }]
expect = [{ name = "banned", at_end = "traffic.delivered == 0" }]`)
	const fuzz = "fuzz leak.toml --runs 1 "
	for _, args := range []string{fuzz + "--junit r.xml", fuzz + "--json", "shrink leak-1.fail.toml"} {
		got := meshsim(strings.Fields(args)...)
		require.Contains(t, got.stdout, "banned", got.stderr)
		assert.NotContains(t, got.stdout+got.stderr, failure.UnderWay, args)
	}
	for _, file := range []string{"r.xml", "leak-1.fail.toml"} {
		assert.NotContains(t, read(t, file), failure.UnderWay, file)
	}
}

func TestAStoredFailureWithMessagesUnderWayMatchesOneWithoutACause(t *testing.T) {
	stored := failure.Identity{Kind: failure.Expectation, Name: "banned", Expr: "traffic.delivered == 0", Cause: failure.UnderWay}
	recorded := failure.Read(stored.Title(), stored.Store(stored.Title()))
	for cause, matches := range map[string]bool{failure.UnderWay: true, "": true, "no_route": false} {
		found := stored
		found.Cause = cause
		assert.Equal(t, matches, recorded.Is(found, found.Title()), "cause %q", cause)
	}
}
