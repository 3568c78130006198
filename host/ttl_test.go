//go:build meshsim_host && linux && amd64

package host_test

import (
	"context"
	"fmt"
	"net"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"golang.org/x/sys/unix"

	"meshsim/host"
	"meshsim/scenarios"
)

// control is the field Control of a net.Dialer or net.ListenConfig.
type control = func(_, _ string, c syscall.RawConn) error

func withOption(level, option int) func(value int) control {
	return func(value int) control {
		return func(_, _ string, c syscall.RawConn) (err error) {
			c.Control(func(fd uintptr) { err = unix.SetsockoptInt(int(fd), level, option, value) })
			return err
		}
	}
}

var (
	ttl4, minTTL4 = withOption(unix.SOL_IP, unix.IP_TTL), withOption(unix.SOL_IP, unix.IP_MINTTL)
	ttl6, minTTL6 = withOption(unix.SOL_IPV6, unix.IPV6_UNICAST_HOPS), withOption(unix.SOL_IPV6, unix.IPV6_MINHOPCOUNT)
)

// ttlCase sends 2,000 bytes from n0 to an address.
type ttlCase struct {
	network, to                           string
	dialer, connected, listener, accepted control
	arrives                               bool
}

func applyControl(f control, conn net.Conn) {
	if f != nil {
		raw, _ := conn.(syscall.Conn).SyscallConn()
		f("", "", raw)
	}
}

// run returns whether the bytes arrived, and the control messages of a datagram.
func (c ttlCase) run(t *testing.T, keys string) (arrived bool, messages []byte, r *scenarios.Result) {
	program := func(h *host.Host) error {
		data, config := make([]byte, 2000), net.ListenConfig{Control: c.listener}
		switch {
		case h.Name == "n0":
			time.Sleep(5 * time.Second) // for strategies that learn routes
			if conn, err := (&net.Dialer{Control: c.dialer}).Dial(c.network, net.JoinHostPort(c.to, "7")); err == nil {
				time.Sleep(time.Second)
				applyControl(c.connected, conn)
				conn.Write(data)
			}
		case c.network == "udp":
			conn, _ := config.ListenPacket(context.Background(), "udp", ":7")
			oob := make([]byte, 100)
			n, size, _, _, _ := conn.(*net.UDPConn).ReadMsgUDP(data, oob)
			arrived, messages = n == len(data), oob[:size]
		default:
			l, _ := config.Listen(context.Background(), "tcp", ":7")
			conn, _ := l.Accept()
			applyControl(c.accepted, conn)
			_, err := conn.Read(data)
			arrived = err == nil
		}
		return nil
	}
	r = mustRun(t, loadText(t, "duration = '10s'\nnode_defaults.go = 'p'\n"+keys, host.Programs{"p": program}))
	return arrived, messages, r
}

const (
	lineOfFour = "topology = { kind = 'line', nodes = 4 }\nlink.latency = '5ms'\n"
	ignoreTTL  = "node_defaults.enforce_ttl = false"
)

func TestTTLAndScopeLimitPackets(t *testing.T) {
	cases := []ttlCase{
		{network: "tcp", to: "n2", listener: ttl4(1)},
		{network: "tcp", to: "n2", listener: ttl6(1), arrives: true},
		{network: "tcp", to: "fd00::3", listener: ttl6(1)},
	}
	for _, network := range []string{"udp", "tcp"} {
		for _, c := range []ttlCase{
			{to: "n1", dialer: ttl4(1), arrives: true},
			{to: "n2", dialer: ttl4(1)},
			{to: "n2", dialer: ttl4(2), arrives: true},
			{to: "n3", dialer: ttl4(2)},
			{to: "n2", connected: ttl4(1)},
			{to: "fd00::2", dialer: ttl6(0), arrives: true},
			{to: "fd00::3", dialer: ttl6(0)},
			{to: "fd00::3", dialer: ttl6(2), arrives: true},
			{to: "fd00::4", connected: ttl6(2)},
			{to: "fe80::2%eth0", arrives: true},
			{to: "fe80::3%eth0"},
		} {
			c.network = network
			cases = append(cases, c)
		}
	}
	for i, c := range cases {
		t.Run(fmt.Sprint(i, " ", c.network, " ", c.to), func(t *testing.T) {
			arrived, _, _ := c.run(t, lineOfFour)
			assert.Equal(t, c.arrives, arrived)
			arrived, _, r := c.run(t, lineOfFour+ignoreTTL)
			assert.True(t, arrived, "without enforce_ttl")
			assert.Equal(t, !c.arrives, strings.Contains(fmt.Sprint(r.Warnings), "enforce_ttl"), r.Warnings)
		})
	}
}

func TestTTLHoldsUnderOtherStrategies(t *testing.T) {
	for _, strategy := range []string{"flood", "link_state", "distance_vector", "adaptive", "epidemic"} {
		for ttl, want := range map[int]bool{2: false, 3: true} {
			c := ttlCase{network: "udp", to: "n3", dialer: ttl4(ttl)}
			arrived, _, _ := c.run(t, lineOfFour+"routing.strategy = '"+strategy+"'")
			assert.Equal(t, want, arrived, "%s with TTL %d", strategy, ttl)
		}
	}
}

func TestExpiredPacketGoesNoFurther(t *testing.T) {
	c := ttlCase{network: "udp", to: "n3", dialer: ttl4(1)}
	_, _, r := c.run(t, lineOfFour)
	assert.EqualValues(t, 2, r.Metrics.Control.Transmissions, "two fragments, over one link")
}

func TestRelaysLowerTheTTL(t *testing.T) {
	for to, option := range map[string]control{
		"n3":      withOption(unix.SOL_IP, unix.IP_RECVTTL)(1),
		"fd00::4": withOption(unix.SOL_IPV6, unix.IPV6_RECVHOPLIMIT)(1),
	} {
		for keys, want := range map[string]byte{ignoreTTL: 64, "": 62} {
			_, messages, _ := ttlCase{network: "udp", to: to, listener: option}.run(t, lineOfFour+keys)
			assert.Equal(t, want, messages[unix.SizeofCmsghdr], "%s with %q", to, keys)
		}
	}
}

func TestMinimumTTL(t *testing.T) {
	for i, c := range []ttlCase{
		{to: "n1", dialer: ttl4(255), listener: minTTL4(255), arrives: true},
		{to: "n2", dialer: ttl4(255), listener: minTTL4(255)},
		{to: "fd00::3", accepted: minTTL6(63), arrives: true},
		{to: "fd00::3", accepted: minTTL6(64)},
		{to: "n1", dialer: minTTL4(255)},
	} {
		c.network = "tcp"
		arrived, _, _ := c.run(t, lineOfFour)
		assert.Equal(t, c.arrives, arrived, "case %d", i)
		arrived, _, _ = c.run(t, lineOfFour+ignoreTTL)
		assert.True(t, arrived, "case %d without enforce_ttl", i)
	}
}

func TestOneHopPacketsTakeNoDetour(t *testing.T) {
	arrived, _, _ := ttlCase{network: "tcp", to: "fe80::2%eth0"}.run(t, `version = 5
topology = { kind = "full", nodes = 3 }
link.latency = "5ms"
links = [{ between = ["n0", "n1"], latency = "100ms" }]`)
	assert.True(t, arrived)
}
