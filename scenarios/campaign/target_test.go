package campaign

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/fuzz/oracle"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/tests/testsize"
	"meshsim/trace"
	"meshsim/verdict/failure"
)

const asked = "n0: python3 node.py, asked start at 0s (question 1), ended without an answer (exit status 1); its last words:\n"

func programFailure(lastWords string) oracle.Failure {
	return oracle.MainFailure(&scenarios.Result{Program: asked + lastWords}, nil)
}

func signed(signature string) oracle.Failure {
	return oracle.NewFailure(failure.Read(signature, nil).Identity, "")
}

func TestIdentityOfRecordedFailures(t *testing.T) {
	t.Parallel()
	keyError := programFailure("Traceback:\nKeyError: 'n3'")
	nodeJS := programFailure("TypeError: x is not a function\n    at f (/a/node.js:3:1)\nNode.js v20.1.0")
	crash := oracle.MainFailure(nil, &scenarios.Crash{Scenario: "a", Cause: "index 7 out of range"})
	for _, c := range []struct {
		recorded string
		now      oracle.Failure
		same     bool
	}{
		{"invariant hop_limit: n3 took it", signed("invariant hop_limit"), true},
		{"invariant hop_limit", signed("invariant hop_limit"), true},
		{"invariant hop_limit: n3 took it", signed("invariant blocked"), false},
		{"oracle healed", signed("oracle healed"), true},
		{"oracle healed", signed("oracle wires"), false},
		{"more than 1000 events at 1s; over and over: x", signed("stuck"), true},
		{"stuck (always: x > 1) at 1s", signed("stuck"), false},
		{asked + "KeyError: 'n12'", keyError, true},
		{trace.Brief(asked + "Traceback:\nKeyError: 'n12'"), keyError, true},
		{"program: KeyError: 'n#'", keyError, true},
		{"program: ValueError: 'n3'", keyError, false},
		{"program: OSError: no '/ci/7/x.db'", programFailure("OSError: no '/home/me/x.db'"), true},
		{"program: OSError: no '/ci/7/x.db'", programFailure("OSError: no '/ci/7/y.db'"), false},
		{"program: Node.js v#", nodeJS, true},
		{asked + "RangeError: too deep\nNode.js v20.1.0", nodeJS, false},
		{"crash: index # out of range", crash, true},
		{"crash: index 3 out of range", crash, true},
		{`index 3 out of range (scenario "a", seed 1, at 1s, after event #4)`, crash, true},
		{"crash: nil map", crash, false},
		{"crash: index 3 out of range", keyError, false},
	} {
		assert.Equal(t, c.same, failure.Read(c.recorded, nil).Is(c.now.ID, c.now.Detail), "%q and %q", c.recorded, c.now.Title())
	}
	assert.Equal(t, "program: KeyError: 'n3'", keyError.Title())
	assert.Equal(t, "crash: index 7 out of range", crash.Title())
}

// threeFailures fails "early" at once, and both expectations named "late" at the end. Only the
// second of those needs the fault. "late: fine" holds, but not yet when "early" fails.
const threeFailures = `version = 5
name = "three"
duration = "4s"
topology = { kind = "line", nodes = 3 }
traffic = [{ from = "n0", to = "n2", interval = "100ms", arrivals = "periodic" }]
fault = [{ kind = "crash", nodes = "n1", at = "1s", until = "2s" }]
expect = [
  { name = "late", at_end = "traffic.sent == 0" },
  { name = "late", at_end = "drops.no_route == 0" },
  { name = "early", always = "traffic.sent < 2" },
  { name = "late: fine", at_end = "traffic.sent > 30" },
]
`

func recording(t *testing.T, recorded string) *schema.Scenario {
	t.Helper()
	s, err := load.Bytes([]byte(threeFailures), "three.toml")
	require.NoError(t, err)
	s.Record = &schema.Record{Engine: 1, Digest: "another", Failure: recorded}
	return s
}

func TestShrinkKeepsTheRecordedExpectation(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for recorded, want := range map[string]string{
		"":                                 "traffic.sent < 2",
		"TestOfPackageGen":                 "traffic.sent < 2",
		"expectation late":                 "traffic.sent == 0",
		"expectation late: a former cause": "traffic.sent == 0",
		"late (at_end: drops.no_route == 0) at 1h0m0s":  "drops.no_route == 0",
		"renamed (at_end: drops.no_route == 0) at 4s":   "drops.no_route == 0",
		"early (always: traffic.sent < 3) at 200.001ms": "traffic.sent < 2",
	} {
		got, err := Shrinker{}.Shrink(recording(t, recorded))
		require.NoError(t, err, recorded)
		require.Len(t, got.Scenario.Expects, 1, recorded)
		assert.Equal(t, want, got.Scenario.Expects[0].Always+got.Scenario.Expects[0].AtEnd, recorded)
		assert.Equal(t, got.Signature, SignatureOf(run.Run(got.Scenario, scenarios.Options{})), recorded)
	}
}

