//go:build meshsim_host && linux && (amd64 || arm64)

package conformance

import (
	"math/rand/v2"
	"net"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"golang.org/x/net/bpf"
	"golang.org/x/net/ipv4"
	"golang.org/x/net/ipv6"
)

func udpAddr(ip string) *net.UDPAddr { return &net.UDPAddr{IP: net.ParseIP(ip), Port: 7} }

// echoed sends data, and returns the datagram that the socket then receives, or nil.
func echoed(c net.PacketConn, data []byte, to net.Addr) []byte {
	must(c.WriteTo(data, to))
	c.SetReadDeadline(time.Now().Add(time.Second))
	b := make([]byte, 1000)
	n, _, err := c.ReadFrom(b)
	if err != nil {
		return nil
	}
	return b[:n]
}

func TestIPv4ControlMessagesAndBatches(t *testing.T) {
	inHost(t, func() {
		p := ipv4.NewPacketConn(must(net.ListenPacket("udp4", ":7")))
		assert.NoError(t, p.SetControlMessage(ipv4.FlagTTL|ipv4.FlagDst|ipv4.FlagInterface, true))
		assert.NoError(t, p.SetTTL(9))
		assert.NoError(t, p.SetTOS(0x28))
		assert.NoError(t, p.SetMulticastTTL(3))
		assert.Equal(t, []int{9, 0x28, 3}, []int{must(p.TTL()), must(p.TOS()), must(p.MulticastTTL())})

		source := ipv4.ControlMessage{Src: net.ParseIP("127.0.0.5")}
		assert.Equal(t, 2, must(p.WriteBatch([]ipv4.Message{
			{Buffers: [][]byte{{1}}, Addr: udpAddr("127.0.0.9"), OOB: source.Marshal()},
			{Buffers: [][]byte{{2}}, Addr: udpAddr("10.0.0.1")},
		}, 0)))
		time.Sleep(time.Second)
		batch := make([]ipv4.Message, 3)
		for i := range batch {
			batch[i] = ipv4.Message{Buffers: [][]byte{{0}}, OOB: make([]byte, 100)}
		}
		var got []any
		for _, m := range batch[:must(p.ReadBatch(batch, 0))] {
			var cm ipv4.ControlMessage
			assert.NoError(t, cm.Parse(m.OOB[:m.NN]))
			got = append(got, m.Addr.String(), cm.Dst.String(), cm.IfIndex, cm.TTL)
		}
		assert.Equal(t, []any{"127.0.0.5:7", "127.0.0.9", 1, 9, "10.0.0.1:7", "10.0.0.2", 2, 9}, got)

		_, err := p.WriteTo([]byte{1}, &ipv4.ControlMessage{Src: net.ParseIP("10.0.0.1")}, udpAddr("10.0.0.1"))
		assert.ErrorIs(t, err, syscall.ENETUNREACH, "the source is another host's")
	})
}

func TestIPv6ControlMessages(t *testing.T) {
	inHost(t, func() {
		p := ipv6.NewPacketConn(must(net.ListenPacket("udp6", ":7")))
		assert.NoError(t, p.SetControlMessage(^ipv6.ControlFlags(0), true))
		assert.NoError(t, p.SetHopLimit(9))
		must(p.WriteTo([]byte{1}, &ipv6.ControlMessage{TrafficClass: 0xb9, IfIndex: 2}, udpAddr("fe80::1")))
		_, cm, _, err := p.ReadFrom(make([]byte, 1))
		assert.NoError(t, err)
		assert.Equal(t, &ipv6.ControlMessage{
			TrafficClass: 0xb9, HopLimit: 9, Src: net.ParseIP("fe80::1"), Dst: net.ParseIP("fe80::2"), IfIndex: 2,
		}, cm)
		assert.Equal(t, 1500, must(ipv6.NewConn(must(net.Dial("udp6", "n0:7"))).PathMTU()))
	})
}

type multicastConn interface {
	SetMulticastInterface(*net.Interface) error
	SetMulticastLoopback(bool) error
	JoinGroup(*net.Interface, net.Addr) error
	LeaveGroup(*net.Interface, net.Addr) error
	JoinSourceSpecificGroup(_ *net.Interface, group, source net.Addr) error
	LeaveSourceSpecificGroup(_ *net.Interface, group, source net.Addr) error
	ExcludeSourceSpecificGroup(_ *net.Interface, group, source net.Addr) error
	IncludeSourceSpecificGroup(_ *net.Interface, group, source net.Addr) error
}

