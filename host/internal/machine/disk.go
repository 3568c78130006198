package machine

import (
	"fmt"

	"meshsim/host/internal/kernel"
	"meshsim/scenarios/hosting/wire"
)

// maxUndone bounds the changes that the log lists for one power failure.
const maxUndone = 10

// advanceDisk lets time pass on the private disk, if it has power.
func (m *Machine) advanceDisk() {
	if m.disk != nil && m.up {
		m.disk.Advance(m.view.TrueTime)
	}
}

// recoverDisk leaves the private disk as the power failure before a start has left it.
func (m *Machine) recoverDisk() error {
	if m.view.DiskKept && m.disk != nil {
		m.losePower()
		return nil
	}
	return m.formatDisk()
}

// prepareDisk erases or syncs the private disk if a command asks for that, and reports whether it can start. p may be nil.
func (m *Machine) prepareDisk(p *wire.Program) bool {
	switch {
	case p == nil:
	case p.SyncDisk:
		m.disk.Sync()
	case p.EraseDisk:
		if err := m.formatDisk(); err != nil {
			m.Fail(err.Error(), nil)
			return false
		}
	}
	return true
}

func (m *Machine) formatDisk() (err error) {
	m.Close()
	m.disk, err = kernel.NewDisk()
	if err != nil || m.config.Format == nil {
		return err
	}
	return m.config.Format(m.disk)
}

// losePower applies the power failure before a start to the private disk, and logs what it undid.
func (m *Machine) losePower() {
	undone, weak := m.disk.LosePower(m.draw(m.boots, drawDisk), m.config.Ext4)
	if len(undone) > maxUndone+1 {
		undone = append(undone[:maxUndone], fmt.Sprintf("%d more changes", len(undone)-maxUndone))
	}
	for _, change := range undone {
		m.log(wire.UndoneLevel, change)
	}
	if weak {
		m.log(wire.WeakDiskLevel, "ext4 with its default options would have kept more")
	}
}

// device returns the number of the private disk. Libraries track open files by device and inode in package-level
// variables, which hosts, incarnations and perhaps runs share.
func (m *Machine) device() uint64 {
	ofSeed := m.draw(0, drawDevice) >> 33
	return ofSeed<<32 + uint64(m.config.Self)<<16 + m.incarnations
}

// Close implements hostrun.Machine. It frees the private disk.
func (m *Machine) Close() {
	if m.disk != nil {
		m.disk.Close()
		m.disk = nil
	}
}
