package manifest

import (
	"fmt"
	"os"
	"strings"
	"testing"
)

type gitLabJob struct {
	Extends, Image string
	Timeout        string
	Variables      map[string]string
	Before         []string `json:"before_script"`
	Script         []string
	Rules          []map[string]string
	Artifacts      struct {
		When    string
		Paths   []string
		Reports map[string]string
	}
}

// forwardingRepository returns a Git repository whose command starts the one under test.
// A clone of the real one would be compiled anew for every job; .ci/install tests that.
// Only the returned commit has the command, so a job that follows the branch fails.
func forwardingRepository(t *testing.T) (url, commit string) {
	dir := t.TempDir()
	write(t, dir+"/go.mod", "module meshsim\n")
	write(t, dir+"/cmd/meshsim/main.go", fmt.Sprintf(`package main; import ("os"; "syscall"); func main() { panic(syscall.Exec(%q, os.Args, os.Environ())) }`, meshsim))
	const save = `cd "$DIR"; git add .; git -c user.name=test -c user.email=test@host.invalid -c commit.gpgsign=false commit -qm test`
	succeed(t, `git init -q "$DIR"; `+save+"; git rev-parse HEAD >.git/release", "DIR="+dir)
	succeed(t, `rm -r "$DIR/cmd"; `+save, "DIR="+dir)
	return "file://" + dir, strings.TrimSpace(contents(t, dir+"/.git/release"))
}

// TestGitLab runs a series of jobs on a runner that keeps all files between them.
func TestGitLab(t *testing.T) {
	var file struct {
		Variables       map[string]string
		Common          gitLabJob `json:".meshsim"`
		Scenarios, Fuzz gitLabJob
	}
	read(t, "examples/gitlab-ci.yml", &file)
	project(t)
	folder, err := os.Getwd()
	must(t, err)
	bin, artifacts := t.TempDir(), file.Common.Artifacts.Paths[0]
	url, commit := forwardingRepository(t)
	env := []string{"CI_PROJECT_DIR=" + folder, "CI_PIPELINE_IID=7", "MESHSIM=" + url, "MESHSIM_COMMIT=" + commit, "GOBIN=" + bin, pathWith(bin)}
	run := func(j gitLabJob, want int, files ...string) {
		t.Helper()
		if out, status := shell(t, "", strings.Join(append(file.Common.Before, j.Script...), "\n"), env...); status != want {
			t.Fatalf("exit status %d, want %d:\n%s", status, want, out)
		}
		expectFiles(t, artifacts, files...)
	}
	reports := file.Scenarios.Artifacts.Reports

	run(file.Scenarios, 0, "quality.json", "report.xml")

	write(t, "scenarios/other.toml", failing)
	run(file.Fuzz, 1, "fuzz-quality.json", "fuzz.xml", "scenario-7000000.fail.toml", "scenario-7000000.html")
	run(file.Scenarios, 1, "quality.json", "report.xml", "scenario-1.fail.toml", "scenario-1.html")
	expect(t, "code quality", contents(t, reports["codequality"]), `"path": "scenarios/other.toml"`, `"begin": 9`)

	write(t, "scenarios/other.toml", passing)
	run(file.Scenarios, 0, "quality.json", "report.xml")
	expect(t, "JUnit", contents(t, reports["junit"]), `failures="0"`)
	write(t, "scenarios/old.kept.toml", failing)
	run(file.Fuzz, 0, "fuzz-quality.json", "fuzz.xml")

	write(t, "scenarios/old.kept.toml", passing)
	write(t, "scenarios/a/b/deep.toml", failing)
	run(file.Scenarios, 1, "quality.json", "report.xml", "scenario-1.fail.toml", "scenario-1.html")
}
