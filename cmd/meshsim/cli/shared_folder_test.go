package cli

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/internal/outfile"
	"meshsim/scenarios/schema"
	"meshsim/tests/testsize"
)

// namesakes writes scenario files that have one name and fail alike.
func namesakes(t *testing.T, n int) (files []string) {
	t.Helper()
	t.Chdir(t.TempDir())
	for i := range n {
		files = append(files, fmt.Sprintf("c%d.toml", i))
		write(t, files[i], withDuration(fmt.Sprintf("%dms", 2000+100*i)))
	}
	return files
}

// atOnce starts a process for each command line, and returns their exit statuses. They start while the folder found is
// locked, so that they tend to meet at the lock.
func atOnce(t *testing.T, lines []string) (statuses []int) {
	t.Helper()
	folder, err := outfile.Lock("found")
	require.NoError(t, err)
	var commands []*exec.Cmd
	for _, line := range lines {
		cmd := exec.Command(program(), strings.Fields(line+" --out found")...)
		require.NoError(t, cmd.Start())
		commands = append(commands, cmd)
	}
	folder.Unlock()
	for _, cmd := range commands {
		statuses = append(statuses, exitStatus(t, cmd.Wait()))
	}
	return statuses
}

func contentOfFound(t *testing.T) map[string]string {
	t.Helper()
	content := map[string]string{}
	for _, path := range filesInFound(t, "*") {
		content[path] = read(t, path)
	}
	return content
}

func TestSimultaneousCommandsLoseNoFailure(t *testing.T) {
	testsize.FullOnly(t)
	for command, status := range map[string]int{
		"run --no-rerun": exitFailed, "fuzz --runs 1 --attempts 2 --workers 1": exitFailed, "shrink --attempts 2 --workers 1": exitPassed,
	} {
		for range testsize.Pick(1, 10) {
			files := namesakes(t, 6)
			var lines, originals []string
			for _, file := range files {
				lines = append(lines, command+" "+file)
			}
			for _, got := range atOnce(t, lines) {
				assert.Equal(t, status, got, command)
			}
			for _, text := range contentOfFound(t) {
				originals = append(originals, filepath.Base(schema.FailureRecord([]byte(text)).Original))
			}
			assert.ElementsMatch(t, files, originals, command)
		}
	}
}

func TestOnlyOneOfSimultaneousKeepsWritesTheTest(t *testing.T) {
	testsize.FullOnly(t)
	var lines []string
	for i, file := range namesakes(t, 3) {
		meshsim("run", file, "--no-rerun", "--out", fmt.Sprint(i))
		lines = append(lines, fmt.Sprintf("keep %d/sad-3.fail.toml", i))
	}
	assert.ElementsMatch(t, []int{exitPassed, exitBadInput, exitBadInput}, atOnce(t, lines))
	assert.Len(t, filesInFound(t, "*"), 1)
}

func TestEachFailureKeepsItsReport(t *testing.T) {
	testsize.FullOnly(t)
	files := namesakes(t, 3)
	atOnce(t, []string{"run --no-rerun --html " + files[0]})
	atOnce(t, []string{"run --no-rerun --html " + files[1], "run --no-rerun --html " + files[2]})
	require.Len(t, filesInFound(t, "*"), 6)
	for _, path := range filesInFound(t, "*.fail.toml") {
		_, digest, _ := strings.Cut(read(t, path), "\ndigest = \"")
		page := read(t, strings.TrimSuffix(path, ".fail.toml")+".html")
		assert.True(t, strings.Contains(page, digest[:32]), path)
	}
}

func TestAReportIsNamedAfterAFailureThatWasMovedAside(t *testing.T) {
	testsize.FullOnly(t)
	for _, file := range namesakes(t, 2) {
		atOnce(t, []string{"run --no-rerun " + file})
	}
	for _, path := range filesInFound(t, "*.fail.toml") {
		outputOf(t, exitPassed, "report "+path)
		assert.FileExists(t, strings.TrimSuffix(filepath.Base(path), ".fail.toml")+".html")
	}
}

// onFullDisk runs a command that can't write a single byte to a file.
func onFullDisk(t *testing.T, line string) {
	t.Helper()
	cmd := exec.Command("sh", "-c", `trap '' XFSZ; ulimit -f 0; exec "$0" `+line+" --out found", program())
	output, err := cmd.CombinedOutput()
	assert.Equal(t, exitBadInput, exitStatus(t, err), line)
	assert.Regexp(t, `found/\w[\w.-]*: .*file too large`, string(output))
}

func TestAFailedWriteChangesNothing(t *testing.T) {
	testsize.FullOnly(t)
	for _, command := range []string{"run --no-rerun", "fuzz --runs 1 --attempts 1", "shrink --attempts 1"} {
		files := namesakes(t, 2)
		saveInFound(t, command, files[0])
		saveInFound(t, command, files[1])
		before := contentOfFound(t)
		onFullDisk(t, command+" "+files[0])
		onFullDisk(t, "keep "+filesInFound(t, "*")[0])
		assert.Equal(t, before, contentOfFound(t), command)
	}
	files := namesakes(t, 2)
	meshsim("sweep", files[0], "--seeds", "1..2", "--out", "found")
	onFullDisk(t, "sweep --seeds 1..2 "+files[1])
	assert.FileExists(t, "found/summary.csv")
}

func TestASweepLeavesTheUsersFilesAlone(t *testing.T) {
	scenario(t, "s.toml", quiet)
	require.Equal(t, exitPassed, meshsim("sweep", "s.toml", "--seeds", "1..2", "--out", "shard").status)
	for _, name := range []string{"summary.csv", "runs.csv", "runs.jsonl", "report.html", "plan-warnings.json", "plots/a.map.svg"} {
		for _, command := range []string{"sweep s.toml --seeds 1..2", "sweep merge shard"} {
			folder := t.TempDir()
			path := filepath.Join(folder, name)
			require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o777))
			write(t, path, "mine")
			got := meshsim(append(strings.Fields(command), "--out", folder)...)
			assert.Equal(t, exitBadInput, got.status, command)
			assert.Contains(t, got.stderr, path+": meshsim didn't write it")
			assert.Equal(t, "mine", read(t, path))
			assert.NoFileExists(t, filepath.Join(folder, "plan.json"))
		}
	}
}

func TestAReportLeavesTheUsersPageAlone(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", failing)
	write(t, "sad-3.html", "mine")
	for _, got := range []outcome{meshsim("report", "s.toml"), process(t, nil, "run", "s.toml", "--no-rerun", "--html")} {
		assert.Contains(t, got.stderr, "sad-3.html: meshsim didn't write it")
		assert.Equal(t, "mine", read(t, "sad-3.html"))
	}
	assert.Equal(t, exitPassed, meshsim("report", "s.toml", "--out", "sad-3.html").status, "the user chose this name")
	assert.Equal(t, exitPassed, meshsim("report", "s.toml").status, "meshsim wrote this file")
}
