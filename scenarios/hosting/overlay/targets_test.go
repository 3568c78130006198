package overlay

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"meshsim/tests/testsize"

	"github.com/stretchr/testify/require"
)

// enterModule makes a module with a daemon and a program with function hosts the working directory.
func enterModule(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, text := range map[string]string{
		"go.mod":         "module meshsim",
		"host/host.go":   "package host",
		"hosts/main.go":  `package main; import _ "meshsim/host"; func main() {}`,
		"daemon/main.go": `package main; import _ "net"; func main() {}`,
	} {
		require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o755))
		require.NoError(t, os.WriteFile(name, []byte(text), 0o644))
	}
}

func TestOnlyCommandsGetTheGuest(t *testing.T) {
	enterModule(t)
	for args, want := range map[string]bool{
		"build -C daemon -o x": true, "install ./...": true, "build ./hosts ./host": false,
		"install example.com/m/cmd/...@v1.0.0": true,
		"vet ./daemon":                         false, "test ./daemon": false,
	} {
		line, err := parseArgs(strings.Fields(args))
		require.NoError(t, err)
		require.Equal(t, want, line.buildsCommands(goEnv{GOOS: "linux", GOARCH: "amd64"}), args)
		require.False(t, line.buildsCommands(goEnv{GOOS: "linux", GOARCH: "arm64"}), args)
	}
}

// The dry run also fails if the guest imports net, or a package that isn't embedded.
func TestInstallWarnsOfAnOrdinaryBinary(t *testing.T) {
	testsize.FullOnly(t)
	if runtime.GOOS == "windows" {
		t.Skip("binaries have other names")
	}
	env, bin := installedGo(t), t.TempDir()
	enterModule(t)
	t.Setenv("GOBIN", bin)
	require.NoError(t, os.WriteFile(filepath.Join(bin, "daemon"), []byte("\x7fELF"), 0o755))
	line, err := parseArgs([]string{"install", "./..."})
	require.NoError(t, err)
	cmd, err := command(line, env, t.TempDir())
	require.NoError(t, err)
	var warnings strings.Builder
	warnOfReplacements(&warnings, cmd, len(line.operands))
	require.Contains(t, warnings.String(), filepath.Join(bin, "daemon"))
	require.NotContains(t, warnings.String(), filepath.Join(bin, "hosts"))
}

func TestOnlyCommandsAreTrimmed(t *testing.T) {
	testsize.FullOnly(t)
	env, cache := installedGo(t), t.TempDir()
	env.GOOS, env.GOARCH = "linux", "amd64"
	enterModule(t)
	for target, want := range map[string]bool{"./daemon": true, "./hosts": false} {
		line, err := parseArgs([]string{"build", target})
		require.NoError(t, err)
		cmd, err := command(line, env, cache)
		require.NoError(t, err)
		require.Equal(t, want, strings.HasSuffix(cmd.String(), " -trimpath -buildvcs=false "+target), cmd.String())
	}
}
