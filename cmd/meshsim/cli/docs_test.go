package cli

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"meshsim/tests/testsize"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// omitted, alone on a line of the docs, matches any number of lines.
const omitted = "…"

// TestDocs runs the commands in the README and the docs, in code blocks that begin with
// "$ ", and compares their output. The commands of a page run in order, in a new
// folder that contains the blocks that begin with "# NAME.toml", "# NAME.csv" or "# NAME.py".
// Those commands must also write each image that the page shows, unless it has a script.
// With -update, TestDocs rewrites the images, and the outputs that omit no lines.
func TestDocs(t *testing.T) {
	for _, file := range handWrittenPages(t) {
		if filepath.Base(file) == filepath.Base(attacksPage) || filepath.Base(file) == filepath.Base(routingPage) {
			continue // see TestDocsOfAttacks and TestDocsOfRouting
		}
		t.Run(strings.TrimPrefix(file, repository), func(t *testing.T) {
			t.Parallel()
			was := read(t, file)
			if _, err := exec.LookPath("python3"); err != nil && strings.Contains(was, "```python") {
				t.Skip("needs python3")
			}
			if !*update {
				testsize.FullOnly(t) // the pages shrink failures, run sweeps, and start hundreds of interpreters
			}
			dir := t.TempDir()
			now := runPage(t, dir, was)
			for _, image := range imageLink.FindAllStringSubmatch(was, -1) {
				compareImage(t, filepath.Join(filepath.Dir(file), image[1]), dir)
			}
			if *update && now != was {
				require.NoError(t, os.WriteFile(file, []byte(now), 0o666))
			}
		})
	}
}

// guideCount keeps a guide from escaping the tests unnoticed, as it would if it moved to a deeper folder.
const guideCount = 20

// guides returns the pages of docs that teach a task.
func guides(t *testing.T) (pages []string) {
	require.NoError(t, filepath.WalkDir(repository+"docs", func(file string, d fs.DirEntry, err error) error {
		if err == nil && d.IsDir() && slices.Contains([]string{"spec", "dev", "reference"}, d.Name()) {
			return fs.SkipDir
		}
		if filepath.Ext(file) == ".md" && d.Name() != "README.md" {
			pages = append(pages, filepath.ToSlash(file))
		}
		return err
	}))
	require.Len(t, pages, guideCount)
	return pages
}

func handWrittenPages(t *testing.T) []string {
	pages := guides(t)
	for _, pattern := range []string{"README.md", "docs/README.md", "docs/spec/*.md", "docs/dev/*.md", "examples/*/README.md"} {
		matches, err := filepath.Glob(repository + pattern)
		require.NoError(t, err)
		pages = append(pages, matches...)
	}
	return pages
}

var (
	imageLink = regexp.MustCompile(`!\[[^]]*\]\(([^)]+\.svg)\)`)
	fence     = regexp.MustCompile("(?ms)^```(\\w*)\n(.*?)^```$")
	fileName  = regexp.MustCompile(`^# ([\w.-]+\.(?:toml|csv|py))\n`)
	wallTime  = regexp.MustCompile(`simulated in \S+ \(×[\d,.]+ real time\)|[\d,.]+ (?:runs/s|seeds/s|s/run|s/seed)`)
)

// compareImage compares an image in the docs with the file of the same name in dir.
// If NAME.sh lies beside NAME.svg, that file is the script's output.
func compareImage(t *testing.T, image, dir string) {
	script, err := filepath.Abs(strings.TrimSuffix(image, ".svg") + ".sh")
	require.NoError(t, err)
	if _, err := os.Stat(script); err == nil {
		runCommand(t, dir, fmt.Sprintf("sh %q >%q", script, filepath.Base(image)), "")
	}
	got := read(t, filepath.Join(dir, filepath.Base(image)))
	if *update {
		require.NoError(t, os.WriteFile(image, []byte(got), 0o666))
	}
	assert.Equal(t, read(t, image), got, "run go test ./cmd/meshsim/cli -run Docs -update")
}

// runPage runs the commands of a page in a folder, and returns the page with their
// output.
func runPage(t *testing.T, dir, page string) string {
	commands := 0
	defer func() { assert.Equal(t, strings.Count(page, "\n$ "), commands, "each command was run") }()
	return fence.ReplaceAllStringFunc(page, func(block string) string {
		parts := fence.FindStringSubmatch(block)
		language, body := parts[1], parts[2]
		if name := fileName.FindStringSubmatch(body); (language == "toml" || language == "csv" || language == "python") && name != nil {
			require.NoError(t, os.WriteFile(filepath.Join(dir, name[1]), []byte(body), 0o666))
		}
		if !strings.HasPrefix(body, "$ ") {
			return block
		}
		var now strings.Builder
		for _, part := range strings.Split("\n"+body, "\n$ ")[1:] {
			commands++
			command, want, _ := strings.Cut(part, "\n")
			now.WriteString("$ " + command + "\n" + runCommand(t, dir, command, strings.TrimSuffix(want, "\n")))
		}
		return "```" + language + "\n" + now.String() + "```"
	})
}

