package starter

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
)

// moduleLine begins meshsim's go.mod.
const moduleLine = "module meshsim\n"

// Host returns the files of a Go module whose nodes are simulated hosts. The first is the scenario.
//
// meshsim's module path is not a URL, so the module needs a replace directive. If meshsim's source
// is on this machine, the module refers to it. Otherwise setup is the command that adds the directive.
func Host() (all []File, setup string) {
	all = []File{read("host/web.toml"), {"main.go", read("host/main.go.txt").Text}, {"main_test.go", read("host/main_test.go.txt").Text}}
	_, thisFile, _, _ := runtime.Caller(0) // relative in a release build
	workingDir, _ := os.Getwd()
	for _, dir := range []string{filepath.Dir(thisFile), workingDir} {
		if module := moduleFiles(dir); module != nil {
			return append(all, module...), ""
		}
	}
	return append(all, File{"go.mod", "module web\n\n" + goLine}),
		"go mod edit -replace meshsim=SOURCE && go mod tidy  # SOURCE is meshsim's source folder, or HOST/OWNER/meshsim.git@COMMIT"
}

// moduleFiles returns go.mod and go.sum for a module that uses the meshsim source around dir, or
// nil if there is none. They repeat meshsim's requirements, so that `go mod tidy` is optional.
func moduleFiles(dir string) []File {
	for ; filepath.IsAbs(dir) && dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		mod, _ := os.ReadFile(filepath.Join(dir, "go.mod"))
		requirements, found := strings.CutPrefix(string(mod), moduleLine)
		if !found {
			continue
		}
		sum, err := os.ReadFile(filepath.Join(dir, "go.sum"))
		if err != nil {
			return nil
		}
		text := fmt.Sprintf("module web\n%s\nrequire meshsim v0.0.0\n\nreplace meshsim => %q\n", requirements, dir)
		return []File{{"go.mod", text}, {"go.sum", string(sum)}}
	}
	return nil
}
