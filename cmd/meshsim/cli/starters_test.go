package cli

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/tests/testsize"
)

func TestTrustStarterPasses(t *testing.T) {
	testsize.FullOnly(t)
	t.Chdir(t.TempDir())
	require.Equal(t, 0, meshsim("scenario", "new", "trust.toml", "--example", "trust").status)
	got := meshsim("run", "trust.toml", "--strict", "--seeds", "1..4")
	assert.Equal(t, 0, got.status, got.stdout)
	assert.NotContains(t, got.stdout+got.stderr, "warning")
}

// The comment above each assertion names a setting that breaks it.
func TestTrustStarterFailsAsItsCommentsSay(t *testing.T) {
	testsize.FullOnly(t)
	t.Chdir(t.TempDir())
	text := meshsim("scenario", "new", "--example", "trust").stdout
	write(t, "trust.toml", text)
	breaks := regexp.MustCompile(`--set (\S+)\n\[\[expect]]\nname = "(.*)"`).FindAllStringSubmatch(text, -1)
	require.Len(t, breaks, 6)
	for _, b := range breaks {
		got := meshsim("run", "trust.toml", "--no-rerun", "--no-file", "--set", b[1])
		assert.Regexp(t, `failed +`+b[2], got.stdout)
	}
}

func TestFirstExamplesGiveNoWarning(t *testing.T) {
	testsize.FullOnly(t)
	t.Chdir(readmeExample(t))
	require.Zero(t, meshsim("scenario", "new", "plain.toml").status)
	require.Zero(t, meshsim("scenario", "new", "trust.toml", "--example", "trust").status)
	for _, file := range []string{"reroute.toml", "turncoat", "plain.toml", "trust.toml"} {
		got := meshsim("run", file)
		assert.Zero(t, got.status, file)
		assert.NotContains(t, got.stdout+got.stderr, "warning", file)
	}
}

func TestUnknownStarter(t *testing.T) {
	want := outcome{2, "", "meshsim: --example ../x: unknown example; allowed: trust failover\n"}
	assert.Equal(t, want, meshsim("scenario", "new", "--example", "../x"))
}

func TestPlainStarterPassesWithTheStrategiesThatItSuggests(t *testing.T) {
	testsize.FullOnly(t)
	t.Chdir(t.TempDir())
	require.Zero(t, meshsim("scenario", "new", "my.toml").status)
	line := regexp.MustCompile(`strategy = "(\w+)" +# also try: (.*)`).FindStringSubmatch(read(t, "my.toml"))
	require.NotNil(t, line)
	for _, strategy := range append(strings.Split(line[2], ", "), line[1]) {
		got := meshsim("run", "my.toml", "--strict", "--seeds", testsize.Pick("1..1", "1..5"), "--set", "routing.strategy="+strategy)
		assert.Zero(t, got.status, "%s: %s%s", strategy, got.stdout, got.stderr)
	}
}

func TestPlainStarterSurvivesGeneratedFaults(t *testing.T) {
	testsize.FullOnly(t)
	t.Chdir(t.TempDir())
	require.Zero(t, meshsim("scenario", "new", "my.toml").status)
	got := meshsim(strings.Fields("fuzz my.toml --faults --runs " + testsize.Pick("1", "10") + allOracles)...)
	assert.Zero(t, got.status, got.stdout)
}

// An example says nothing about recovery if its fault breaks nothing, or ends before the nodes notice it.
func TestFaultsOfExamplesMatter(t *testing.T) {
	t.Run("plain", func(t *testing.T) { checkFaultsMatter(t, string(load.Starter())) })
	t.Run("turncoat", func(t *testing.T) { checkFaultsMatter(t, meshsim("scenario", "show", "turncoat").stdout) })
	for _, name := range strings.Fields(starterNames()) {
		if name == failoverExample { // it needs a map; see TestFailoverStarterNamesTheCause
			continue
		}
		t.Run(name, func(t *testing.T) {
			testsize.FullOnly(t)
			checkFaultsMatter(t, meshsim("scenario", "new", "--example", name).stdout)
		})
	}
}

// checkFaultsMatter checks that each fault makes the nodes withdraw routes, and that the conditions
// that must settle become false during the fault, but stay true without it.
func checkFaultsMatter(t *testing.T, text string) {
	s, err := load.Bytes([]byte(text), "example.toml")
	require.NoError(t, err)
	require.NotEmpty(t, s.Faults)
	s.Adversaries = nil // blocking them breaks routes too, which could hide a harmless fault
	passes := func(faults []schema.Fault, expects []schema.Expect) {
		probe := *s
		probe.Faults, probe.Expects = faults, expects
		got := meshsimReading(string(probe.TOML()), "run", "-", "--strict", "--no-rerun", "--no-file")
		assert.Zero(t, got.status, got.stdout+got.stderr)
	}
	for i, fault := range s.Faults {
		during := fmt.Sprintf("fault('%s').active and ", fault.Name)
		with := []schema.Expect{{Eventually: during + "routing.converged and routing.reachability < 1"}}
		var without []schema.Expect
		for _, e := range s.Expects {
			if e.Settles != "" && (e.After == "" || e.After == fault.Name) {
				with = append(with, schema.Expect{Eventually: during + "not (" + e.Settles + ")"})
				without = append(without, schema.Expect{Stays: e.Settles, From: fault.At})
			}
		}
		require.NotEmpty(t, without, "nothing asserts recovery from %q", fault.Name)
		passes(s.Faults, with)
		passes(slices.Delete(slices.Clone(s.Faults), i, i+1), without)
	}
}
