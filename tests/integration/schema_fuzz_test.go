package integration

import (
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testmem"
	"meshsim/tests/testsize"
)

// Large texts of any kind take memory in proportion to their size.
func TestMemoryOfLargeTexts(t *testing.T) {
	testsize.FullOnly(t)
	for _, line := range []string{"[[fault]]\n", "[x]\n", "a.b = 1\n", "x = [[[[[1]]]]]\n", "\"", "'''", "[a.", "{", "= \n", "\n", "# c\n"} {
		text := strings.Repeat(line, (schema.MaxScenarioBytes/32)/len(line))
		allocated := testmem.Allocated(func() {
			_, err := load.Bytes([]byte(text), "x.toml")
			assert.Error(t, err)
		})
		assert.Less(t, allocated, 200*len(text), "%q", line)
	}
}

func FuzzLoad(f *testing.F) {
	for _, c := range badInput {
		if len(c.text) < 1000 {
			f.Add(c.text)
		}
	}
	for _, c := range badTopology {
		f.Add(c.topology())
	}
	for _, latency := range []string{"{ normal = { mean = \"1ms\", stddev = \"1ms\" } }", "{ lognormal = { median = \"1ms\", sigma = 0.5, max = \"1s\" } }", "{ profile = { file = \"p.csv\", loop = true } }", "{ pareto = [\"1ms\", 1.5] }"} {
		f.Add(scenariotest.Ring + "[link]\nlatency = " + latency + "\n" + scenariotest.Messages + "rate = \"1/s\"\nsize = { uniform = [64, 1500] }\n")
	}
	comments := regexp.MustCompile(`(?m)^#.*\n`)
	for _, entry := range load.Library() {
		text, _ := load.Builtin(entry.Name)
		f.Add(comments.ReplaceAllString(string(text), ""))
	}
	f.Fuzz(func(t *testing.T, text string) {
		if len(text) > 4096 || drawsMuch(text) {
			return
		}
		s, err := load.Reader(fstest.MapFS{}, strings.NewReader(text), "x.toml")
		if err != nil {
			var errs schema.Errors
			require.ErrorAs(t, err, &errs)
			require.NotEmpty(t, errs)
			for _, p := range errs {
				require.Equal(t, "x.toml", p.File)
				require.NotContains(t, p.String(), "\n")
			}
			return
		}
		again, err := load.Reader(fstest.MapFS{}, strings.NewReader(string(s.TOML())), "x.toml")
		require.NoError(t, err)
		require.Equal(t, string(s.TOML()), string(again.TOML()))
	})
}

// drawsMuch reports that a text asks for a topology that takes far longer to draw than
// the text to read.
func drawsMuch(text string) bool {
	table, _, _, _ := schema.ParseTOML(text)
	topology, _ := table["topology"].(map[string]any)
	for _, value := range topology {
		if n, ok := value.(int64); ok && n > 30 {
			return true
		}
	}
	return false
}
