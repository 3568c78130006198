package program

import (
	"os"
	"os/exec"
	"unsafe"

	"golang.org/x/sys/windows"
)

// There are no process groups here: children of a program may outlive it.

func ownGroup(*exec.Cmd) {}

func killGroup(p *os.Process) { p.Kill() }

var peekNamedPipe = windows.NewLazySystemDLL("kernel32.dll").NewProc("PeekNamedPipe")

// readable reports whether a pipe holds unread bytes.
func readable(pipe *os.File) bool {
	var available uint32
	if raw, err := pipe.SyscallConn(); err == nil {
		raw.Control(func(handle uintptr) {
			peekNamedPipe.Call(handle, 0, 0, 0, uintptr(unsafe.Pointer(&available)), 0)
		})
	}
	return available > 0
}

// awaitRead returns when the program has read all of its stdin, or has ended. Flushing a pipe
// waits for its reader.
func (p *process) awaitRead() { p.in.Sync() }
