//go:build !(linux && amd64)

package kernel

import (
	"errors"
	"time"
)

// Disk is a private disk, which this platform doesn't support.
type Disk struct{}

// NewDisk returns an error.
func NewDisk() (*Disk, error) {
	return nil, errors.New(`a private disk needs linux/amd64; to use real files, set disk = "real" and strict = false`)
}

// LosePower does nothing.
func (*Disk) LosePower(uint64, bool) (undone []string, weak bool) { return nil, false }

// Advance does nothing.
func (*Disk) Advance(time.Duration) {}

// FinishSyncs does nothing.
func (*Disk) FinishSyncs() {}

// Sync does nothing.
func (*Disk) Sync() {}

// Sizes returns nil.
func (*Disk) Sizes() map[string]int64 { return nil }

// Hashes returns nil.
func (*Disk) Hashes() map[string]uint64 { return nil }

// Close does nothing.
func (*Disk) Close() {}

type files struct{}

func (*files) init() {}

// Exit does nothing.
func (*Kernel) Exit() {}
