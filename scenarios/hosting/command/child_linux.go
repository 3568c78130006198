package command

import (
	"os"
	"syscall"
)

// tiedToThread has the kernel kill a process when the thread that started it ends, as it does however the simulator ends.
// A process group of its own keeps Ctrl-C from it, so that an interrupted run can still be inspected.
func tiedToThread() *syscall.SysProcAttr {
	return &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL, Setpgid: true}
}

// blockingPipe is os.Pipe without the runtime's poller, which would wake another thread for each message.
func blockingPipe() (r, w *os.File, err error) {
	var fds [2]int
	if err := syscall.Pipe2(fds[:], syscall.O_CLOEXEC); err != nil {
		return nil, nil, os.NewSyscallError("pipe2", err)
	}
	return os.NewFile(uintptr(fds[0]), "pipe"), os.NewFile(uintptr(fds[1]), "pipe"), nil
}
