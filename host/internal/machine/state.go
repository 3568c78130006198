package machine

import (
	"maps"
	"slices"

	"meshsim/host/internal/kernel"
	"meshsim/scenarios/hosting/wire"
)

// listState adds an action for each file on the private disk, and for each open socket. Unlike the
// program's actions, they also count after a failure.
func (m *Machine) listState() {
	listFiles(m, (*kernel.Disk).Sizes)
	if m.network != nil {
		for _, text := range m.network.Describe() {
			m.actions = append(m.actions, wire.Action{Kind: wire.Socket, Text: text})
		}
	}
}

// listFiles adds an action with a number for each file on the private disk.
func listFiles[T int64 | uint64](m *Machine, measure func(*kernel.Disk) map[string]T) {
	if m.disk == nil || !m.view.DiskKept { // data goes only at the next start; see recoverDisk
		return
	}
	numbers := measure(m.disk)
	for _, name := range slices.Sorted(maps.Keys(numbers)) {
		m.actions = append(m.actions, wire.Action{Kind: wire.File, Name: name, Tag: uint64(numbers[name])})
	}
}
