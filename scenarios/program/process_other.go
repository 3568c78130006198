//go:build !unix && !windows

package program

import (
	"os"
	"os/exec"
)

// These systems, such as WebAssembly, start no programs. The package only has to compile.

func ownGroup(*exec.Cmd) {}

func killGroup(p *os.Process) { p.Kill() }

func readable(*os.File) bool { return false }

func (p *process) awaitRead() {}
