//go:build unix

package isolate

import (
	"os/exec"
	"syscall"

	"golang.org/x/sys/unix"
)

// ownGroup keeps Ctrl-C from the process. Its parent decides when it stops.
func ownGroup(cmd *exec.Cmd) { cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} }

// keepPipes keeps subprocesses from inheriting the pipes, which would hide the end of this process.
func keepPipes() {
	syscall.CloseOnExec(requestFD)
	syscall.CloseOnExec(messageFD)
	syscall.CloseOnExec(stdoutFD)
}

func restoreStdout() { _ = unix.Dup2(stdoutFD, unix.Stdout) } // fails if the parent has none
