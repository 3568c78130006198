package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
	"meshsim/verdict/failure"
)

const triangle = `name = "tri"
duration = "1s"
topology = { kind = "ring", nodes = 3 }
traffic = [{ from = "n0", to = "n1", rate = "20/s" }]
`

// forEachForm calls test with the arguments of each form of `run`, in a folder that has the scenario as s.toml.
func forEachForm(t *testing.T, text string, test func(t *testing.T, args ...string)) {
	const failures = " --set each_failure.at=500ms"
	for _, form := range []string{
		"", " --runs 2", failures, failures + " --runs 2",
		" other.toml", " other.toml --runs 2", " other.toml" + failures, " other.toml --runs 2" + failures,
	} {
		t.Run(form, func(t *testing.T) {
			scenario(t, "s.toml", text)
			write(t, "other.toml", strings.Replace(text, `"tri"`, `"other"`, 1))
			test(t, strings.Fields("run s.toml"+form)...)
		})
	}
}

func TestEveryFormOfRunSavesACrashForItsPage(t *testing.T) {
	testsize.FullOnly(t)
	forEachForm(t, triangle, func(t *testing.T, args ...string) {
		got := ownWith(lost{crash: true}, append(args, "--html")...)
		assert.Equal(t, exitInternal, got.status, got.stderr)
		assert.FileExists(t, "tri-1.fail.toml")
	})
}

func TestNoFormOfRunPassesARecordedProperty(t *testing.T) {
	testsize.FullOnly(t)
	recorded := triangle + "record = { engine = 1, failure = '" + failure.PropertyPrefix + "too slow' }\n"
	forEachForm(t, recorded, func(t *testing.T, args ...string) {
		got := meshsim(append(args, "--json")...)
		assert.Equal(t, exitVacuous, got.status, got.stderr)
		assert.Contains(t, got.stdout, "only go test can check it")
	})
}

func TestEveryFormOfRunReportsAnUnwritableFolder(t *testing.T) {
	testsize.FullOnly(t)
	forEachForm(t, triangle+`expect = [{ at_end = "traffic.sent > 1000" }]`, func(t *testing.T, args ...string) {
		args = append(args, "--no-rerun", "--out", "s.toml/x")
		got := meshsim(append(args, "--json")...)
		assert.Equal(t, exitBadInput, got.status)
		assert.Equal(t, false, document(t, got.stdout)["ok"])
		assert.Contains(t, got.stdout, "can't create this folder")

		got = meshsim(args...)
		assert.Equal(t, exitBadInput, got.status)
		assert.Regexp(t, `tri: failed|bad input +s.toml`, got.stdout)
	})
}

func TestFailureFilesDontDependOnTheWorkers(t *testing.T) {
	const fails = triangle + `expect = [{ at_end = "traffic.sent > 100000" }]`
	saved := func(workers string) map[string]string {
		scenario(t, "slow.toml", strings.Replace(fails, `"1s"`, `"200s"`, 1))
		write(t, "quick.toml", fails)
		got := meshsim("run", "slow.toml", "quick.toml", "--workers", workers)
		require.Equal(t, exitFailed, got.status, got.stderr)
		names, err := filepath.Glob("*.fail.toml")
		require.NoError(t, err)
		texts := map[string]string{}
		for _, name := range names {
			text, err := os.ReadFile(name)
			require.NoError(t, err)
			texts[name] = string(text)
			assert.Contains(t, texts[name], `name = "tri"`, "no scenario is renamed")
			assert.Contains(t, got.stdout, "wrote "+name)
		}
		return texts
	}
	one := saved("1")
	assert.Len(t, one, 2)
	assert.Equal(t, one, saved("2"))
}
