package gen

import (
	"flag"
	"fmt"
	"path/filepath"

	"pgregory.net/rapid"

	"meshsim/internal/output/outfile"
	"meshsim/internal/results/failure"
	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
)

// Check checks a property of drawn scenarios like rapid.Check. On failure it also
// writes the minimised scenario to a file, which `meshsim run` runs and `meshsim
// replay` compares without the generator. holds may add expectations to the scenario
// before it runs it, such as numbers that must come out.
//
// Draws start from a fixed seed unless -rapid.seed gives another.
func Check(t rapid.TB, draw func(*rapid.T) *scenarios.Scenario, holds func(*rapid.T, *scenarios.Scenario)) {
	t.Helper()
	fixSeed()
	var last *scenarios.Scenario
	defer func() {
		if t.Failed() && last != nil { // rapid runs the minimised one last
			saveFailing(t, last)
		}
	}()
	rapid.Check(t, func(rt *rapid.T) {
		last = nil
		s := draw(rt)
		last = s
		holds(rt, s)
	})
}

func fixSeed() {
	if f := flag.Lookup("rapid.seed"); f.Value.String() == "0" {
		if err := f.Value.Set("1"); err != nil {
			panic(err)
		}
	}
}

// saveFailing writes the scenario to a file, with the digest of its run if it runs at
// all.
func saveFailing(t rapid.TB, s *scenarios.Scenario) {
	t.Helper()
	failed := *s
	failed.Comment = []string{fmt.Sprintf("The smallest scenario found that violates the property in %s.", t.Name())}
	failed.Record = run.RunForRecord((*schema.Scenario)(s), t.Name(), scenarios.Options{})
	failed.Record.Identity = failure.Identity{Kind: failure.Any}.Store(t.Name()) // only the test can check its property
	folder := filepath.Join("testdata", "rapid", filepath.FromSlash(t.Name()))
	file := filepath.Join(folder, s.Name+".fail.toml")
	if err := outfile.WriteRegular(file, failed.TOML()); err != nil {
		t.Logf("can't write the scenario: %v", err)
	} else {
		t.Logf("to run the failing scenario: meshsim run %s", file)
	}
}