// stageLine matches the progress that a log gets only if the command is slow.
var stageLine = regexp.MustCompile(`(?m)^(fuzz|shrinking \S+|blaming \S+)  [a-z ]+\n`)

// runCommand runs one command, compares, and returns what the page should say.
func runCommand(t *testing.T, dir, command, want string) string {
	cmd := exec.Command("sh", "-c", command)
	cmd.Dir = dir
	folders := []string{filepath.Dir(program()), python(), os.Getenv("PATH")}
	cmd.Env = append(os.Environ(), "PATH="+strings.Join(folders, string(filepath.ListSeparator)))
	out, err := cmd.CombinedOutput()
	exitStatus(t, err) // some commands are meant to fail
	out = stageLine.ReplaceAll(out, nil)
	got := string(bytes.TrimSuffix(out, []byte("\n")))
	problem := differs(lines(want), lines(got))
	if problem != "" && *update && !slices.Contains(lines(want), omitted) {
		want, problem = got, ""
	}
	if problem != "" {
		t.Errorf("$ %s\n%s\n\nIt prints:\n%s", command, problem, got)
	}
	if want == "" {
		return ""
	}
	return want + "\n"
}

// python is the folder of the interpreter that python3 starts. Where python3 is a script
// that looks for it, each start takes ten times as long.
var python = sync.OnceValue(func() string {
	out, err := exec.Command("python3", "-c", "import sys; print(sys.executable)").Output()
	if err != nil {
		return filepath.Dir(program())
	}
	return filepath.Dir(string(bytes.TrimSpace(out)))
})

// lines splits an output into lines, with wall times replaced.
func lines(text string) []string {
	if text == "" {
		return nil
	}
	return strings.Split(wallTime.ReplaceAllString(text, "WALL TIME"), "\n")
}

// differs describes how an output differs from the page; "" if it does not.
func differs(want, got []string) string {
	for first := true; ; first = false {
		part, rest, more := cutOmitted(want)
		at := find(got, part, first, !more)
		switch {
		case at < 0:
			return "does not print, or not at this place:\n" + strings.Join(part, "\n")
		case !more:
			return ""
		}
		want, got = rest, got[at+len(part):]
	}
}

// cutOmitted splits lines at the first one that stands for others.
func cutOmitted(all []string) (before, after []string, found bool) {
	i := slices.Index(all, omitted)
	if i < 0 {
		return all, nil, false
	}
	return all[:i], all[i+1:], true
}

// find returns where lines contain a part, −1 if nowhere. atStart and atEnd require it
// at the beginning or at the end.
func find(all, part []string, atStart, atEnd bool) int {
	for i := 0; i+len(part) <= len(all); i++ {
		if atStart && i > 0 {
			break
		}
		if slices.Equal(all[i:i+len(part)], part) && (!atEnd || i+len(part) == len(all)) {
			return i
		}
	}
	return -1
}

func TestOutputsOfDocsAreCompared(t *testing.T) {
	for _, c := range []struct {
		want, got string
		same      bool
	}{
		{"", "", true},
		{"a\nb", "a\nb", true},
		{"a", "a\nb", false},
		{"b", "a\nb", false},
		{"a\nb", "a", false},
		{"", "a", false},
		{"…", "a\nb", true},
		{"a\n…", "a\nb\nc", true},
		{"b\n…", "a\nb\nc", false},
		{"…\nc", "a\nb\nc", true},
		{"…\nb", "a\nb\nc", false},
		{"…\nb\n…", "a\nb\nc", true},
		{"…\nb\nc\n…", "b\nx\nb\nc", true},
		{"a\n…\na", "a", false},
		{"…\nc\n…\nb\n…", "a\nb\nc", false},
		{"x simulated in 1.2ms (×1,300 real time), 5 events", "x simulated in 3s (×2.5 real time), 5 events", true},
		{"x simulated in 1.2ms (×1,300 real time), 5 events", "x simulated in 3s (×2.5 real time), 6 events", false},
	} {
		assert.Equal(t, c.same, differs(lines(c.want), lines(c.got)) == "", "%q %q", c.want, c.got)
	}
}
