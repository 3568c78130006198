//go:build amd64 || arm64

package sockets

import (
	"slices"

	"golang.org/x/sys/unix"
)

// bpfProgram is a filter in classic BPF.
type bpfProgram []unix.SockFilter

// These masks select the fields of an instruction's code.
const bpfClass, bpfSize, bpfMode, bpfOperation = 0x07, 0x18, 0xe0, 0xf0

var bpfWidths = map[uint16]uint64{unix.BPF_W: 4, unix.BPF_H: 2, unix.BPF_B: 1}

// attachFilter checks a program, so that it ends and stays within its memory.
func (d *descriptor) attachFilter(p bpfProgram) error {
	if len(p) == 0 || len(p) > unix.BPF_MAXINSNS || p[len(p)-1].Code&bpfClass != unix.BPF_RET {
		return unix.EINVAL
	}
	for pc, in := range p {
		if !validInstruction(in, uint32(len(p)-pc-1)) {
			return unix.EINVAL
		}
		if in.Code&bpfClass <= unix.BPF_LDX && in.Code&bpfMode != unix.BPF_IMM && int32(in.K) < 0 {
			d.refused("SO_ATTACH_FILTER with Linux's extensions of BPF")
			return unix.EINVAL
		}
	}
	d.filter = slices.Clone(p).run
	return nil
}

func validInstruction(in unix.SockFilter, following uint32) bool {
	switch in.Code {
	case unix.BPF_LD | unix.BPF_MEM, unix.BPF_LDX | unix.BPF_MEM, unix.BPF_ST, unix.BPF_STX:
		return in.K < unix.BPF_MEMWORDS
	case unix.BPF_ALU | unix.BPF_DIV, unix.BPF_ALU | unix.BPF_MOD:
		return in.K != 0
	case unix.BPF_ALU | unix.BPF_LSH, unix.BPF_ALU | unix.BPF_RSH:
		return in.K < 32
	case unix.BPF_JMP | unix.BPF_JA:
		return in.K < following
	case unix.BPF_LD, unix.BPF_LDX, unix.BPF_LD | unix.BPF_LEN, unix.BPF_LDX | unix.BPF_LEN, unix.BPF_LDX | unix.BPF_B | unix.BPF_MSH,
		unix.BPF_RET, unix.BPF_RET | unix.BPF_A, unix.BPF_MISC | unix.BPF_TAX, unix.BPF_MISC | unix.BPF_TXA:
		return true
	}
	if load := in.Code &^ bpfSize; load == unix.BPF_LD|unix.BPF_ABS || load == unix.BPF_LD|unix.BPF_IND {
		return bpfWidths[in.Code&bpfSize] != 0
	}
	return bpfOperators[in.Code&^unix.BPF_X] != nil && (in.Code&bpfClass == unix.BPF_ALU || uint32(max(in.Jt, in.Jf)) < following)
}

var bpfOperators = map[uint16]func(a, b uint32) uint32{
	unix.BPF_ALU | unix.BPF_ADD:  func(a, b uint32) uint32 { return a + b },
	unix.BPF_ALU | unix.BPF_SUB:  func(a, b uint32) uint32 { return a - b },
	unix.BPF_ALU | unix.BPF_MUL:  func(a, b uint32) uint32 { return a * b },
	unix.BPF_ALU | unix.BPF_DIV:  func(a, b uint32) uint32 { return a / b },
	unix.BPF_ALU | unix.BPF_MOD:  func(a, b uint32) uint32 { return a % b },
	unix.BPF_ALU | unix.BPF_OR:   func(a, b uint32) uint32 { return a | b },
	unix.BPF_ALU | unix.BPF_AND:  func(a, b uint32) uint32 { return a & b },
	unix.BPF_ALU | unix.BPF_XOR:  func(a, b uint32) uint32 { return a ^ b },
	unix.BPF_ALU | unix.BPF_LSH:  func(a, b uint32) uint32 { return a << (b % 32) },
	unix.BPF_ALU | unix.BPF_RSH:  func(a, b uint32) uint32 { return a >> (b % 32) },
	unix.BPF_ALU | unix.BPF_NEG:  func(a, _ uint32) uint32 { return -a },
	unix.BPF_JMP | unix.BPF_JEQ:  func(a, b uint32) uint32 { return uint32(boolInt(a == b)) },
	unix.BPF_JMP | unix.BPF_JGT:  func(a, b uint32) uint32 { return uint32(boolInt(a > b)) },
	unix.BPF_JMP | unix.BPF_JGE:  func(a, b uint32) uint32 { return uint32(boolInt(a >= b)) },
	unix.BPF_JMP | unix.BPF_JSET: func(a, b uint32) uint32 { return a & b },
}

type bpfMachine struct {
	a, x   uint32
	memory [unix.BPF_MEMWORDS]uint32
	failed bool // a load was beyond the packet
}

func (p bpfProgram) run(packet []byte) uint32 {
	var m bpfMachine
	for pc := 0; !m.failed; pc++ {
		in := p[pc]
		operator, operand := bpfOperators[in.Code&^unix.BPF_X], in.K
		if in.Code&unix.BPF_X != 0 {
			operand = m.x
		}
		switch class, operation := in.Code&bpfClass, in.Code&bpfOperation; {
		case class == unix.BPF_LD:
			m.a = m.load(in, packet)
		case class == unix.BPF_LDX:
			m.x = m.load(in, packet)
		case class == unix.BPF_ST:
			m.memory[in.K] = m.a
		case class == unix.BPF_STX:
			m.memory[in.K] = m.x
		case class == unix.BPF_ALU && operand == 0 && (operation == unix.BPF_DIV || operation == unix.BPF_MOD):
			return 0
		case class == unix.BPF_ALU:
			m.a = operator(m.a, operand)
		case in.Code == unix.BPF_JMP|unix.BPF_JA:
			pc += int(in.K)
		case class == unix.BPF_JMP && operator(m.a, operand) != 0:
			pc += int(in.Jt)
		case class == unix.BPF_JMP:
			pc += int(in.Jf)
		case in.Code == unix.BPF_MISC|unix.BPF_TAX:
			m.x = m.a
		case in.Code == unix.BPF_MISC|unix.BPF_TXA:
			m.a = m.x
		case in.Code == unix.BPF_RET|unix.BPF_A:
			return m.a
		default:
			return in.K
		}
	}
	return 0
}

func (m *bpfMachine) load(in unix.SockFilter, packet []byte) (v uint32) {
	switch in.Code & bpfMode {
	case unix.BPF_IMM:
		return in.K
	case unix.BPF_MEM:
		return m.memory[in.K]
	case unix.BPF_LEN:
		return uint32(len(packet))
	case unix.BPF_IND:
		in.K += m.x
	}
	end := uint64(in.K) + bpfWidths[in.Code&bpfSize]
	if end > uint64(len(packet)) {
		m.failed = true
		return 0
	}
	for _, b := range packet[in.K:end] {
		v = v<<8 | uint32(b)
	}
	if in.Code&bpfMode == unix.BPF_MSH {
		return 4 * (v & 0xf)
	}
	return v
}
