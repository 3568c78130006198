//go:build !unix

package isolate

import "os/exec"

// Hosts don't run on these platforms.

func ownGroup(*exec.Cmd) {}
func keepPipes()         {}
func restoreStdout()     {}
