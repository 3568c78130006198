package generate

import (
	"flag"
	"fmt"
	"path/filepath"
	"sync"

	"pgregory.net/rapid"

	"meshsim/internal/testcache"
	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/scenarios/run/failfile"
	"meshsim/scenarios/schema"
	"meshsim/verdict/failure"
)

// Check checks a property of drawn scenarios like rapid.Check. On failure it also
// writes the minimised scenario to a file. holds may add expectations to the scenario
// before it runs it, such as numbers that must come out.
//
// Check can't see the options that holds runs the scenario with, so the file doesn't record
// them, and Check runs no kept tests. To test your own code, use meshtest.CheckProperty.
//
// Draws start from a fixed seed unless -rapid.seed gives another.
func Check(t rapid.TB, draw func(*rapid.T) *schema.Scenario, holds func(*rapid.T, *schema.Scenario)) {
	t.Helper()
	testcache.DependOnRapid()
	restoreSeed := fixSeed()
	defer restoreSeed()
	var last *schema.Scenario
	defer func() {
		if t.Failed() && last != nil { // rapid runs the minimised one last
			saveFailing(t, last)
		}
	}()
	rapid.Check(t, func(rt *rapid.T) {
		restoreSeed() // rapid has read it by now
		last = nil
		s := draw(rt)
		last = s
		holds(rt, s)
	})
}

var seedLock sync.Mutex

// fixSeed sets rapid's seed, unless the user has. rapid takes it only from a global flag, so
// the caller must restore that before other tests read it.
func fixSeed() (restore func()) {
	seedLock.Lock()
	seed := flag.Lookup("rapid.seed").Value
	if seed.String() != "0" {
		seedLock.Unlock()
		return func() {}
	}
	_ = seed.Set("1") // any number is valid
	return sync.OnceFunc(func() {
		_ = seed.Set("0")
		seedLock.Unlock()
	})
}

// saveFailing writes the scenario to a file, with the digest of its run if it runs at
// all.
func saveFailing(t rapid.TB, s *schema.Scenario) {
	t.Helper()
	failed := *s
	failed.Comment = []string{fmt.Sprintf("The smallest scenario found that violates the property in %s.", t.Name())}
	failed.Record = run.RunForRecord(s, t.Name(), scenarios.Options{})
	failed.Record.Identity = failure.Identity{Kind: failure.Any}.Store(t.Name()) // only the test can check its property
	folder := filepath.Join("testdata", "rapid", filepath.FromSlash(t.Name()))
	file := failfile.Failure{Scenario: &failed, Folder: folder, Stem: run.FileName(s.Name), Ending: failfile.Ending}
	file.ReplacesAny = true
	if path, err := file.Save(); err != nil {
		t.Logf("can't write the scenario: %v", err)
	} else {
		t.Logf("wrote %s. It lacks the property and the options of its runs, so only this test is sure to repeat the failure. "+
			"For files that record your code and can be kept as tests, use meshtest.CheckProperty.", path)
	}
}
