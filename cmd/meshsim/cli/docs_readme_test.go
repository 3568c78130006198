package cli

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/internal/testkit/testsize"
)

// An example whose expectations can't fail would teach readers to write false passes.
func TestDocsExampleCanFail(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	dir := t.TempDir()
	for _, block := range fence.FindAllStringSubmatch(read(t, repository+"README.md"), -1) {
		if block[1] == "toml" {
			require.NoError(t, os.WriteFile(filepath.Join(dir, "liar.toml"), []byte(block[2]), 0o666))
		}
	}
	for _, c := range []struct{ setting, fails string }{
		{"routing.max_hops=3", "no message runs out of hops"},
		{"trust.warnings=none", "all block only the liar"},
		{"link.loss=40%", "routes recover"},
		{"link.loss=40%", "most messages arrive"},
	} {
		runCommand(t, dir, "meshsim run liar.toml --set "+c.setting, "…\n  failed      "+c.fails+"\n…")
	}
}
