//go:build linux && amd64

package kernel

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"
)

var update = flag.Bool("update", false, "regenerate docs/reference/syscalls.md")

// A missing or extra name would shift the last one of its list.
func TestCallsHaveLinuxsNames(t *testing.T) {
	for trap, name := range map[uintptr]string{
		unix.SYS_READ: "read", unix.SYS_SENDMMSG: "sendmmsg", unix.SYS_UPROBE: "uprobe",
		unix.SYS_RSEQ_SLICE_YIELD: "rseq_slice_yield", 400: "system call 400",
	} {
		assert.Equal(t, name, calls[trap].name)
	}
	assert.ElementsMatch(t, harmlessCalls, namesIn(harmless))
}

func namesIn(c class) (names []string) {
	for trap, name := range callNames {
		if calls[request{trap: trap}.modern().trap].class == c {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

func TestSyscallPage(t *testing.T) {
	const file, command = "../../../docs/reference/syscalls.md", "go test ./host/internal/kernel -run SyscallPage -update"
	list := func(c class) string {
		var lines []string
		for names := range slices.Chunk(namesIn(c), 6) {
			lines = append(lines, "`"+strings.Join(names, "`, `")+"`")
		}
		return strings.Join(lines, ",\n")
	}
	var rows []string
	for _, d := range fileDifferences {
		rows = append(rows, fmt.Sprintf("| %s | %s |", d.what, d.why))
	}
	page := strings.NewReplacer("{command}", command, "{simulated}", list(simulated), "{harmless}", list(harmless),
		"{refused}", list(refused), "{real}", list(passed), "{differences}", strings.Join(rows, "\n"),
	).Replace(string(must(os.ReadFile("testdata/syscalls.txt"))))
	if *update {
		require.NoError(t, os.WriteFile(file, []byte(page), 0o644))
	}
	assert.Equal(t, page, string(must(os.ReadFile(file))), "run: %s", command)
}
