package manifest

import (
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"
)

var (
	root    string // of the repository
	meshsim string // the command, built from root
)

func TestMain(m *testing.M) {
	bin, err := os.MkdirTemp("", "meshsim-manifest-")
	if err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(bin)
	if root, err = filepath.Abs("../.."); err != nil {
		log.Fatal(err)
	}
	meshsim = filepath.Join(bin, "meshsim")
	if out, err := exec.Command("go", "build", "-C", root, "-buildvcs=false", "-o", meshsim, "./cmd/meshsim").CombinedOutput(); err != nil {
		log.Fatalf("%v\n%s", err, out)
	}
	m.Run()
}

const (
	passing = "version = 5\nduration = \"2s\"\n[topology]\nkind = \"ring\"\nnodes = 5\n[[traffic]]\nrate = \"20/s\"\n[[expect]]\nat_end = \"traffic.loss == 0\"\n"
	failing = passing + "[link]\nloss = \"20%\"\n"
	seeds   = "[sweep]\nseeds = \"1..16\"\n"
)

// project changes to a new project whose scenarios pass. One has a space in its name.
func project(t *testing.T) {
	t.Helper()
	t.Chdir(t.TempDir())
	t.Setenv("MESHSIM_RUNS", "2") // ends fuzzing long before its time is up
	write(t, "scenarios/good one.toml", passing)
	write(t, "scenarios/other.toml", passing)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func write(t *testing.T, name, text string) {
	t.Helper()
	must(t, os.MkdirAll(filepath.Dir(name), 0o777))
	must(t, os.WriteFile(name, []byte(text), 0o777))
}

func contents(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(name)
	must(t, err)
	return string(text)
}

// read strictly decodes a YAML file of the repository.
func read(t *testing.T, name string, v any) {
	t.Helper()
	must(t, yaml.UnmarshalStrict([]byte(contents(t, filepath.Join(root, name))), v))
}

// pathWith returns the setting of PATH that puts a folder first.
func pathWith(folder string) string { return "PATH=" + folder + ":" + os.Getenv("PATH") }

// shell runs a script as runners do, and returns its output and exit status.
func shell(t *testing.T, folder, script string, env ...string) (output string, status int) {
	t.Helper()
	cmd := exec.Command("bash", "--noprofile", "--norc", "-eo", "pipefail", "-c", script)
	cmd.Dir, cmd.Env = folder, append(os.Environ(), env...)
	out, _ := cmd.CombinedOutput()
	return string(out), cmd.ProcessState.ExitCode()
}

// succeed runs a script in the current folder, and ends the test if the script fails.
func succeed(t *testing.T, script string, env ...string) (output string) {
	t.Helper()
	output, status := shell(t, "", script, env...)
	if status != 0 {
		t.Fatalf("%s\nexit status %d:\n%s", script, status, output)
	}
	return output
}

func expect(t *testing.T, what, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Errorf("%s: %q is not in\n%s", what, part, text)
		}
	}
}

// expectFiles checks that a folder holds exactly these names, which are given in order.
func expectFiles(t *testing.T, folder string, want ...string) {
	t.Helper()
	var got []string
	entries, _ := os.ReadDir(folder) // a missing folder holds nothing
	for _, e := range entries {
		got = append(got, e.Name())
	}
	if strings.Join(got, "\n") != strings.Join(want, "\n") {
		t.Errorf("%s holds %q, want %q", folder, got, want)
	}
}
