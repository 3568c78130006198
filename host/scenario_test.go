package host_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/host"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
)

// lineText returns a scenario of three nodes in a line that run the program "p", with further tables.
func lineText(duration, tables string) string {
	return fmt.Sprintf("version = 5\nname = \"hosts\"\nduration = %q\n[topology]\nkind = \"line\"\nnodes = 3\n[node_defaults]\ngo = \"p\"\n%s\n", duration, tables)
}

func loadText(t *testing.T, text string, programs host.Programs) *schema.Scenario {
	t.Helper()
	var o scenarios.Options
	if programs != nil {
		o.Hosts = programs
	}
	s, err := load.Bytes([]byte(text), "hosts.toml", scenarios.WithNodes(o))
	require.NoError(t, err)
	return s
}

func idleProgram(*host.Host) error { return nil }
