//go:build unix

package isolate

import (
	"os/exec"
	"syscall"
)

// ownGroup keeps Ctrl-C from the process. Its parent decides when it stops.
func ownGroup(cmd *exec.Cmd) { cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} }

// keepPipes keeps subprocesses from inheriting the pipes, which would hide the end of this process.
func keepPipes() {
	syscall.CloseOnExec(requestFD)
	syscall.CloseOnExec(messageFD)
}
