package cli

import (
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

func TestExportStopsWhenItsReaderLeaves(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", lossyFlood)
	cmd := exec.Command(program(), "export", "s.toml", "--to", "csv", "--set", "duration=1h")
	var stderr strings.Builder
	cmd.Stderr = &stderr
	stdout, err := cmd.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, cmd.Start())
	_, err = stdout.Read(make([]byte, 1))
	assert.NoError(t, err)
	assert.NoError(t, stdout.Close())
	require.NoError(t, cmd.Wait())
	assert.Empty(t, stderr.String(), "a run that reaches its end prints a verdict")
}
