package host_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/host"
	"meshsim/host/internal/process"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
)

func TestRefusals(t *testing.T) {
	known := host.Programs{"p": idleProgram, "db": idleProgram}
	for _, c := range []struct {
		name, text string
		programs   host.Programs
		want       string
	}{
		{"stock binary", lineText("1s", ""), nil, "is a host program that this binary does not contain"},
		{"unknown default", lineText("1s", ""), host.Programs{"web": idleProgram, "db": idleProgram}, "allowed: db, web"},
		{"unknown at a node", lineText("1s", "[[node]]\nid = 'n1'\ngo = 'web'"), known, "allowed: db, p"},
		{"never selected", strings.Replace(lineText("1s", ""), `go = "p"`, "", 1), known, `select one with go = "db"`},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := loadText(t, c.text, c.programs)
			_, err := run.Run(s, scenarios.Options{})
			require.ErrorContains(t, err, c.want)
			require.ErrorContains(t, assemble.CheckOwnCode(s), c.want, "fuzz and shrink refuse it before any run")
		})
	}
}

func TestRefusedWithoutOverlay(t *testing.T) {
	_, err := run.Run(loadText(t, lineText("1s", ""), host.Programs{"p": idleProgram}), scenarios.Options{})
	if process.Available {
		require.NoError(t, err)
	} else {
		require.ErrorContains(t, err, "meshsim go run . …")
	}
}

func TestGoConflictsWithExec(t *testing.T) {
	const entry = "[[node]]\nid = 'n1'\nexec = ['./node']\n"
	_, err := load.Bytes([]byte(lineText("1s", entry)), "hosts.toml")
	require.ErrorContains(t, err, "exec for node n1")

	s := loadText(t, lineText("1s", entry+"go = ''"), nil)
	require.Equal(t, new(""), loadText(t, string(s.TOML()), nil).Nodes[0].Go, "the empty value survives encoding")
}

func TestBadFileFaults(t *testing.T) {
	for keys, want := range map[string]string{
		"kind = 'disk', effect = 'full'":               "includes n1, which has no private disk",
		"kind = 'crash', before = 'sync'":              "includes n1, which has no private disk",
		"kind = 'crash', skip = 1":                     "needs the key before",
		"kind = 'disk', effect = 'slow_sync'":          "required for effect",
		"kind = 'disk', effect = 'full', delay = '1s'": "is allowed only with",
	} {
		text := "fault = [{ nodes = 'n1', at = '0s', " + keys + " }]\n" + lineText("1s", "disk = 'real'")
		_, err := load.Bytes([]byte(text), "hosts.toml")
		require.ErrorContains(t, err, want)
	}
}
