package run

import (
	"fmt"
	"path/filepath"
	"sync"

	"meshsim/scenarios/assemble"
	"meshsim/scenarios/hosting/cmdspec"
	"meshsim/scenarios/hosting/command"
	"meshsim/scenarios/hosting/overlay"
	"meshsim/scenarios/program"
	"meshsim/scenarios/schema"
)

// CheckExec is assemble.CheckExec, and also checks the binaries of all commands, including those of upgrades.
func CheckExec(s *schema.Scenario) error {
	if err := command.Supported(); err != nil && cmdspec.Any(s) {
		return err
	}
	if err := assemble.CheckExec(s); err != nil {
		return err
	}
	r, seen := s.NewReport(), map[string]bool{}
	for _, use := range cmdspec.Uses(s) {
		name := use.Command[0]
		if seen[name] {
			continue
		}
		seen[name] = true
		if _, err := findBinary(s, name); err != nil {
			r.Add(use.Key, name, "%v (for a program that speaks meshsim's JSON protocol, use the key exec)", err)
		}
	}
	_, err := r.Result()
	return err
}

// verified has the hashes of the binaries that are known to have the overlay.
var verified sync.Map

// findBinary returns the absolute path of a command's binary, or an error if it lacks the overlay. It doesn't search
// PATH, where a daemon's ordinary build is likely to be.
func findBinary(s *schema.Scenario, name string) (string, error) {
	dir, path := s.Origin().ExecDir(), name
	if !filepath.IsAbs(name) {
		path = filepath.Join(dir, name)
	}
	sum, found := program.Files(dir, []string{name})[name]
	if !found {
		return "", fmt.Errorf("there is no readable file %q; build it with `meshsim go build` or `meshsim go install`, "+
			"or choose another folder with --exec-dir", path)
	}
	if _, ok := verified.Load(sum); !ok {
		if err := overlay.CheckCommand(path); err != nil {
			return "", err
		}
		verified.Store(sum, true)
	}
	return filepath.Abs(path)
}

// suggestCommand points to the key command if a program has failed, and exec names a binary that has the overlay.
// That alone is no error, since such a binary may still speak the protocol.
func (r *execution) suggestCommand(res *Result) {
	if res.Program == "" || !r.Scenario.Origin().MayExec() {
		return
	}
	execOf, seen := assemble.ExecIndex(r.Scenario), map[string]bool{}
	for _, id := range r.Mesh.IDs() {
		words, _, table := execOf(id)
		if len(words) == 0 || seen[words[0]] {
			continue
		}
		seen[words[0]] = true
		if _, err := findBinary(r.Scenario, words[0]); err == nil {
			res.warn("exec", fmt.Sprintf("%s.exec: %q was built by `meshsim go`; to run it on the simulated network, "+
				"use the key command, because exec is for programs that speak meshsim's JSON protocol", table, words[0]))
		}
	}
}
