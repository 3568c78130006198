//go:build meshsim_host && linux && (amd64 || arm64)

package sockets_test

import (
	"errors"
	"fmt"
	"net"
	"net/netip"
	"regexp"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"
	"pgregory.net/rapid"
)

// differences lists the calls whose results may differ on purpose, each with a pattern for the host's result.
var differences = map[string]struct{ inHost, reason string }{
	"udp get UDP_SEGMENT": {"0 protocol not available", "there is no segmentation offload, so libraries must not find it"},
	"udp get SO_RCVBUF":   {"212992 <nil>", "the default depends on the machine"},
	"udp get SO_SNDBUF":   {"212992 <nil>", "the default depends on the machine"},
	"tcp get SO_RCVBUF":   {"1048576 <nil>", "buffers don't grow by themselves, so they start large"},
	"tcp get SO_SNDBUF":   {"1048576 <nil>", "buffers don't grow by themselves, so they start large"},

	"udp get IP_MTU":              {"6553[56] <nil>", forgetsRoute},
	"tcp get IP_MTU":              {"6553[56] <nil>", forgetsRoute},
	"tcp get IP_MULTICAST_TTL":    {"1 <nil>", "Linux reuses the field for the TTL of an accepted SYN"},
	"tcp get IPV6_MULTICAST_HOPS": {"1 <nil>", "Linux reuses the field for the hop limit of an accepted SYN"},
}

const forgetsRoute = "after IP_TOS changes, Linux has no route until the next packet"

// TestCallsMatchLinux makes the same calls on two sockets in a host, and on two real ones on the loopback interface.
func TestCallsMatchLinux(t *testing.T) {
	layouts := []layout{{"4", "127.0.0.1:0", "127.0.0.1"}}
	if c, err := net.ListenPacket("udp6", "[::1]:0"); err == nil {
		c.Close()
		layouts = append(layouts, layout{"6", "[::1]:0", "::1"})
		if c, err := onLoopback.ListenPacket(t.Context(), "udp", ":0"); err == nil { // it needs privileges before Linux 5.7
			c.Close()
			layouts = append(layouts, layout{"", ":0", "127.0.0.1"}, layout{"", ":0", "::1"})
		}
	}
	for protocol, steps := range map[string]*rapid.Generator[step]{"udp": rapid.Custom(datagramStep), "tcp": rapid.Custom(streamStep)} {
		t.Run(protocol, func(t *testing.T) {
			n := newNetwork(t)
			rapid.Check(t, func(rt *rapid.T) {
				l, steps := rapid.SampledFrom(layouts).Draw(rt, "layout"), rapid.SliceOfN(steps, 12, 60).Draw(rt, "steps")
				var simulated []result
				n.run(0, func() { simulated = l.open(t, protocol).play(steps, func(*pair) { time.Sleep(time.Millisecond) }) })
				native := l.open(t, protocol).play(steps, (*pair).settle)
				for i, got := range simulated {
					if d, ok := differences[protocol+" "+got.call]; !ok || !regexp.MustCompile("^"+d.inHost).MatchString(got.value) {
						require.Equal(rt, native[i], got, "after %v", simulated[:i])
					}
				}
			})
		})
	}
}

// onLoopback keeps a wildcard socket away from the machine's other interfaces.
var onLoopback = net.ListenConfig{Control: func(_, address string, raw syscall.RawConn) (err error) {
	if host, _, _ := net.SplitHostPort(address); !net.ParseIP(host).IsLoopback() {
		raw.Control(func(fd uintptr) { err = unix.BindToDevice(int(fd), "lo") })
	}
	return err
}}

// layout says how a pair of sockets is opened: the first listens, and the second dials it.
type layout struct{ version, listen, dial string }

type pair struct {
	conns   [2]net.Conn
	shut    [2]bool // it has ended its outgoing stream
	results []result
}

type result struct{ call, value string }

// A step makes some calls.
type step func(*pair)

func (l layout) open(t *testing.T, protocol string) *pair {
	p, config := &pair{}, onLoopback
	config.SetMultipathTCP(false)
	dial := func(a net.Addr) net.Conn {
		return must(net.Dial(protocol, netip.AddrPortFrom(netip.MustParseAddr(l.dial), addrPort(a).Port()).String()))
	}
	if protocol == "udp" {
		p.conns[0] = must(config.ListenPacket(t.Context(), protocol+l.version, l.listen)).(net.Conn)
		p.conns[1] = dial(p.conns[0].LocalAddr())
	} else {
		listener := must(config.Listen(t.Context(), protocol+l.version, l.listen))
		defer listener.Close()
		p.conns[1] = dial(listener.Addr())
		p.conns[0] = must(listener.Accept())
	}
	for _, c := range p.conns {
		c.SetDeadline(time.Now().Add(time.Minute))
		p.note("local address", addrPort(c.LocalAddr()))
	}
	return p
}

func addrPort(a net.Addr) netip.AddrPort {
	return a.(interface{ AddrPort() netip.AddrPort }).AddrPort()
}

func (p *pair) play(steps []step, settle func(*pair)) []result {
	defer p.conns[0].Close()
	defer p.conns[1].Close()
	for _, s := range steps {
		s(p)
		settle(p)
	}
	return p.results
}

// settle waits until real streams have delivered their data, FINs and resets, however loaded the machine is.
// Steps with datagrams wait for them instead.
func (p *pair) settle() {
	if _, ok := p.conns[0].(*net.TCPConn); !ok {
		return
	}
	for start := time.Now(); !p.settled(0) || !p.settled(1); time.Sleep(100 * time.Microsecond) {
		if time.Since(start) > time.Minute {
			panic(fmt.Sprint("the sockets did not settle after ", p.results))
		}
	}
}

func (p *pair) settled(side int) bool {
	settled := true
	p.control(side, func(fd int) {
		unix.SetsockoptInt(fd, unix.IPPROTO_TCP, unix.TCP_QUICKACK, 1)
		state := must(unix.GetsockoptTCPInfo(fd, unix.IPPROTO_TCP, unix.TCP_INFO)).State
		awaitsEnd := p.shut[1-side] && (state == unix.BPF_TCP_ESTABLISHED || state == unix.BPF_TCP_FIN_WAIT2)
		settled = state == unix.BPF_TCP_CLOSE || !awaitsEnd && must(unix.IoctlGetInt(fd, unix.SIOCOUTQ)) == 0
	})
	return settled
}

func (p *pair) raw(side int) syscall.RawConn { return must(p.conns[side].(syscall.Conn).SyscallConn()) }

// control calls f unless the socket is closed.
func (p *pair) control(side int, f func(fd int)) {
	p.raw(side).Control(func(fd uintptr) { f(int(fd)) })
}

// note records a result, with the numbers of sockets in place of their ports.
func (p *pair) note(call string, values ...any) {
	name := func(ip any, port int) string {
		return fmt.Sprint(ip, "#", slices.IndexFunc(p.conns[:], func(c net.Conn) bool { return int(addrPort(c.LocalAddr()).Port()) == port }))
	}
	for i, v := range values {
		switch v := v.(type) {
		case *net.OpError:
			values[i] = errors.Unwrap(v)
		case netip.AddrPort:
			values[i] = name(v.Addr(), int(v.Port()))
		case *unix.SockaddrInet4:
			values[i] = name(v.Addr, v.Port)
		case *unix.SockaddrInet6:
			values[i] = name(v.Addr, v.Port)
		}
	}
	p.results = append(p.results, result{call, fmt.Sprint(values...)})
}
