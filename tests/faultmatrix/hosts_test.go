//go:build meshsim_host && full

package faultmatrix

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"meshsim/host"
	"meshsim/scenarios"
	"meshsim/tests/faultmatrix/internal/probe"
)

func codes(t *testing.T) []code {
	bin := os.Getenv("COMMAND_TEST_BIN")
	if bin == "" {
		t.Skip("run .ci/hosts, which builds the command")
	}
	function := func(h *host.Host) error {
		var others []string
		for _, name := range h.Nodes {
			if name != h.Name {
				others = append(others, name)
			}
		}
		return probe.Host(others, h.Report)
	}
	return []code{
		{name: "host function", isHost: true, keys: "go = 'probe'\ndisk = 'private'", options: scenarios.Options{Hosts: host.Programs{"probe": function}}},
		{name: "command", isHost: true, keys: fmt.Sprintf("command = [%q, '{neighbours}']", filepath.Join(bin, "faultprobe"))},
	}
}
