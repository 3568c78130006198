package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

func TestExternalNew(t *testing.T) {
	t.Chdir(t.TempDir())
	for folder, want := range map[string][]string{
		"notes --lang python":  {"meshaio.py", "meshnode.py", "meshstream.py", "meshws.py", "node.py", "node.toml"},
		"again":                {"meshaio.py", "meshnode.py", "meshstream.py", "meshws.py", "node.py", "node.toml"},
		"go --lang go":         {"go.mod", "node.go", "node.toml"},
		"echo --example echo":  {"echo.py", "echo.toml", "meshaio.py", "meshnode.py", "meshstream.py", "meshws.py"},
		"some/where/ü --quiet": {"meshaio.py", "meshnode.py", "meshstream.py", "meshws.py", "node.py", "node.toml"},
	} {
		words := strings.Fields(folder)
		got := meshsim(append([]string{"external", "new"}, words...)...)
		require.Zero(t, got.status, got.stderr)
		files, err := filepath.Glob(filepath.Join(words[0], "*"))
		require.NoError(t, err)
		for i := range files {
			files[i] = filepath.Base(files[i])
		}
		assert.Equal(t, want, files, folder)
		scenarios, err := filepath.Glob(filepath.Join(words[0], "*.toml"))
		require.NoError(t, err)
		got = meshsim("scenario", "validate", scenarios[0])
		assert.Zero(t, got.status, got.stderr)
		assert.Empty(t, got.stderr)
	}
	write(t, "file", "")
	for line, want := range map[string]string{
		"file":                           "file",
		"x --lang cobol":                 "--lang cobol: unknown language; allowed: python go",
		"x --example nothing":            "--example nothing: unknown example; allowed: datagrams echo frames gossip latecomer host",
		"x --lang python --example host": "--example host: available only in go, not in python",
		"x --lang go --example gossip":   "--example gossip: available only in python, not in go",
		"":                               "usage: meshsim external new DIR",
	} {
		got := meshsim(append([]string{"external", "new"}, strings.Fields(line)...)...)
		assert.Equal(t, 2, got.status, line)
		assert.Contains(t, got.stderr, want, line)
	}
	assert.NoDirExists(t, "x")
}

func TestExternalNewOverwritesNothing(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "README", "mine")
	got := meshsim("external", "new", ".")
	assert.Equal(t, outcome{0, "wrote node.toml node.py meshnode.py meshaio.py meshws.py meshstream.py in .\nnext:\n  meshsim run node.toml\n", ""}, got)

	require.NoError(t, os.Remove("meshws.py"))
	got = meshsim("external", "new", ".")
	assert.Contains(t, got.stdout, "wrote meshws.py in .\nkept the existing node.toml node.py meshnode.py meshaio.py meshstream.py\nnext:")
	assert.Empty(t, got.stderr)

	write(t, "node.py", "mine")
	require.NoError(t, os.Remove("meshws.py"))
	if err := os.Symlink("elsewhere", "meshws.py"); err != nil {
		t.Skip("needs symbolic links")
	}
	got = meshsim("external", "new", ".", "-q")
	assert.Zero(t, got.status)
	assert.Contains(t, got.stderr, "differ from the template's: node.py meshws.py;")
	assert.Equal(t, "mine", read(t, "node.py"))
	assert.NoFileExists(t, "elsewhere")

	write(t, "lib.go", "package lib")
	all := document(t, meshsim("external", "new", ".", "--lang", "go", "--json").stdout)
	assert.Equal(t, []any{"go.mod", "node.go"}, all["files"])
	assert.Equal(t, []any{"node.toml"}, all["kept"])
	require.Len(t, all["warnings"], 2)
	assert.Contains(t, all["warnings"].([]any)[1], "may not build together with lib.go")
}

// TestExternalCheck checks programs that consist of a line of Perl.
func TestExternalCheck(t *testing.T) {
	testsize.FullOnly(t)
	if _, err := exec.LookPath("perl"); err != nil {
		t.Skip("needs perl")
	}
	t.Chdir(t.TempDir())
	const polite = `$| = 1; while (<STDIN>) { exit if /"type":"stop"/; print "{}\n" }`
	for _, c := range []struct {
		name, mode, script string
		status             int
		want               string
	}{
		{"all is well", "app", polite, 0, "13 of 13 checks passed"},
		{"has no store", "app", `$| = 1; while (<STDIN>) { exit if /"type":"stop"|"lose":"identity"/; print "{}\n" }`, 0, "13 of 13 checks passed"},
		{"needs its store", "app", `$| = 1; while (<STDIN>) { exit if /"type":"stop"|"lose":"identity"/; print /"type":"deliver"/ ? '{"store":{"k":1}}' : "{}", "\n" }`, 1, "failed  restarts without its store"},
		{"takes duplicates", "node", polite, 1, `failed  drops a duplicate message`},
		{"prints", "app", `$| = 1; <STDIN>; print "hello\n"; ` + polite, 1, "responded with hello; allowed: one JSON object in a line"},
		{"ends", "app", `<STDIN>; print STDERR "oh no\n"; exit 3`, 1, "exited without responding (exit status 3); its stderr ended with:\n        oh no"},
		{"prints JSON", "app", `$| = 1; print "{}\n"; while (<STDIN>) { exit if /"type":"stop"/; select undef, undef, undef, 0.02; print "{}\n" }`, 1, "debugging print"},
		{"goes on", "app", `$| = 1; while (<STDIN>) { print "{}\n" } sleep 100`, 1, "still running 5s after the stop request"},
		{"changes its mind", "app", `$| = 1; while (<STDIN>) { print "{\"report\":{\"pid\":$$}}\n" }`, 1, "responds to start: first {\"report\""},
	} {
		got := meshsim("external", "check", "--mode", c.mode, "--", "perl", "-e", c.script)
		assert.Equal(t, c.status, got.status, c.name)
		assert.Contains(t, got.stdout, c.want, c.name)
	}
	all := document(t, meshsim("external", "check", "--json", "--", "perl", "-e", polite).stdout)
	assert.Equal(t, true, all["ok"])
	assert.Len(t, all["checks"], 13)
	assert.Contains(t, all["checks"], map[string]any{"name": "answers start", "ok": true, "detail": ""})
	plain := meshsim("external", "check", "--mode", "node", "--", "perl", "-e", polite).stdout
	for name := range frozenCheckNames {
		assert.Contains(t, plain, "  "+name+"\n", "a reworded check must keep its frozen name")
	}

	got := meshsim("external", "check", "--", "./nothing")
	assert.Equal(t, 2, got.status)
	assert.Contains(t, got.stderr, `can't start "./nothing"`)
	left, err := os.ReadDir(".")
	require.NoError(t, err)
	assert.Empty(t, left)
}
