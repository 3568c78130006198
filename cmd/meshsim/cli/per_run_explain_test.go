package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/tests/testsize"
)

func TestCodeFromPerRunIsExplainedLikeAnyOther(t *testing.T) {
	testsize.FullOnly(t)
	const (
		cut     = `fault = [{ kind = "link_down", links = ["n1<->n2"], at = "4.8s" }]` + "\n"
		earlier = `fault = [{ kind = "link_down", links = "n1-n2", at = "3.5s" }]` + "\n"
		noDrops = `expect = [{ at_end = "traffic.lost_by.no_route == 0" }]`
	)
	for name, c := range map[string]struct {
		code       scenarios.Options
		more, want string
	}{
		"a loop":     {lineNodes("loop", true), cut, "how the loop n1 → n0 → n1 formed"},
		"an overlay": {protocolAt(1, reportsOverlay), "routing.strategy = 'distance_vector'\n" + earlier + noDrops, "no route"},
	} {
		t.Run(name, func(t *testing.T) {
			scenario(t, "s.toml", lineToN3+c.more)
			perRun := scenarios.Options{PerRun: func([]string) assemble.Code { return c.code.Code() }}
			require.Contains(t, withCode(c.code, "explain", "s.toml").unwrapped(), c.want)
			for _, command := range []string{"explain s.toml", "explain s.toml --json", "explain s.toml --route n0 n3"} {
				args := strings.Fields(command)
				assert.Equal(t, withCode(c.code, args...).stdout, withCode(perRun, args...).stdout, command)
			}
		})
	}
}
