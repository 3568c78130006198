package campaign

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"meshsim/scenarios"
	"meshsim/scenarios/outfile"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
)

// Save shrinks each failure and writes it to the folder as NAME-SEED.fail.toml, named
// by its first seed. One that can't be shrunk, for example because it does not always
// happen, is written as it is.
func (c *Campaign) Save(r *Report, folder string) error {
	var errs []error
	for i := range r.Signatures {
		f := &r.Signatures[i]
		if f.Signature == notDrawn {
			continue
		}
		var err error
		if f.File, f.Compared, err = f.save(c, folder); err != nil {
			errs = append(errs, err)
		}
	}
	return errors.Join(errs...)
}

// defaultAttempts is the value of Campaign.Attempts if that is 0.
const defaultAttempts = 200

func (f *Failure) save(c *Campaign, folder string) (path, compared string, err error) {
	small, how := f.first, "not shrunk"
	attempts := c.Attempts
	if attempts == 0 {
		attempts = defaultAttempts
	}
	if shrunk, err := (Shrinker{Attempts: attempts, Stop: c.Stop, Failing: failing(append(Oracles(), c.Oracles...), f.Signature, c.Stop)}).Shrink(f.first); err == nil {
		small, how = shrunk.Scenario, fmt.Sprintf("shrunk in %d steps and %d attempts", len(shrunk.Kept), shrunk.Attempts)
	}
	whole, err := small.SelfContained()
	if err != nil {
		return "", "", err
	}
	whole.Record = &schema.Record{Engine: scenarios.Engine, Failure: string(f.Signature)}
	path = run.FailurePath(folder, f.first.Name, f.first.Seed, ".fail.toml", whole.Record)
	detail, _, _ := strings.Cut(f.Detail, "\n")
	whole.Comment = []string{
		fmt.Sprintf("A run of %q that failed, %s; first seed %d of %d.", f.first.Name, how, f.first.Seed, f.Count),
		fmt.Sprintf("%s: %s", f.Signature, detail),
		fmt.Sprintf("meshsim fuzz %s --seed %d --runs 1", filepath.Base(path), whole.Seed),
	}
	if r, err := small.Run(scenarios.Options{}); err == nil {
		if whole.Record.Digest, whole.Record.Code = r.Digest, r.Code; r.Code != "" {
			whole.Comment[2] = "Only the program that has its nodes in Go can repeat it: " + r.Code
		}
	}
	if err := outfile.Write(path, whole.TOML()); err != nil {
		return path, "", err
	}
	compared, err = saveCompared(path, small, f.Signature, c.Stop)
	return path, compared, err
}

// Failing returns Shrinker.Failing for a failure with this signature: nil if the run
// alone shows it, otherwise a function that asks its oracle. stop is polled, also
// during runs.
func Failing(signature Signature, stop func() bool) func(*scenarios.Scenario, bool) Signature {
	return failing(Oracles(), signature, stop)
}

func failing(oracles []Oracle, signature Signature, stop func() bool) func(*scenarios.Scenario, bool) Signature {
	if i := slices.IndexFunc(oracles, func(o Oracle) bool { return o.signature() == signature }); i >= 0 {
		oracles = oracles[i : i+1] // the others would only cost time
	} else if !strings.HasPrefix(string(signature), "crash") && signature != "bad variant" {
		return nil
	}
	return func(s *scenarios.Scenario, faultless bool) Signature {
		if faultless {
			s = s.Clone()
			s.Faults = nil
		}
		ran, found, finished := examine(s, oracles, stop, true)
		ran.release()
		if !finished || found.signature != signature {
			return "" // another failure does not count
		}
		return signature
	}
}
