//go:build unix

package program

import (
	"os"
	"os/exec"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// ownGroup gives a command a process group of its own, so that its children end with it
// and Ctrl-C reaches meshsim alone.
func ownGroup(cmd *exec.Cmd) { cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} }

func killGroup(p *os.Process) { syscall.Kill(-p.Pid, syscall.SIGKILL) }

// readable reports whether a pipe holds unread bytes.
func readable(pipe *os.File) (ready bool) {
	if raw, err := pipe.SyscallConn(); err == nil {
		raw.Control(func(fd uintptr) {
			fds := []unix.PollFd{{Fd: int32(fd), Events: unix.POLLIN}}
			for _, err := unix.Poll(fds, 0); err == unix.EINTR; {
				_, err = unix.Poll(fds, 0)
			}
			ready = fds[0].Revents&unix.POLLIN != 0
		})
	}
	return ready
}

// awaitRead returns when the program has read all of its stdin, or has ended.
func (p *process) awaitRead() {
	for pause := 20 * time.Microsecond; readable(p.unread); pause = min(2*pause, 10*time.Millisecond) {
		time.Sleep(pause)
	}
}
