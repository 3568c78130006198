package cli

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/tests/testsize"
)

// onTerminal returns what run writes to a pseudo-terminal.
func onTerminal(t *testing.T, width int, run func(terminal *os.File)) string {
	screen, err := os.OpenFile("/dev/ptmx", os.O_RDWR|unix.O_NOCTTY, 0)
	if err != nil {
		t.Skip("needs a pseudo-terminal:", err)
	}
	defer screen.Close()
	fd := int(screen.Fd())
	require.NoError(t, unix.IoctlSetPointerInt(fd, unix.TIOCSPTLCK, 0))
	require.NoError(t, unix.IoctlSetWinsize(fd, unix.TIOCSWINSZ, &unix.Winsize{Row: 24, Col: uint16(width)}))
	number, err := unix.IoctlGetUint32(fd, unix.TIOCGPTN)
	require.NoError(t, err)
	terminal, err := os.OpenFile(fmt.Sprint("/dev/pts/", number), os.O_RDWR|unix.O_NOCTTY, 0)
	require.NoError(t, err)
	shown := make(chan []byte, 1)
	go func() {
		text, _ := io.ReadAll(screen) // ends with EIO when the terminal closes
		shown <- text
	}()
	run(terminal)
	require.NoError(t, terminal.Close())
	return strings.ReplaceAll(string(<-shown), "\r\n", "\n")
}

func meshsimOnTerminal(t *testing.T, width int, args ...string) string {
	return onTerminal(t, width, func(terminal *os.File) { execute(args, nil, terminal, terminal) })
}

// unbreakable matches a line with only a command, settings, TOML or a single word.
var unbreakable = regexp.MustCompile(`^(\s+(meshsim|--set|source) .*|[\w.]+ = .*|.*"""|# .*|\s*\S+)$`)

func assertFits(t *testing.T, width int, shown string) {
	t.Helper()
	for line := range strings.FieldsFuncSeq(shown, func(c rune) bool { return c == '\r' || c == '\n' }) {
		if progress, found := strings.CutSuffix(line, "\x1b[K"); found {
			assert.Less(t, console.Width(progress), width, line)
			continue
		}
		line = strings.TrimPrefix(line, "\x1b[K")
		if !unbreakable.MatchString(line) {
			assert.LessOrEqual(t, console.Width(line), width, line)
		}
	}
}

func TestTerminalFitsTheFirstPages(t *testing.T) {
	for _, page := range testsize.Pick([]string{"README.md"}, []string{"README.md", "docs/start/tutorial.md"}) {
		t.Run(page, func(t *testing.T) {
			testsize.FullOnly(t)
			t.Parallel()
			dir := folderWithFilesOf(t, page)
			commands := regexp.MustCompile(`(?m)^\$ (.*)`).FindAllStringSubmatch(read(t, repository+page), -1)
			require.NotEmpty(t, commands)
			for _, command := range commands {
				cmd := exec.Command("sh", "-c", command[1])
				cmd.Dir = dir
				cmd.Env = append(os.Environ(), "TERM=xterm", "PATH="+filepath.Dir(program())+":"+os.Getenv("PATH"))
				assertFits(t, 80, onTerminal(t, 80, func(terminal *os.File) {
					cmd.Stdout, cmd.Stderr = terminal, terminal
					assert.Contains(t, []int{exitPassed, exitFailed}, exitStatus(t, cmd.Run()), command[1])
				}))
			}
		})
	}
}

func TestTerminalHelp(t *testing.T) {
	testsize.FullOnly(t)
	visit((&app{}).root(), func(cmd *cobra.Command) {
		args := append(strings.Fields(cmd.CommandPath())[1:], "--help")
		for _, width := range []int{40, 80, 200} {
			shown := meshsimOnTerminal(t, width, args...)
			assertFits(t, width, shown)
			if cmd.Runnable() {
				assert.Contains(t, shown, cmd.Example)
			}
			takesFlags := cmd.Runnable() && !cmd.HasSubCommands() && !cmd.DisableFlagParsing
			if takesFlags && cmd.Name() != "schema" { // which prints JSON anyway
				assert.Contains(t, shown, "  --json", "globalFlags lacks %s", cmd.CommandPath())
			}
		}
	})
	for _, cmd := range allCommands((&app{}).root()) {
		assertFirstScreen(t, cmd, meshsimOnTerminal(t, 80, helpFlagArgs(cmd)...))
		assertFits(t, 80, meshsimOnTerminal(t, 80, append([]string{"help", "-v"}, strings.Fields(cmd.CommandPath())[1:]...)...))
	}
	assert.NotContains(t, meshsimOnTerminal(t, 80, "replay", "--help"), "--seed")
	assert.Contains(t, meshsim("replay", "--help").stdout, "--seed")
}

func TestTerminalWrapsTextButNotData(t *testing.T) {
	testsize.FullOnly(t)
	t.Setenv("NO_COLOR", "1")
	scenario(t, "sad.toml", failing)
	for _, line := range []string{
		"run sad.toml", "run sad.toml --set link.nonsense=1", "run sad.toml --set routing.max_hops=1", "inspect sad.toml --at 1s",
		"topology sad.toml -v", "sweep sad.toml --compare link.loss=0%,5% --runs 2 --out s",
		"sweep sad.toml --vary link.loss=0%,5% --set link.latency=9ms --runs 2 --out t", "diff s t -v",
	} {
		assertFits(t, 40, meshsimOnTerminal(t, 40, strings.Fields(line)...))
	}
	for _, line := range []string{
		"run sad.toml -q --no-file", "version --json", "scenario show detour", "export sad.toml --to csv --table nodes", "diff s t --markdown",
	} {
		args := strings.Fields(line)
		shown := onTerminal(t, 20, func(terminal *os.File) { execute(args, nil, terminal, io.Discard) })
		assert.NotEmpty(t, shown, line)
		assert.Equal(t, meshsim(args...).stdout, shown, line)
	}
	shrunk := document(t, meshsim("shrink", "sad.toml", "--attempts", "2", "--json").stdout)
	assert.Contains(t, meshsimOnTerminal(t, 20, "shrink", "sad.toml", "--attempts", "2"), shrunk["toml"])
}

func TestTerminalClipsProgress(t *testing.T) {
	shown := onTerminal(t, 20, func(terminal *os.File) {
		p := &progressLine{w: terminal, label: "scenarios/a-long-name.toml"}
		p.text("3 failed")
	})
	assert.Equal(t, "\rscenario…  3 failed\x1b[K", shown)
}
