package cli

import (
	"os"
	"os/exec"
	"testing"

	"meshsim/internal/testkit/testsize"

	"github.com/stretchr/testify/require"
)

const routingPage = repository + "docs/howto-routing.md"

// TestDocsOfRouting is TestDocs for the page whose commands run in a built copy of examples/aodv.
func TestDocsOfRouting(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	const example = repository + "examples/aodv"
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS(example)))
	out, err := exec.Command("go", "build", "-C", example, "-o", dir).CombinedOutput()
	require.NoError(t, err, "%s", out)
	runPage(t, dir, read(t, routingPage))
}
