package repo_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/internal/testkit/testsize"
)

// moduleWithNewNames has released only the function Old.
var moduleWithNewNames = map[string]string{
	"go.mod": "module sample\n\ngo 1.26.0\n",
	"net/link/link.go": strings.ReplaceAll(`package link

type Mode string
type Wiring struct{}
type Config struct {
	Mode   Mode 'toml:"mode"'
	Count  int  'json:"count,omitempty"'
	Hidden int  'json:"-"'
	Limit  int
}

func (Config) Check()  {}
func (*Config) Close() {}
func Old()             {}
func Open()            {}
func OpenAll()         {}
func Shown()           {}
`, "'", "`"),
	"docs/go.md":               "Call `link.OpenAll` and `Config.Check`.",
	"docs/hosts.md":            "Call `file.Close` after `os.Open`.",
	"docs/upgrading.md":        "`link.Wiring` is new.",
	"docs/dev/extending.md":    "Use `link.Wiring`.",
	"net/link/example_test.go": "package link_test\nfunc Example() { link.Shown() }",
	"examples/one/main.go": `package main
import "sample/net/link"
func main() { _ = link.Config{Limit: 1} } // needs no link.Wiring
`,
	".ci/compat/api.txt":    "",
	".ci/compat/v1/api.txt": "func net/link.Old()\n",
	".ci/compat/added.txt":  "",
	".ci/compat/breaks.txt": "",
}

func TestAPICheckRefusesUnneededNames(t *testing.T) {
	testsize.FullOnly(t)
	dir := moduleWithAPICheck(t, moduleWithNewNames)
	list := filepath.Join(dir, ".ci/compat/added.txt")
	check := func(args ...string) (string, error) {
		out, err := exec.Command(filepath.Join(dir, ".ci/compat/api"), args...).CombinedOutput()
		return string(out), err
	}
	apiLine := regexp.MustCompile(`(?m)^\w+ \S*net/link\..*$`)
	unneeded := []string{
		`field net/link.Config.Hidden int json:"-"`,
		"func net/link.Open()",
		"method (*net/link.Config) Close()",
		"type net/link.Wiring struct",
	}

	// Being on the list is not enough.
	for _, args := range [][]string{{"-update"}, nil} {
		out, err := check(args...)
		require.Error(t, err, out)
		require.Equal(t, unneeded, apiLine.FindAllString(out, -1), out)
	}

	excused := readText(t, list)
	for _, line := range unneeded {
		excused = strings.Replace(excused, line, line+" // another package needs it", 1)
	}
	require.NoError(t, os.WriteFile(list, []byte(excused+"func net/link.Gone() // obsolete\n"), 0o666))
	out, err := check()
	assert.Error(t, err)
	assert.Contains(t, out, "-func net/link.Gone()")

	out, err = check("-update")
	assert.NoError(t, err, out)
	assert.Equal(t, excused, readText(t, list), "-update keeps the reasons")
}

// moduleWithAPICheck writes the files and a copy of the API check to a new folder.
func moduleWithAPICheck(t *testing.T, files map[string]string) string {
	module := fstest.MapFS{}
	for name, text := range files {
		module[name] = &fstest.MapFile{Data: []byte(text)}
	}
	for _, name := range []string{".ci/compat/api", ".ci/compat/dump.go", ".ci/compat/unneeded.py"} {
		module[name] = &fstest.MapFile{Data: []byte(readText(t, name)), Mode: 0o777}
	}
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, module))
	return dir
}
