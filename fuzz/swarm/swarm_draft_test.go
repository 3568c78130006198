package swarm

import (
	"reflect"
	"testing"

	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

func TestDraftHasTheValuesThatItsTextHas(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for seed := range sim.Seed(300) {
		for _, d := range []Draft{DraftLarge(seed), DraftCloseUp(seed, int(seed%CloseUps))} {
			got, want := reflect.ValueOf(*d.FilledIn()), reflect.ValueOf(*d.ReadBack())
			for _, f := range reflect.VisibleFields(schema.TypeOfScenario) {
				if !f.IsExported() {
					continue
				}
				if a, b := got.FieldByIndex(f.Index).Interface(), want.FieldByIndex(f.Index).Interface(); !reflect.DeepEqual(a, b) {
					t.Fatalf("%s: %s is\n%#v\nand in the text\n%#v", d.file, f.Name, a, b)
				}
			}
		}
	}
}

func TestOutcomeOnlyLeavesOutNothingElse(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	warned := false
	for seed := range sim.Seed(12) {
		d := DraftCloseUp(seed, 0)
		got, want := must(run.Run(d.FilledIn(), scenarios.Options{OutcomeOnly: true})), must(run.Run(d.ReadBack(), scenarios.Options{}))
		warned = warned || len(want.Warnings) > 0
		want.ScenarioSHA256, want.Warnings, want.WallNS = "", append([]string{}, scenariotest.MeasuredWarnings(want)...), got.WallNS
		want.AllWarnings = run.Measured(want.AllWarnings)
		if !reflect.DeepEqual(got, want) {
			t.Fatalf("%s: got\n%+v\nwant\n%+v", d.file, got, want)
		}
	}
	if !warned {
		t.Error("no scenario has a warning to leave out")
	}
	invalid := CloseUp(1, 0)
	invalid.Routing.MaxHops = 256
	if _, err := run.Run(invalid, scenarios.Options{OutcomeOnly: true}); err == nil {
		t.Error("a hop limit of 256 is not refused")
	}
}

func TestNoDigestLeavesOutNothingElse(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for seed := range sim.Seed(12) {
		s := CloseUp(seed, 0)
		got, want := must(run.Run(s, scenarios.Options{NoDigest: true})), must(run.Run(s, scenarios.Options{}))
		want.Digest, want.Checkpoints, want.WallNS = "", nil, got.WallNS
		if !reflect.DeepEqual(got, want) {
			t.Fatalf("seed %d: got\n%+v\nwant\n%+v", seed, got, want)
		}
	}
}
