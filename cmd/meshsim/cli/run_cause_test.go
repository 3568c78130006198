package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/tests/testsize"
)

func TestJUnitHasTheCause(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "sad.toml", failing)
	for args, want := range map[string]int{"sad.toml": 1, "sad.toml -q": 1, "sad.toml --json": 1, ".": 1, "sad.toml --seeds 3..4": 1, ". --no-rerun": 0} {
		assert.Equal(t, exitFailed, meshsim(strings.Fields("run --junit r.xml "+args)...).status, args)
		assert.Equal(t, want, strings.Count(read(t, "r.xml"), ": it passes with the default link.loss"), args)
	}
}

func TestOneFailureTakesAtMost30Lines(t *testing.T) {
	testsize.FullOnly(t)
	const idleFault = "[[fault]]\nkind = 'link_down'\nlinks = ['n2-n3']\nat = '1ns'\nuntil = '2ns'\n[routing]\nstrategy = 'flood'\n"
	scenario(t, "sad.toml", failing+strings.Repeat("[[expect]]\nat_end = 'traffic.sent > 0'\n", 30)+idleFault)
	got := meshsim("run", "sad.toml")
	assert.LessOrEqual(t, strings.Count(got.stderr+got.stdout, "\n"), 30, got.stdout)
	for _, want := range []string{"\n  cause ", "30 other expectations", "it had no effect"} {
		assert.Contains(t, got.stdout, want)
	}
	full := meshsim("run", "sad.toml", "-v").stdout
	for _, rest := range []string{"traffic.sent > 0", "\n  traffic ", "\n  links ", "\n  time "} {
		assert.NotContains(t, got.stdout, rest)
		assert.Contains(t, full, rest)
	}
}

func TestEveryViewHasTheSameRows(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", `version = 5
duration = "6s"
topology = { kind = "line", nodes = 4 }
fault = [{ kind = "link_down", links = ["n1-n2"], at = "0s", until = "3s" }]
expect = [{ eventually = "route('n0', 'n3').up", by = "2s" }]`)
	screen := meshsim("run", "s.toml", "-v", "--no-file", "--junit", "r.xml").stdout
	page := visibleText(causeOnPage.FindString(meshsim("report", "s.toml", "--out", "-").stdout))
	var labels []string
	for _, row := range diagnosisOfRun(t, "s.toml").Advice {
		labels = append(labels, string(row.Kind))
		for _, view := range []string{screen, junitFailure(t, "r.xml"), page} {
			assert.Contains(t, view, row.Text)
		}
	}
	assert.Subset(t, labels, []string{"late", "trigger", "fix"})
}
