package warnname

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAllows(t *testing.T) {
	for _, c := range []struct {
		entry, kind string
		want        bool
	}{
		{"unsent", "unsent:arrive", true},
		{"unsent", "unsent_claims", false},
		{"unsent:flow", "unsent:flow#2", false},
		{"scenario:link.loss", "scenario:link.loss:almost_zero", true},
		{"scenario:link", "scenario:link.loss:almost_zero", false},
		{"file:a.csv:", "file:a.csv:self_link", false},
		{"file:map.json:links[17].cost", "file:map.json:links.cost:no_unit", true},
		{"scenario:traffic[1].rate", "scenario:traffic.rate:high", false},
	} {
		assert.Equal(t, c.want, Allows([]string{c.entry}, c.kind), c)
	}
}

// literalFamily matches the ways in which code gives a warning its kind.
var literalFamily = regexp.MustCompile(`(?:res\.warn\(|\bWarning\{(?:Kind: )?|\bDiagnostic\{\{?Mistake: |\.add\((?:s|\w\.[sS]cenario), )"(\w+)`)

func TestFamiliesMatchTheCode(t *testing.T) {
	used := map[string]bool{ // their kinds are not literals
		"scenario": true, "file": true, "untimed_failover": true, "changed_run": true, "impossible_fault": true,
		"suppressed": true, "unsent_lies": true,
		"cut_off": true, "down_nodes": true, "idle": true, "no_latency": true, "unjudged_recovery": true, "shared_goroutines": true,
		"loop": true, "redelivered": true, "resent": true, "stale_report": true, "stalled": true, "unsent": true, "unsent_claims": true,
	}
	for _, folder := range []string{"scenarios/run", "scenarios/assemble", "cmd/meshsim/cli"} {
		files, err := filepath.Glob(filepath.Join("../../..", folder, "*.go"))
		require.NoError(t, err)
		for _, file := range files {
			text, err := os.ReadFile(file)
			require.NoError(t, err)
			for _, match := range literalFamily.FindAllStringSubmatch(string(text), -1) {
				used[match[1]] = true
				assert.NotEmpty(t, Families[match[1]], "%s in %s", match[1], file)
			}
		}
	}
	for family := range Families {
		assert.True(t, used[family], "no code warns of %s", family)
	}
}
