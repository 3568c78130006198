package overlay

import (
	_ "embed"
	"fmt"
	"go/build"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"meshsim"
)

//go:embed guest_unix.go.txt
var unixSource string

// The copies' import paths begin with guestRoot.
const (
	guestRoot = "internal/meshsim/"
	unixPath  = "golang.org/x/sys/unix"
)

// guestGlue has the files that join the copies to the standard library.
var guestGlue = map[string]string{
	// The overlay can't change the module cache, so the guest enters a program through net. Because of the empty package
	// between them, a change within the guest doesn't recompile the importers of net.
	"net/sim_guest.go":              "package net\n\nimport _ \"" + guestRoot + "host/shim\"\n",
	guestRoot + "host/shim/shim.go": "package shim\n\nimport _ \"" + guestRoot + "host/internal/guest\"\n",

	guestRoot + "host/internal/sockets/closed.go": "package sockets\n\nimport \"internal/poll\"\n\n" +
		"var errClosed error = poll.ErrNetClosing\n",
	guestRoot + unixPath + "/sim.go": unixSource,
}

// guestPackages returns the guest's own files, by their paths below GOROOT/src.
func guestPackages() map[string]string {
	files := map[string]string{}
	_ = fs.WalkDir(meshsim.GuestSources, ".", func(name string, _ fs.DirEntry, _ error) error { // embedded files can't fail
		if strings.HasSuffix(name, ".go") && !strings.HasSuffix(name, "_test.go") {
			data, _ := meshsim.GuestSources.ReadFile(name)
			files[guestRoot+name] = strings.ReplaceAll(string(data), "\r\n", "\n") // a checkout may have either
		}
		return nil
	})
	maps.Copy(files, guestGlue)
	return files
}

// addGuest adds the files that make a program a command.
func addGuest(files map[string]string, goroot string) error {
	imports := regexp.MustCompile(`(?m)^(\t|import )"(?:meshsim/([\w/]+)|(` + unixPath + `))"$`)
	for name, text := range guestPackages() {
		files[name] = imports.ReplaceAllString(text, `$1"`+guestRoot+`$2$3"`)
	}
	files[guestRoot+"host/internal/guest/stamp.go"] = stampSource()

	// The program may have any version of x/sys, or none, but every toolchain has a copy.
	target := build.Context{GOOS: "linux", GOARCH: "amd64", Compiler: "gc", ReleaseTags: build.Default.ReleaseTags}
	unix, err := target.ImportDir(filepath.Join(goroot, "src/cmd/vendor", unixPath), 0)
	if err != nil {
		return fmt.Errorf("commands need the toolchain's copy of %s: %w", unixPath, err)
	}
	declaresAssembly := func(name string) bool { return strings.HasSuffix(name, "_gc.go") }
	for _, name := range slices.DeleteFunc(unix.GoFiles, declaresAssembly) {
		data, err := os.ReadFile(filepath.Join(unix.Dir, name))
		if err != nil {
			return err
		}
		files[guestRoot+unixPath+"/"+name] = string(data)
	}
	return nil
}
