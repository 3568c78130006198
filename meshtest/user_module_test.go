package meshtest_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/internal/testcache"
	"meshsim/tests/testsize"
)

// userModule is a module outside the repository, with the files of testdata/user.
type userModule string

func newUserModule(t *testing.T) userModule {
	root, err := filepath.Abs("..")
	require.NoError(t, err)
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS("testdata/user")))
	for _, name := range []string{"go.mod", "go.sum"} {
		text, err := os.ReadFile(filepath.Join(root, name))
		require.NoError(t, err)
		// A path below meshsim lets the module import testsize.
		head := "module meshsim/user\nrequire meshsim v0.0.0\nreplace meshsim => \"" + root + "\"\n"
		text = []byte(strings.Replace(string(text), "module meshsim\n", head, 1))
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), text, 0o666))
	}
	old := time.Now().Add(-time.Hour) // Go doesn't cache a test that reads a new file
	require.NoError(t, os.Chtimes(filepath.Join(dir, "calm.toml"), old, old))
	return userModule(dir)
}

// run returns the output of a shell command that must end with a status. The command inherits none of rapid's variables.
func (m userModule) run(t *testing.T, status int, line string) string {
	t.Helper()
	cmd := exec.Command("sh", "-c", line)
	cmd.Dir = string(m)
	cmd.Env = slices.DeleteFunc(os.Environ(), func(v string) bool { return strings.HasPrefix(v, "RAPID_") })
	// -count would disable the cache, and -trimpath would find the results of earlier copies of the module.
	// The other flags let Go reuse compiled packages.
	flags := regexp.MustCompile(`-count=\d+|-trimpath\S*`).ReplaceAllString(os.Getenv("GOFLAGS"), "")
	cmd.Env = append(cmd.Env, "GOWORK=off", "GOPROXY=off", "GOFLAGS="+flags)
	out, _ := cmd.CombinedOutput()
	require.Equal(t, status, cmd.ProcessState.ExitCode(), "%s\n%s", line, out)
	return string(out)
}

func TestNewSeedIsNeverCached(t *testing.T) {
	testsize.FullOnly(t)
	module := newUserModule(t)
	searches := map[string]string{"Sized": "./sized"}
	for _, name := range []string{"Check", "Trust", "Fuzz", "Scenarios", "Topologies", "Links", "Faults"} {
		searches[name] = "."
	}
	for name, pkg := range searches {
		t.Run(name, func(t *testing.T) {
			if name != "Check" {
				testsize.ExtraExample(t)
			}
			test := "go test -run '^Test" + name + "$' " + pkg
			require.NotContains(t, module.run(t, 0, test), "no tests to run")
			require.Contains(t, module.run(t, 0, test), "(cached)")
			assert.NotContains(t, module.run(t, 0, "RAPID_SEED=211 "+test), "(cached)")
			if name == "Check" || name == "Sized" { // the others share the code of Check
				assert.NotContains(t, module.run(t, 0, "RAPID_STEPS=7 "+test), "(cached)")
			}
		})
	}
}

func TestAllVariablesOfRapidAreKnown(t *testing.T) {
	testsize.FullOnly(t)
	dir, err := exec.Command("go", "list", "-f", "{{.Dir}}", "pgregory.net/rapid").Output()
	require.NoError(t, err)
	source, err := os.ReadFile(filepath.Join(strings.TrimSpace(string(dir)), "engine.go"))
	require.NoError(t, err)
	assert.ElementsMatch(t, regexp.MustCompile(`RAPID_\w+`).FindAllString(string(source), -1), testcache.RapidVariables())
}

func TestNamedCommandListsTheOmittedCases(t *testing.T) {
	testsize.FullOnly(t)
	module := newUserModule(t)
	hint := regexp.MustCompile(`to see more cases and events.*: (.* explain (\S+) -v)\n`)
	follow := func(t *testing.T, name, program string) (file string) {
		log := module.run(t, 1, "go test -run '^"+name+"$' -rapid.nofailfile")
		require.Contains(t, log, "2 of 5 omitted")
		assert.NotContains(t, log, "-v lists")
		found := hint.FindStringSubmatch(log)
		require.NotNil(t, found, log)
		assert.True(t, strings.HasPrefix(found[1], program+" explain"), found[1])
		explanation := module.run(t, 0, `PATH="$PWD:$PATH" `+found[1])
		assert.Regexp(t, `counted by trust.missed_liars:\n(.* rates .*\n(.*#.*\n)*){5}`, explanation)
		return found[2]
	}
	failure := follow(t, "TestMissedWithOwnRule", "go run .")
	if !testsize.AllExamples {
		return
	}
	module.run(t, 0, "go build -o meshsim meshsim/cmd/meshsim")
	follow(t, "TestMissed", "meshsim")
	follow(t, "TestMissedInCheck", "go run .")
	module.run(t, 0, "go run . keep "+failure)
	assert.Contains(t, follow(t, "TestMissedWithOwnRule", "go run ."), ".kept.toml")
}
