package manifest

import (
	"debug/buildinfo"
	"strings"
	"testing"
)

// TestNotices compares the notices with the linker's own list of modules.
func TestNotices(t *testing.T) {
	t.Chdir(root)
	info, err := buildinfo.ReadFile(meshsim)
	must(t, err)
	notices := succeed(t, ".ci/release/notices")
	want := []string{
		"Go " + info.GoVersion + ": LICENSE\n\nCopyright", ": zstd/internal/xxhash/LICENSE.txt\n", ": THIRD_PARTY_LICENSES/Cephes-LICENSE\n",
		"Permission is hereby granted", "`abilene.csv`", "Topology Zoo",
	}
	for _, module := range info.Deps {
		want = append(want, "\n"+module.Path+" "+module.Version+": ")
	}
	for _, part := range want {
		if !strings.Contains(notices, part) {
			t.Errorf("the notices lack %q", part)
		}
	}
	for system, linked := range map[string]bool{"darwin": false, "windows": true} {
		if got := strings.Contains(succeed(t, ".ci/release/notices", "GOOS="+system), "/mousetrap "); got != linked {
			t.Errorf("%s: notice of a module that only Windows needs: %t", system, got)
		}
	}
}
