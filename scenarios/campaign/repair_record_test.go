package campaign

import (
	"reflect"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/tests/testsize"
	"meshsim/verdict/failure"
)

func releasedFailure(t *testing.T, name string, set ...string) *schema.Scenario {
	t.Helper()
	s, err := load.File(nil, "../../.ci/compat/formats/engine-12/"+name+"-1.fail.toml", scenarios.WithSet(set...))
	require.NoError(t, err)
	return s
}

func TestChecksumIsFrozen(t *testing.T) {
	released := map[string]string{"detour": "8feadd59", "drops": "b9a0cc47", "split": "58f9cc00", "stuck": "a327c108"}
	for name, want := range released {
		s := releasedFailure(t, name)
		assert.Equal(t, want, checksumOf(s, recordedFailure(s).Identity), name)
	}

	everyField := schema.Expect{
		Name: "n", Always: "a", Eventually: "b", Stays: "c", Within: "d", AtEnd: "e", While: "f",
		By: time.Second, From: time.Minute, After: "g", Limit: time.Millisecond, Settles: "h",
	}
	s := &schema.Scenario{Expects: []schema.Expect{everyField}}
	assert.Equal(t, "37480458", checksumOf(s, failure.Identity{Name: "n", Expr: "a"}))
	assert.Equal(t, 12, reflect.TypeOf(everyField).NumField(), "checksumOf must cover a new field")
}

func TestCopyKeepsItsRecordWhileThatApplies(t *testing.T) {
	for set, applies := range map[string]bool{
		"name=copy":    true,
		"duration=70s": false,
		"expect[0].at_end=traffic.availability >= '98%'": false, // the digest stays the same
	} {
		s := releasedFailure(t, "detour", set)
		s.Record.NewWarnings, s.Record.Attack, s.Record.OwnFaults = []string{"undelivered"}, "n1 drops", 1
		r, err := run.Run(s, scenarios.Options{})
		require.NoError(t, err)
		require.Equal(t, scenarios.Failed, r.Verdict, set)
		path, err := run.SaveFailure(s, t.TempDir(), r)
		require.NoError(t, err)
		saved, err := load.File(nil, path)
		require.NoError(t, err)

		findings := func(r *schema.Record) []any { return []any{r.Repair, r.Hints, r.NewWarnings, r.Attack, r.OwnFaults} }
		want := &schema.Record{}
		if applies {
			want = s.Record
		}
		assert.Equal(t, findings(want), findings(saved.Record), set)
	}
}

func TestShrinkSearchesAgainIfNoFixIsRecorded(t *testing.T) {
	testsize.FullOnly(t)
	s := releasedFailure(t, "detour")
	s.Record.Repair = &failure.Repair{Checksum: s.Record.Repair.Checksum, Faults: s.Record.Repair.Faults}
	got, err := Shrinker{Attempts: 20}.Shrink(s)
	require.NoError(t, err)
	assert.Equal(t, "routing.max_hops", got.Repair.advice().Causes[0].Name)
}

func TestOnlyACompleteSearchRecordsNoFix(t *testing.T) {
	testsize.FullOnly(t)
	s, err := load.Bytes([]byte(`version = 5
duration = "4s"
topology = { kind = "line", nodes = 3 }
traffic = [{ from = "n0", to = "n2", rate = "2/s" }]
fuzz = { kinds = ["permanent_crash"], spare = ["n0", "n2"] }
expect = [{ at_end = "traffic.availability >= '99%'" }]`), "line.toml")
	require.NoError(t, err)
	search := func(attempts int, stop func() bool) (*Repair, *failure.Repair) {
		c := &Campaign{Scenario: (*scenarios.Scenario)(s), Faults: true, Seed: 1, Runs: 1, Workers: 1, Attempts: attempts}
		r, err := c.Run()
		require.NoError(t, err)
		c.Stop = stop
		require.NoError(t, c.Save(r, t.TempDir()))
		saved, err := load.File(nil, r.Signatures[0].File)
		require.NoError(t, err)
		require.NotNil(t, r.Signatures[0].Repair)
		return r.Signatures[0].Repair, saved.Record.Repair
	}

	polls := 0
	complete, stored := search(0, func() bool { polls++; return false })
	assert.False(t, complete.FixCut)
	require.NotNil(t, stored)
	assert.Empty(t, stored.Changes)

	left := polls / 4
	for name, c := range map[string]struct {
		attempts int
		stop     func() bool
	}{
		"one attempt":  {attempts: 1},
		"few attempts": {attempts: complete.Runs},
		"interrupted":  {stop: func() bool { left--; return left < 0 }},
	} {
		repair, stored := search(c.attempts, c.stop)
		assert.True(t, repair.FixCut, name)
		assert.False(t, repair.Done, name)
		assert.Nil(t, stored, name)
	}
}