func TestMulticastFilters(t *testing.T) {
	check := func(c net.PacketConn, p multicastConn, group, self, other net.Addr) {
		lo, eth := must(net.InterfaceByName("lo")), must(net.InterfaceByName("eth0"))
		hears := func(want bool, err error) {
			assert.NoError(t, err)
			assert.Equal(t, want, echoed(c, []byte{1}, group) != nil, group)
		}
		hears(false, p.SetMulticastInterface(eth))
		hears(false, p.JoinGroup(lo, group))
		hears(true, p.JoinGroup(eth, group))
		hears(true, p.ExcludeSourceSpecificGroup(eth, group, other))
		hears(false, p.ExcludeSourceSpecificGroup(eth, group, self))
		hears(true, p.IncludeSourceSpecificGroup(eth, group, self))
		hears(false, p.LeaveGroup(eth, group))
		hears(false, p.JoinSourceSpecificGroup(eth, group, other))
		hears(true, p.JoinSourceSpecificGroup(eth, group, self))
		hears(false, p.SetMulticastLoopback(false))
		hears(true, p.SetMulticastLoopback(true))
		hears(false, p.LeaveSourceSpecificGroup(eth, group, self))
	}
	inHost(t, func() {
		c4, c6 := must(net.ListenPacket("udp4", ":7")), must(net.ListenPacket("udp6", ":7"))
		check(c4, ipv4.NewPacketConn(c4), udpAddr("232.1.1.9"), udpAddr("10.0.0.2"), udpAddr("10.0.0.1"))
		check(c6, ipv6.NewPacketConn(c6), udpAddr("ff3e::9"), udpAddr("fd00::2"), udpAddr("fd00::1"))
	})
}

// The reference is the interpreter of package bpf. Filters see the UDP header too.
func TestPacketFilters(t *testing.T) {
	inHost(t, func() {
		c, r := must(net.ListenPacket("udp4", ":7")), rand.New(rand.NewPCG(1, 2))
		packet := []byte{0, 7, 0, 7, 0, 200, 0, 0}
		for len(packet) < 200 {
			packet = append(packet, byte(r.Uint32()))
		}
		for range 500 {
			program := []bpf.Instruction{bpf.StoreScratch{}}
			for range 8 {
				program = append(program, randomInstruction(r))
			}
			program = append(program, bpf.ALUOpConstant{Op: bpf.ALUOpMod, Val: 211}, bpf.RetA{})
			assert.NoError(t, ipv4.NewPacketConn(c).SetBPF(must(bpf.Assemble(program))))
			var want []byte
			if keep := must(must(bpf.NewVM(program)).Run(packet)); keep > 0 {
				want = packet[8:min(max(keep, 8), len(packet))]
			}
			if !assert.Equal(t, want, echoed(c, packet[8:], udpAddr("127.0.0.1")), program) {
				return
			}
		}
	})
}

func randomInstruction(r *rand.Rand) bpf.Instruction {
	operations := []bpf.ALUOp{bpf.ALUOpAdd, bpf.ALUOpSub, bpf.ALUOpMul, bpf.ALUOpDiv, bpf.ALUOpMod, bpf.ALUOpOr, bpf.ALUOpAnd,
		bpf.ALUOpXor, bpf.ALUOpShiftLeft, bpf.ALUOpShiftRight}
	k, register, test := 1+r.Uint32N(31), bpf.Register(r.IntN(2)), bpf.JumpTest(r.IntN(8))
	all := []bpf.Instruction{
		bpf.LoadConstant{Dst: register, Val: k}, bpf.LoadScratch{Dst: register}, bpf.StoreScratch{Src: register},
		bpf.LoadAbsolute{Off: 7 * k, Size: 1 << r.IntN(3)}, bpf.LoadIndirect{Off: 0, Size: 1}, bpf.LoadMemShift{Off: k},
		bpf.LoadExtension{Num: bpf.ExtLen}, bpf.TAX{}, bpf.TXA{},
		bpf.ALUOpConstant{Op: operations[r.IntN(10)], Val: k}, bpf.ALUOpX{Op: operations[r.IntN(8)]},
		bpf.Jump{Skip: 1}, bpf.JumpIf{Cond: test, Val: k, SkipTrue: 1}, bpf.JumpIfX{Cond: test, SkipTrue: 1},
	}
	return all[r.IntN(len(all))]
}
