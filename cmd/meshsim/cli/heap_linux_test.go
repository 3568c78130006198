//go:build !race

package cli

import (
	"os/exec"
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

// Memory that is never touched still counts against the limits that job engines set.
func TestSmallRunFitsUnderDataLimit(t *testing.T) {
	testsize.FullOnly(t)
	out, err := exec.Command("sh", "-c", `ulimit -d 400000 && exec "$0" run routing-geant -q`, program()).CombinedOutput()
	require.NoError(t, err, "%s", out)
}
