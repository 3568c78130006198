// A program and tests for 3e9a8707, where package-level variables start afresh in each run. PROGRAM selects the program.
package compat

import (
	"os"
	"testing"

	"meshsim/cmd/meshsim/cli"
	"meshsim/host"
	"meshsim/meshtest"
	"meshsim/scenarios"
)

var registered = map[string]bool{}

var options = scenarios.Options{Hosts: host.Programs{"p": func(h *host.Host) error {
	h.Report("ok", 0)
	if registered[h.Name] == (os.Getenv("NEEDS") == "old state") {
		h.Report("ok", 1)
	}
	registered[h.Name] = true
	return nil
}}}

func TestMain(m *testing.M) {
	if os.Getenv("PROGRAM") != "" {
		os.Exit(cli.MainWith(options))
	}
	m.Run()
}

func TestFuzz(t *testing.T) { meshtest.Fuzz(t, "s.toml", 3, options) }
