package cli

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/tests/testsize"
)

func TestPrintedCommandsAcceptALeadingDash(t *testing.T) {
	testsize.FullOnly(t)
	t.Chdir(t.TempDir())
	write(t, "-net.toml", `version = 5
name = "net"
duration = "1s"
topology = { kind = "line", nodes = 3 }
routing.max_hops = 1
traffic = [{ from = "n0", to = "n2", interval = "200ms" }]
expect = [{ at_end = "traffic.out_of_hops == 0" }]`)
	printed := regexp.MustCompile(` meshsim [a-z ]+ \S+\.toml.*`)
	for _, command := range []string{
		"run --no-file -- -net.toml",
		"run --out=-runs -- -net.toml",
		"shrink --out=-small -- -net.toml",
		"keep --out=-tests -- -small/net-1.min.fail.toml",
		"fuzz --seed 1 --runs 1 --out=-found -- -net.toml",
	} {
		got := meshsim(strings.Fields(command)...)
		suggestions := printed.FindAllString(got.stdout+got.stderr, -1)
		assert.NotEmpty(t, suggestions, command)
		for _, suggestion := range suggestions {
			next := runPrinted(t, suggestion, "")
			assert.Contains(t, []int{exitPassed, exitFailed}, next.status, "%s\n%s", suggestion, next.stderr)
		}
	}
}
