//go:build !linux

package command

import (
	"os"
	"syscall"
)

// Commands don't run on these platforms; see Supported.

func tiedToThread() *syscall.SysProcAttr       { return nil }
func blockingPipe() (r, w *os.File, err error) { return os.Pipe() }
