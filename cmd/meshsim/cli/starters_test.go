package cli

import (
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/internal/testkit/testsize"
)

func TestTrustStarterPasses(t *testing.T) {
	t.Chdir(t.TempDir())
	require.Equal(t, 0, meshsim("scenario", "new", "trust.toml", "--example", "trust").status)
	got := meshsim("run", "trust.toml", "--strict", "--seeds", testsize.Pick("1..1", "1..4"))
	assert.Equal(t, 0, got.status, got.stdout)
	assert.NotContains(t, got.stdout+got.stderr, "warning")
}

// The comment above each assertion names a setting that breaks it.
func TestTrustStarterFailsAsItsCommentsSay(t *testing.T) {
	testsize.FullOnly(t)
	t.Chdir(t.TempDir())
	text := meshsim("scenario", "new", "--example", "trust").stdout
	write(t, "trust.toml", text)
	breaks := regexp.MustCompile(`--set (\S+)\n\[\[expect]]\nname = "(.*)"`).FindAllStringSubmatch(text, -1)
	require.Len(t, breaks, 4)
	for _, b := range breaks {
		got := meshsim("run", "trust.toml", "--no-rerun", "--no-file", "--set", b[1])
		assert.Regexp(t, `failed +`+b[2], got.stdout)
	}
}

func TestUnknownStarter(t *testing.T) {
	want := outcome{2, "", "meshsim: --example ../x: unknown example; allowed: trust\n"}
	assert.Equal(t, want, meshsim("scenario", "new", "--example", "../x"))
}
