package features_test

import (
	"fmt"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
)

// files is a file system of texts.
func files(texts map[string]string) fstest.MapFS {
	fsys := fstest.MapFS{}
	for name, text := range texts {
		fsys[name] = &fstest.MapFile{Data: []byte(text)}
	}
	return fsys
}

func TestInclude(t *testing.T) {
	fsys := files(map[string]string{
		"own.toml": `version = 5
name = "own"
duration = "5s"
include = ["shared/net.toml", "more.toml"]
[topology]
kind = "ring"
[link]
loss = "0%"
[[traffic]]
rate = "1/s"
`,
		"shared/net.toml": `include = ["../base.toml"]
name = "net"
[topology]
kind = "geometric"
nodes = 7
radius = 0.9
[link]
loss = "5%"
latency = { empirical = "delays.csv" }
[[traffic]]
rate = "2/s"
`,
		"shared/delays.csv": "latency\n5ms\n",
		"base.toml":         "duration = \"1s\"\n[link]\nlatency = \"9s\"\nmtu = 900\n[[traffic]]\nrate = \"3/s\"\n",
		"more.toml":         "include = [\"base.toml\"]\n[link]\nmtu = 800\n[[traffic]]\nrate = \"4/s\"\n",
	})
	s, err := load.File(fsys, "own.toml")
	require.NoError(t, err)
	assert.Equal(t, `version = 5
name = "own"
seed = 1
duration = "5s"

[topology]
kind = "ring"
nodes = 7

[link]
latency = { empirical = { file = "shared/delays.csv" } }
mtu = 900

[[traffic]]
name = "t1"
kind = "messages"
rate = "1/s"

[[traffic]]
name = "t2"
kind = "messages"
rate = "2/s"

[[traffic]]
name = "t3"
kind = "messages"
rate = "3/s"

[[traffic]]
name = "t4"
kind = "messages"
rate = "4/s"
`, string(s.TOML()))
	h, err := run.TraceHeader(s)
	require.NoError(t, err)
	assert.NotContains(t, h.ScenarioTOML, "include")
	assert.Contains(t, h.Files, "shared/delays.csv")
}

func TestIncludeErrors(t *testing.T) {
	const head = "version = 5\nduration = \"1s\"\ninclude = [\"b.toml\"]\n[topology]\nkind = \"ring\"\nnodes = 3\n[[traffic]]\nrate = \"1/s\"\n"
	deep := map[string]string{"a.toml": head}
	for i := range 9 {
		deep[[]string{"b.toml", "1", "2", "3", "4", "5", "6", "7", "8"}[i]] = fmt.Sprintf("include = [\"%d\"]\n", i+1)
	}
	for name, c := range map[string]struct {
		texts map[string]string
		want  string
	}{
		"missing": {map[string]string{"a.toml": head}, `a.toml:3: include = "b.toml": there is no such file`},
		"a value": {map[string]string{"a.toml": head, "b.toml": "[link]\nloss = 5\n"}, `b.toml:2: link.loss = 5: has no unit; allowed: a percentage such as "1.5%"`},
		"an entry": {map[string]string{"a.toml": head, "b.toml": "\n\n[[traffic]]\nrat = \"1/s\"\n"},
			`b.toml:4: traffic[1].rat = "1/s": is not a key (did you mean "rate"?); allowed: name kind type from to arrivals phase rate interval size start stop count class deadline file max_hops ack`},
		"syntax": {map[string]string{"a.toml": head, "b.toml": "[link\n"}, "b.toml:2: syntax: "},
		"itself": {map[string]string{"a.toml": head, "b.toml": "include = [\"a.toml\"]\n"}, `b.toml:1: include = "a.toml": includes itself: a.toml → b.toml → a.toml`},
		"depth":  {deep, `7:1: include = "8": is nested too deeply; allowed: 8 levels`},
		"a text": {map[string]string{"a.toml": "include = \"b.toml\"\n"}, `a.toml:1: include = "b.toml": is not a list; allowed: files such as ["common.toml"]`},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := load.File(files(c.texts), "a.toml")
			assert.ErrorContains(t, err, c.want)
		})
	}
}
