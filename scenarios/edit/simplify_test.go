package edit_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/scenarios/edit"
	"meshsim/scenarios/load"
	"meshsim/tests/generate"
	"meshsim/tests/testsize"
)

// However edits are followed, they come to an end: none leads back.
func TestSimplerComesToAnEnd(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		s, err := load.Bytes(generate.Troubled(t).TOML(), "drawn")
		require.NoError(t, err)
		for k := 0; ; k++ {
			edits := edit.Simpler(s)
			if len(edits) == 0 {
				return
			}
			require.Less(t, k, 400, "%s", s.TOML())
			rapid.SampledFrom(edits).Draw(t, "edit").Do(s)
		}
	})
}

// An edit does what it says, to the clone that it is given.
func TestSimplerSaysWhatItDoes(t *testing.T) {
	t.Parallel()
	s, err := load.File(nil, "abilene-partition")
	require.NoError(t, err)
	before := string(s.TOML())
	edits := edit.Simpler(s)
	require.Greater(t, len(edits), 20)
	for _, e := range edits {
		c := s.Clone()
		e.Do(c)
		after := string(c.TOML())
		require.NotEqual(t, before, after, e.What)
		_, value, set := strings.Cut(e.What, " = ")
		if zero := strings.HasPrefix(value, `"0`); set && !zero { // which may be the default, and then is not written
			assert.Contains(t, after, " = "+value, e.What)
		}
	}
	require.Equal(t, before, string(s.TOML()))
}

// No edit makes a fault, an adversary or a link worse, so that a failure keeps its cause.
func TestSimplerMakesNothingWorse(t *testing.T) {
	t.Parallel()
	s, err := load.Bytes([]byte(`version = 5
duration = "10s"
[topology]
kind = "ring"
nodes = 5
[link]
loss = "1.3%"
bandwidth = "3.7Mbit/s"
[[links]]
between = ["n0", "n1"]
loss = "7%"
[[fault]]
kind = "link_set"
links = ["n1-n2"]
set = { loss = "20%" }
at = "2.5s"
until = "3.3s"
[[adversary]]
nodes = "n3"
behaviour = "grayhole"
share = "30%"
start = "1.5s"
stop = "3.7s"
`), "x.toml")
	require.NoError(t, err)
	for _, e := range edit.Simpler(s) {
		for _, worse := range []string{"loss = 100%", "loss = 50%", "share = 100%", "share = 50%", "until omitted", "at = 0s", "at = 2s", "until = 4s", "start omitted", "stop omitted", "stop = 4s", "bandwidth = 3Mbit/s"} {
			assert.False(t, strings.HasSuffix(e.What, "."+worse) || strings.HasSuffix(e.What, "."+strings.ReplaceAll(worse, "= ", "= \"")+"\""), e.What)
		}
	}
	c := s.Clone()
	for _, e := range edit.Simpler(s) {
		if e.What == "fault[0].set.loss = \"10%\"" {
			e.Do(c)
		}
	}
	assert.Contains(t, string(c.TOML()), `loss = "10%"`, "weaker is simpler")
}

func TestSimplerWidensNoFault(t *testing.T) {
	t.Parallel()
	s, err := load.Bytes([]byte(`version = 5
duration = "10s"
topology = { kind = "ring", nodes = 5 }
knowledge = { facts = [{ id = "f", domain = "d", known_by = ["*"] }] }
[[fault]]
kind = "link_set"
links = ["n1-n2"]
set = { latency = "17ms", header = 17 }
at = "2s"
[[fault]]
kind = "partition"
groups = [["n0"], ["*"]]
oneway = true
at = "2s"
[[adversary]]
nodes = "n3"
behaviour = "lie"
domain = "d"
`), "x.toml")
	require.NoError(t, err)
	var all []string
	for _, e := range edit.Simpler(s) {
		all = append(all, e.What)
	}
	assert.Contains(t, all, `fault[0].set.latency = "10ms"`)
	for _, worse := range []string{`fault[0].set.latency = "20ms"`, "fault[0].set.header = 20", "fault[1].oneway omitted", "adversary[0].domain omitted"} {
		assert.NotContains(t, all, worse)
	}
}

// With other ties, a smaller scenario would fail for another reason, or not at all.
func TestSimplerKeepsTies(t *testing.T) {
	t.Parallel()
	for _, head := range []string{"ties = 'random'", "ties = 'ordered'", ""} {
		s, err := load.Bytes([]byte(head+"\nduration = '7s'\ntopology = { kind = 'ring', nodes = 5 }\n"), "x.toml")
		require.NoError(t, err)
		require.NotEmpty(t, edit.Simpler(s))
		for _, e := range edit.Simpler(s) {
			c := s.Clone()
			e.Do(c)
			assert.Equal(t, s.Version, c.Version, e.What)
			assert.Equal(t, s.Ties, c.Ties, e.What)
		}
	}
}
