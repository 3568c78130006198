package cli

import (
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

// parseOnly runs a command line without the command itself, and returns the value that a flag ends up with.
func parseOnly(t *testing.T, path, flag string, values ...string) (string, error) {
	a := &app{args: strings.Fields(path)}
	root := a.root()
	cmd, _, err := root.Find(a.args)
	require.NoError(t, err)
	cmd.Args = cobra.ArbitraryArgs
	cmd.RunE = func(*cobra.Command, []string) error { return nil }
	for _, value := range values {
		a.args = append(a.args, "--"+flag+"="+value)
	}
	root.SetArgs(a.args)
	err = root.Execute()
	return cmd.Flags().Lookup(flag).Value.String(), err
}

func TestNoFlagDiscardsAnEarlierValue(t *testing.T) {
	testsize.FullOnly(t)
	t.Chdir(t.TempDir())
	samples := map[string][2]string{"bool": {"false", "true"}, "duration": {"17s", "29s"}}
	refused, accumulated := 0, 0
	visit((&app{}).root(), func(cmd *cobra.Command) {
		if cmd.DisableFlagParsing {
			return
		}
		check := func(f *pflag.Flag) {
			values, found := samples[f.Value.Type()]
			if !found {
				values = [2]string{"17", "29"}
			}
			where := commandName(cmd) + " --" + f.Name
			_, err := parseOnly(t, commandName(cmd), f.Name, values[0], values[0])
			assert.NoError(t, err, "%s: an identical repetition is harmless", where)

			got, err := parseOnly(t, commandName(cmd), f.Name, values[0], values[1])
			if err != nil {
				refused++
				assert.ErrorContains(t, err, "--"+f.Name+": is repeated", where)
				assert.NotContains(t, f.Usage, "repeatable", where)
				return
			}
			accumulated++
			assert.Contains(t, got, values[0], where)
			assert.Contains(t, got, values[1], where)
		}
		cmd.LocalFlags().VisitAll(check)
		cmd.InheritedFlags().VisitAll(check)
	})
	assert.Greater(t, refused, 200)
	assert.Greater(t, accumulated, 50)
}

func TestRepeatedFlagsAreRefusedBeforeAnyRun(t *testing.T) {
	scenario(t, "s.toml", quiet)
	for line, want := range map[string]string{
		"sweep s.toml --compare link.loss=0%,1% --compare link.latency=1ms,2ms": `--compare: is repeated, with "link.loss=0%,1%" and "link.latency=1ms,2ms"`,
		"fuzz s.toml --faults=crash --faults=partition":                         "such as crash,partition",
		"fuzz s.toml --faults --faults=crash":                                   "--faults: is repeated",
		"sweep s.toml -o a --out b":                                             `--out: is repeated, with "a" and "b"`,
		"--seed 1 run s.toml --seed 2":                                          "--seed: is repeated",
		"explain s.toml --route n0 n1 --route n1 n0":                            "--route: is repeated",
		"topology detour --from n0 --to n1 --to n2":                             "--to can be repeated only with --rank",
	} {
		assert.Contains(t, outputOf(t, exitBadInput, line), want)
	}
	assert.NoDirExists(t, "b")
}

func TestAFlagOverridesItsVariable(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("MESHSIM_WORKERS", "3")
	t.Setenv("MESHSIM_METRIC", "links.bytes")
	for flag, want := range map[string]string{"workers": "2", "metric": "[2]"} {
		got, err := parseOnly(t, "sweep", flag, "2")
		require.NoError(t, err)
		assert.Equal(t, want, got)
	}
}
