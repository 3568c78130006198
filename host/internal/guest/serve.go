//go:build linux && amd64

package guest

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"strconv"
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"

	"meshsim/host/internal/kernel"
	"meshsim/host/internal/machine"
	"meshsim/host/internal/sockets"
	"meshsim/scenarios/hosting/wire"
)

func init() {
	// The setting belongs to a thread, so execve may have lost it. Initializers run on the main thread, which never ends.
	check("prctl", unix.Prctl(unix.PR_SET_PDEATHSIG, uintptr(unix.SIGKILL), 0, 0, 0))
	register(serve)
}

// check ends the process if the real machine has failed. The simulator shows the message.
func check(what string, err error) {
	if err != nil {
		fmt.Fprintf(os.Stderr, "meshsim: %s: %v\n", what, err)
		os.Exit(1)
	}
}

// handover is all that a program image leaves to the next.
type handover struct {
	start   wire.Input
	state   machine.State
	disk    *kernel.Saved
	network sockets.Saved
}

// serve answers the simulator. It runs main at most once.
func serve(main func()) {
	from, err := strconv.Atoi(os.Getenv(wire.Variable))
	check(wire.Variable, err)
	inputs := bufio.NewReader(pipe(wire.InputDescriptor))
	var h handover
	if from == wire.InputDescriptor {
		receive(inputs, &h.start)
	} else {
		h.load(from)
	}
	g := newGuest(h.start.Program, main)
	if from != wire.InputDescriptor {
		g.machine.Restore(h.state, h.disk.Restore(), h.network.Restore)
	}
	for in := h.start; ; {
		actions := g.handle(in)
		check("answering the simulator", wire.Write(pipe(wire.ActionDescriptor), &actions))
		receive(inputs, &in)
		if in.Kind == wire.Boot || in.Kind == wire.RestartProgram && !g.machine.Running() {
			restart(g.machine, in)
		}
	}
}

func receive(r io.Reader, in *wire.Input) {
	err := wire.Read(r, in)
	if err == io.EOF {
		os.Exit(0)
	}
	check("reading from the simulator", err)
}

// restart replaces this program image by one that handles the input.
func restart(m *machine.Machine, start wire.Input) {
	state, disk, network := m.Save()
	h := handover{start: start, state: state}
	if disk != nil {
		h.disk = disk.Save()
	}
	if network != nil && start.Kind == wire.RestartProgram {
		h.network = network.Save()
	}
	fd := memoryFile("the machine", wire.Append(nil, &h))
	p := start.Program
	check("starting "+p.Path, syscall.Exec(p.Path, p.Args, wire.EnvironFrom(fd, p.Env)))
}

func (h *handover) load(fd int) {
	defer unix.Close(fd)
	data, err := io.ReadAll(pipe(fd))
	check("restoring the machine", err)
	check("restoring the machine", wire.Decode(data, h))
}

// memoryFile returns a descriptor from which data can be read.
func memoryFile(name string, data []byte) int {
	fd, err := unix.MemfdCreate(name, 0)
	check("saving "+name, err)
	_, err = pipe(fd).Write(data)
	check("saving "+name, err)
	_, err = unix.Seek(fd, 0, io.SeekStart)
	check("saving "+name, err)
	return fd
}

// pipe is a descriptor that blocks without telling the scheduler, which has nothing else to run.
type pipe uintptr

func (p pipe) Read(b []byte) (int, error) { return p.call(unix.SYS_READ, b) }

func (p pipe) Write(b []byte) (n int, err error) {
	for written := 0; n < len(b) && err == nil; n += written {
		written, err = p.call(unix.SYS_WRITE, b[n:])
	}
	return n, err
}

func (p pipe) call(trap uintptr, b []byte) (int, error) {
	for {
		n, _, errno := syscall.RawSyscall(trap, uintptr(p), uintptr(unsafe.Pointer(unsafe.SliceData(b))), uintptr(len(b)))
		switch {
		case errno == unix.EINTR:
		case errno != 0:
			return 0, errno
		case n == 0 && len(b) > 0:
			return 0, io.EOF
		default:
			return int(n), nil
		}
	}
}
