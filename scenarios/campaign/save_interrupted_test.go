package campaign

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/rerun"
	"meshsim/scenarios/schema"
	"meshsim/tests/testsize"
)

func alwaysFailing(t *testing.T) *schema.Scenario {
	s, err := load.Bytes([]byte(`version = 5
duration = "3s"
topology = { kind = "line", nodes = 4 }
traffic = [{ rate = "5/s" }]
expect = [{ at_end = "traffic.sent < 0" }]
`), "sad.toml")
	require.NoError(t, err)
	return s
}

func TestInterruptedShrinkReplays(t *testing.T) {
	testsize.FullOnly(t)
	saver := Saver{Folder: t.TempDir()}
	loadSaved := func() *schema.Scenario {
		s, err := load.File(nil, saver.file.Path)
		require.NoError(t, err)
		return s
	}
	replay := func(s *schema.Scenario) *rerun.Replayed {
		out, err := rerun.Record(s, scenarios.Options{})
		require.NoError(t, err)
		return out
	}
	stop := func() bool { return saver.file.Path != "" }
	shrunk, err := Shrinker{Stop: stop, Progress: func(now Shrunk) { require.NoError(t, saver.Keep(&now)) }}.Shrink(alwaysFailing(t))
	require.NoError(t, err)
	assert.Equal(t, &rerun.Replayed{Same: true}, replay(loadSaved()), "after a kill")
	_, err = saver.Save(shrunk, stop)
	require.NoError(t, err)
	assert.Equal(t, &rerun.Replayed{Same: true}, replay(loadSaved()), "after an interrupt")

	s := loadSaved()
	s.Record.Digest = ""
	assert.True(t, replay(s).Same)
	assert.Contains(t, replay(s).Note, "only the failure")
	other, err := load.With(s, scenarios.WithSet("expect[0].at_end=traffic.sent < -1"))
	require.NoError(t, err)
	assert.False(t, replay(other).Same)
}

func TestInterruptedSaveSaysSo(t *testing.T) {
	s := alwaysFailing(t)
	for name, after := range map[string]int{"before shrinking": 0, "while confirming the failure": 1, "while shrinking": 20} {
		c := &Campaign{Scenario: (*scenarios.Scenario)(s), Runs: 1, Workers: 1}
		r, err := c.Run()
		require.NoError(t, err)
		polls := 0
		c.Stop = func() bool { polls++; return polls > after }
		require.NoError(t, c.Save(r, t.TempDir()))
		text, err := os.ReadFile(r.Signatures[0].File)
		require.NoError(t, err)
		assert.Contains(t, string(text), "Shrinking was interrupted", name)
		assert.NotContains(t, string(text), "could not be shrunk", name)
	}
}

func TestDelayedStop(t *testing.T) {
	assert.False(t, delayed(nil, -1)())
	assert.False(t, delayed(func() bool { return false }, -1)())
	assert.False(t, delayed(func() bool { return true }, 1<<60)())
	assert.True(t, delayed(func() bool { return true }, -1)())
}
