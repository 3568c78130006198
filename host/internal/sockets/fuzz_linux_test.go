//go:build amd64 || arm64

package sockets

import (
	"encoding/binary"
	"testing"

	"golang.org/x/sys/unix"
)

// FuzzArguments checks that no control message, option or filter makes the stack panic.
func FuzzArguments(f *testing.F) {
	f.Add([]byte{0: 28, 12: unix.IP_PKTINFO, 31: 0})
	f.Add([]byte{0: unix.BPF_JMP, 4: 1, 8: unix.BPF_RET, 15: 0})
	f.Add([]byte{8: unix.AF_INET, 12: 239, 136: unix.AF_INET, 263: 0})
	f.Fuzz(func(_ *testing.T, b []byte) {
		d := New(Config{}).NewDescriptor(true, true, false, func(string) {}, func(string) {}).(*descriptor)
		d.parseControl(b, localhost(false))
		d.parseControl(b, localhost(true))
		for number := range option(80) {
			d.setsockopt(levelIP|number, b)
			d.setsockopt(levelIPv6|number, b)
		}
		program := make(bpfProgram, len(b)/unix.SizeofSockFilter)
		binary.Decode(b, binary.LittleEndian, program)
		if d.attachFilter(program) == nil {
			d.filter(b)
		}
	})
}
