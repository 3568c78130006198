package overlay

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
)

// commandFlags keep the build folder and the state of its repository out of a command. Both would reach the digest through a
// logged stack trace, which has paths and addresses.
var commandFlags = []string{"-trimpath", "-buildvcs=false"}

// buildsCommands reports whether the go command may produce a binary that needs the guest. Other subcommands can't have it,
// because vet needs a real directory for each package. Programs with function hosts stay the same under build and run.
func (line commandLine) buildsCommands(env goEnv) bool {
	if line.verb != "build" && line.verb != "install" || env.GOOS != "linux" || env.GOARCH != "amd64" {
		return false
	}
	const format = `-f={{.Name}} {{join .Deps " "}}`
	list := exec.Command("go", slices.Concat([]string{"list", line.tagsFlag(), format}, line.operands)...)
	list.Dir = line.dir
	packages, err := list.Output()
	if err != nil || len(packages) == 0 { // go list rejects PACKAGE@VERSION, and finds nothing for PATH/...@VERSION
		return true
	}
	for description := range strings.Lines(string(packages)) {
		name, imports, _ := strings.Cut(description, " ")
		if name == "main" && !slices.Contains(strings.Fields(imports), "meshsim/host") {
			return true
		}
	}
	return false
}

// warnOfReplacements names the ordinary binaries that go install is about to replace. It makes a dry run, because go list
// doesn't accept PACKAGE@VERSION.
func warnOfReplacements(w io.Writer, install *exec.Cmd, operands int) {
	dry := exec.Command(install.Path, slices.Insert(slices.Clone(install.Args), len(install.Args)-operands, "-n")[1:]...)
	dry.Env = install.Env
	script, _ := dry.CombinedOutput() // the real run reports errors
	for step := range strings.SplitSeq(string(script), "\n") {
		_, target, isBinary := strings.Cut(step, "/exe/a.out ")
		if !isBinary || !strings.HasPrefix(step, "mv ") {
			continue
		}
		if _, err := os.Stat(target); err == nil && !BuiltWithOverlay(target) {
			fmt.Fprintf(w, "meshsim: warning: this replaces the ordinary binary %s with one that is for simulation only; "+
				"set GOBIN to install elsewhere\n", target)
		}
	}
}
