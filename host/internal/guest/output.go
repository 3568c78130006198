//go:build linux && amd64

package guest

import (
	"fmt"
	"slices"

	"golang.org/x/sys/unix"

	"meshsim/host/internal/process"
	"meshsim/scenarios/hosting/wire"
)

// These limit the output of a step. Exceeding them fails the run, since the scenario's patterns must see all output.
const (
	maxBytes  = 16 << 20
	maxWrites = 250_000
)

// output turns writes to the standard streams into actions.
type output struct {
	streams       map[fileID]int // recognizes the streams under other descriptors, such as that of /dev/stdout
	bytes, writes int            // in this step
}

type fileID struct{ device, inode uint64 }

// identify returns zero if fd isn't open.
func identify(fd int) fileID {
	var s unix.Stat_t
	_ = unix.Fstat(fd, &s)
	return fileID{s.Dev, s.Ino}
}

// newOutput gives stdout a pipe of its own, so that it can be told from stderr. Only the runtime writes to the real stderr.
func newOutput() output {
	var ends [2]int
	check("pipe", unix.Pipe2(ends[:], unix.O_CLOEXEC))
	check("dup", unix.Dup2(ends[1], unix.Stdout))
	return output{streams: map[fileID]int{identify(unix.Stdout): unix.Stdout, identify(unix.Stderr): unix.Stderr}}
}

// write answers a write to a real descriptor, and keeps data.
func (g *guest) write(fd int, data []byte) (uintptr, unix.Errno) {
	process.SetIntercepting(false)
	defer process.SetIntercepting(true)
	stream, isStream := fd, fd == unix.Stdout || fd == unix.Stderr
	if !isStream {
		stream, isStream = g.streams[identify(fd)]
	}
	switch {
	case fd == wire.ActionDescriptor:
		return 0, unix.EBADF
	case !isStream: // a pipe of the program, or /dev/null
		n, err := unix.Write(fd, data)
		errno, _ := err.(unix.Errno)
		return uintptr(n), errno
	}
	g.flushPrinted()
	g.queueOutput(stream, data)
	if g.bytes > maxBytes || g.writes > maxWrites {
		g.fail(tooMuchOutput)
	}
	return uintptr(len(data)), 0
}

var tooMuchOutput = fmt.Sprintf("the command's output exceeds %d MiB or %d writes in one instant", maxBytes>>20, maxWrites)

func (g *guest) queueOutput(stream int, data []byte) {
	g.bytes += len(data)
	if g.bytes > maxBytes {
		g.machine.Fail(tooMuchOutput, nil)
	} else if len(data) > 0 {
		g.writes++
		g.machine.Queue(wire.Action{Kind: wire.Output, Tag: uint64(stream), Data: data})
	}
}

// flushPrinted queues the output of the built-in functions print and println.
func (g *guest) flushPrinted() {
	text, complete := takePrinted()
	g.queueOutput(unix.Stderr, slices.Clone(text))
	if !complete {
		g.machine.Fail(fmt.Sprintf("the command's output through println exceeds %d bytes in one instant", len(text)), nil)
	}
}
