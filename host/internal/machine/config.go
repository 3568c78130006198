package machine

import (
	"encoding/binary"
	"math/rand/v2"

	"meshsim/host/internal/kernel"
	"meshsim/host/internal/process"
	"meshsim/host/internal/sockets"
	"meshsim/scenarios/hosting/wire"
)

// Config describes a machine and its program. Only Node and Start are required.
type Config struct {
	wire.Node

	// Start prepares an incarnation of the program, from outside its process. The process finds value through
	// the runtime, so it must be s or embed it. main runs in the first step.
	Start func(s *System, incarnation uint64) (value any, main func())
	// Ended is called after the end of each process; powered says whether the machine stays up.
	Ended func(powered bool)
	// Panicked gets the program's unrecovered panics, which otherwise fail the run.
	Panicked func(cause string, stack []byte)
	// Stepped is called when all goroutines have blocked, and may add to the step's actions.
	Stepped func()
	// Format fills a new private disk.
	Format func(*kernel.Disk) error

	Draw       func(key uint64, purpose uint32) uint64 // replaces the draws that derive from Seed
	Locks      *process.Locks                          // shared by hosts that share memory
	StuckSites func() []string                         // see process.Process
}

// System is what a process finds through the runtime.
type System struct {
	*sockets.Stack
	*kernel.Kernel
}

// The purposes of a node's random draws.
const (
	drawProgram = iota
	drawIdle    // for the process that serves the network after a kill
	drawDisk
	drawStall
	drawDevice
	drawDiskFault
)

// draw returns 64 random bits, which are the same for the same arguments.
func (m *Machine) draw(key uint64, purpose uint32) uint64 {
	if m.config.Draw != nil {
		return m.config.Draw(key, purpose)
	}
	var seed [32]byte
	for i, word := range [...]uint64{m.config.Seed, key, uint64(purpose)} {
		binary.LittleEndian.PutUint64(seed[8*i:], word)
	}
	return rand.NewChaCha8(seed).Uint64()
}