func TestAnotherFailureIsRefused(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for _, recorded := range []string{
		"expectation late: fine", "late: fine (at_end: traffic.sent > 30) at 4s", "expectation deleted", "invariant hop_limit: n3 took it",
		"oracle wires", "oracle of_my_own", "stuck", "crash: nil map", "program: KeyError", "property: too slow",
	} {
		_, shrink := Shrinker{AllOracles: allOracles}.Shrink(recording(t, recorded))
		_, blame := Blamer{AllOracles: allOracles}.Blame(recording(t, recorded))
		for _, err := range []error{shrink, blame} {
			var gone *NotReproducedError
			require.ErrorAs(t, err, &gone, recorded)
			assert.Equal(t, recorded, gone.Recorded)
			assert.Contains(t, gone.Instead, "expectation ")
			assert.NotErrorIs(t, err, ErrPasses)
		}
	}
	_, _, err := ExplainOracle(recording(t, "oracle wires"), allOracles, scenarios.Options{})
	assert.ErrorContains(t, err, "did not reproduce")

	fixed := recording(t, "expectation late")
	fixed.Expects = nil
	_, err = Shrinker{}.Shrink(fixed)
	assert.ErrorIs(t, err, ErrPasses)
	assert.ErrorContains(t, err, `"expectation late" did not reproduce`)
}

// A campaign reports the expectation that fails first, which need not be the first of the list.
func TestCampaignSavesTheFailureThatItReports(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	c := Campaign{Scenario: (*scenarios.Scenario)(recording(t, "")), Seed: 3, Runs: 2}
	r, err := c.Run()
	require.NoError(t, err)
	require.NoError(t, c.Save(r, t.TempDir()))
	f := r.Signatures[0]
	assert.Equal(t, "early (always: traffic.sent < 2) at 100ms", f.Detail)
	saved, err := load.File(nil, f.File)
	require.NoError(t, err)
	assert.Equal(t, f.Signature, SignatureOf(run.Run(saved, scenarios.Options{})))
	assert.Equal(t, failure.Identity{Kind: failure.Expectation, Name: "early", Expr: "traffic.sent < 2"}, recordedFailure(saved).Identity)
}

// The description could be from a release with other wording.
func TestTheIdentityDecidesUntilTheDescriptionIsEdited(t *testing.T) {
	t.Parallel()
	const reworded = "the second expectation did not hold"
	s := recording(t, reworded)
	s.Record.Identity = failure.Identity{Kind: failure.Expectation, Name: "late", Expr: "drops.no_route == 0"}.Store(reworded)
	s, err := load.Bytes(s.TOML(), "three.toml")
	require.NoError(t, err)
	for description, want := range map[string]string{
		reworded:           "drops.no_route == 0",
		"expectation late": "traffic.sent == 0",
		"":                 "traffic.sent < 2",
	} {
		s.Record.Failure = description
		target := newTarget(s, recordedFailure(s), Oracles(), nil)
		require.NoError(t, target.confirm(s), description)
		assert.Equal(t, want, target.last.ID.Expr, description)
	}
}

func TestARunIdentifiesItsFailure(t *testing.T) {
	t.Parallel()
	s := recording(t, "")
	r, err := run.Run(s, scenarios.Options{})
	require.NoError(t, err)
	assert.Nil(t, r.Record("a property of the caller").Identity)
	dir := t.TempDir()
	path, err := run.SaveFailure(s, dir, r)
	require.NoError(t, err)
	saved, err := load.File(nil, path)
	require.NoError(t, err)
	want := failure.Identity{Kind: failure.Expectation, Name: "early", Expr: "traffic.sent < 2"}
	assert.Equal(t, want, recordedFailure(saved).Identity)

	saveAs := func(description string) string {
		saved.Record = &schema.Record{Failure: description, Identity: want.Store(description)}
		path, err := run.FailureFile(saved, dir, ".fail.toml").Save()
		require.NoError(t, err)
		return path
	}
	assert.Equal(t, path, saveAs("in other words"))
	assert.NotEqual(t, path, saveAs(want.Title()), "a search keeps a file of its own")
}
