//go:build meshsim_host && linux && amd64

package kernel

import (
	"errors"
	"fmt"
	"net"
	"os"
	"syscall"
	"testing"
	"time"
	"unsafe"

	"github.com/stretchr/testify/assert"
	"golang.org/x/sys/unix"
)

// script passes its results to see. It may use an empty directory.
type script func(dir string, see func(...any))

func matchesLinux(t *testing.T, s script) {
	t.Helper()
	results := func(dir string) (lines []string) {
		s(dir, func(values ...any) { lines = append(lines, fmt.Sprintln(len(lines), values)) })
		return lines
	}
	var got []string
	assert.Empty(t, testHost{strict: true}.run(func() { got = results(DataDir) }))
	assert.Equal(t, results(t.TempDir()), got)
}

// cause strips an error of paths and ports.
func cause(err error) error {
	for errors.Unwrap(err) != nil {
		err = errors.Unwrap(err)
	}
	return err
}

func TestSecondResultMatchesLinux(t *testing.T) {
	matchesLinux(t, func(dir string, see func(...any)) {
		f := must(os.Create(dir + "/f"))
		defer f.Close()
		for _, whence := range []uintptr{unix.SEEK_END, 99} {
			see(syscall.Syscall(unix.SYS_LSEEK, f.Fd(), 7, whence))
			see(syscall.RawSyscall(unix.SYS_LSEEK, f.Fd(), 7, whence))
			see(unix.Syscall6(unix.SYS_LSEEK, f.Fd(), 7, whence, 4, 5, 6))
		}
		see(unix.SyscallNoError(unix.SYS_LSEEK, f.Fd(), 7, unix.SEEK_END))
		see(unix.RawSyscallNoError(unix.SYS_LSEEK, f.Fd(), 7, unix.SEEK_END))
		address, _, _ := unix.Syscall6(unix.SYS_MMAP, 0, 4096, unix.PROT_READ, unix.MAP_SHARED, f.Fd(), 0)
		address, size, errno := unix.Syscall6(unix.SYS_MREMAP, address, 4096, 9000, unix.MREMAP_MAYMOVE, 0, 0)
		see(size, errno)
		see(unix.Syscall(unix.SYS_MUNMAP, address, 9000, 0))
	})
}

func TestUnixListenerMatchesLinux(t *testing.T) {
	matchesLinux(t, func(dir string, see func(...any)) {
		name := dir + "/s"
		l := must(net.Listen("unix", name)).(*net.UnixListener)
		see(l.Addr().String() == name, os.Chmod(name, 0o660), must(os.Stat(name)).Mode(), cause(errorOf(os.Open(name))))
		see(cause(errorOf(net.Listen("unix", name))), cause(errorOf(net.Listen("unix", dir+"/missing/s"))))
		see(l.SetDeadline(time.Now().Add(time.Millisecond)), cause(errorOf(l.Accept())))

		l.SetUnlinkOnClose(false) // like a crash
		see(l.Close(), cause(errorOf(net.Listen("unix", name))), cause(errorOf(net.Dial("unix", name))), os.Remove(name))

		again := must(net.Listen("unix", name))
		time.AfterFunc(time.Millisecond, func() { again.Close() })
		see(cause(errorOf(again.Accept())), cause(errorOf(os.Stat(name))))

		for range 2 {
			abstract := must(net.Listen("unix", "@"+name))
			see(cause(errorOf(net.Listen("unix", "@"+name))), abstract.Close())
		}
	})
}

func TestUnixListenerLeavesRealFilesAlone(t *testing.T) {
	name := t.TempDir() + "/s"
	assert.NoError(t, os.WriteFile(name, nil, 0o600))
	assert.Empty(t, testHost{realFiles: true}.run(func() { assert.NoError(t, must(net.Listen("unix", name)).Close()) }))
	assert.FileExists(t, name)
}

func TestDialOfOpenUnixListenerIsRefused(t *testing.T) {
	assert.Contains(t, testHost{}.run(func() {
		assert.NoError(t, errorOf(net.Listen("unix", "s")))
		assert.ErrorIs(t, errorOf(net.Dial("unix", "/data/s")), errors.ErrUnsupported)
	}), "refused a call of package net")
}

// udpPair has two sockets on the loopback interface. Only the server was bound, and the client is connected to it.
type udpPair struct {
	server, client int
	addr           unix.Sockaddr
}

func newUDPPair(family int, loopback unix.Sockaddr) (p udpPair) {
	p.server = must(syscall.Socket(family, unix.SOCK_DGRAM, 0))
	p.client = must(unix.Socket(family, unix.SOCK_DGRAM|unix.SOCK_CLOEXEC, unix.IPPROTO_UDP))
	must(0, unix.Bind(p.server, loopback))
	p.addr = must(unix.Getsockname(p.server))
	must(0, unix.Connect(p.client, p.addr))
	return p
}

func (p udpPair) sendSoon() {
	time.AfterFunc(time.Millisecond, func() { unix.Write(p.client, []byte("hello")) })
}

func pollOne(fd, timeout int) int16 {
	fds := []unix.PollFd{{Fd: int32(fd), Events: unix.POLLIN}}
	for errorOf(unix.Poll(fds, timeout)) == unix.EINTR {
	}
	return fds[0].Revents
}

// receiveTwo returns the number of datagrams that recvmmsg has received.
func receiveTwo(fd int, flags uintptr) int {
	var messages [2]struct {
		unix.Msghdr
		_ uint32
	}
	n, _, _ := unix.Syscall6(unix.SYS_RECVMMSG, uintptr(fd), uintptr(unsafe.Pointer(&messages)), 2, flags, 0, 0)
	return int(n)
}

func readText(fd int) (string, error) {
	var b [16]byte
	for {
		if n, err := unix.Read(fd, b[:]); err != unix.EINTR {
			return string(b[:max(n, 0)]), err
		}
	}
}

// udpScripts close the server.
var udpScripts = map[string]func(p udpPair, see func(...any)){
	"addresses": func(p udpPair, see func(...any)) {
		other := must(unix.Socket(must(unix.GetsockoptInt(p.server, unix.SOL_SOCKET, unix.SO_DOMAIN)), unix.SOCK_DGRAM, 0))
		see(fmt.Sprint(must(unix.Getsockname(other))), errorOf(unix.Getpeername(other)))
		see(unix.GetsockoptInt(other, unix.SOL_SOCKET, unix.SO_BROADCAST))
		see(unix.SetsockoptInt(other, unix.IPPROTO_IPV6, unix.IPV6_V6ONLY, 1))
		see(unix.SetsockoptInt(p.server, unix.IPPROTO_IPV6, unix.IPV6_V6ONLY, 1))
		see(unix.Bind(other, p.addr), unix.Bind(p.server, p.addr), errorOf(unix.Write(p.server, []byte("x"))))
		see(unix.Sendto(other, []byte("ping"), 0, p.addr))
		n, from, err := unix.Recvfrom(p.server, make([]byte, 3), 0)
		see(n, err, unix.Sendto(p.server, []byte("pong"), 0, from))
		see(readText(other))
		see(unix.Close(other), unix.Close(p.server))
		p.sendSoon()
		see(pollOne(p.client, 10_000), errorOf(readText(p.client)))
	},
	"blocking": func(p udpPair, see func(...any)) {
		p.sendSoon()
		see(receiveTwo(p.server, unix.MSG_WAITFORONE), receiveTwo(p.server, unix.MSG_DONTWAIT), pollOne(p.server, 1))
		p.sendSoon()
		see(pollOne(p.server, -1))
		see(readText(p.server))
		see(unix.SetNonblock(p.server, true), errorOf(readText(p.server)), unix.SetNonblock(p.server, false))
		see(unix.SetsockoptTimeval(p.server, unix.SOL_SOCKET, unix.SO_RCVTIMEO, &unix.Timeval{Usec: 1000}), errorOf(readText(p.server)))
		see(unix.Close(p.server))
	},
	"shutdown": func(p udpPair, see func(...any)) {
		result := make(chan error)
		time.AfterFunc(time.Millisecond, func() { result <- unix.Shutdown(p.server, unix.SHUT_RDWR) })
		see(readText(p.server))
		see(<-result, receiveTwo(p.server, unix.MSG_WAITFORONE), receiveTwo(p.server, unix.MSG_DONTWAIT), pollOne(p.server, 0))
		see(unix.Sendto(p.server, nil, unix.MSG_NOSIGNAL, p.addr), unix.Shutdown(p.client, unix.SHUT_RD), unix.Close(p.server))
	},
	"file": func(p udpPair, see func(...any)) {
		must(0, unix.SetNonblock(p.server, true))
		f, b := os.NewFile(uintptr(p.server), "udp"), make([]byte, 16)
		p.sendSoon()
		see(f.Read(b))
		see(f.SetDeadline(time.Now().Add(time.Millisecond)), errorOf(f.Read(b)), f.SetDeadline(time.Time{}))
		time.AfterFunc(time.Millisecond, func() { f.Close() })
		see(f.Read(b))
	},
	"package net": func(p udpPair, see func(...any)) {
		f := os.NewFile(uintptr(p.server), "udp")
		c := must(net.FilePacketConn(f))
		see(f.Close(), c.LocalAddr().(*net.UDPAddr).IP)
		p.sendSoon()
		n, from, err := c.ReadFrom(make([]byte, 16))
		see(n, err, errorOf(c.WriteTo([]byte("pong"), from)), c.Close())
		see(readText(p.client))
	},
}

var loopback4 = unix.SockaddrInet4{Addr: [4]byte{127, 0, 0, 1}}

func TestUDPSocketsMatchLinux(t *testing.T) {
	loopbacks := map[int]unix.Sockaddr{unix.AF_INET: &loopback4}
	if c, err := net.ListenPacket("udp6", "[::1]:0"); err == nil {
		c.Close()
		loopbacks[unix.AF_INET6] = &unix.SockaddrInet6{Addr: [16]byte{15: 1}}
	}
	for family, loopback := range loopbacks {
		for name, run := range udpScripts {
			t.Run(families[family]+" "+name, func(t *testing.T) {
				matchesLinux(t, func(_ string, see func(...any)) {
					p := newUDPPair(family, loopback)
					defer unix.Close(p.client)
					run(p, see)
				})
			})
		}
	}
}

func TestUDPSocketsWaitInVirtualTime(t *testing.T) {
	assert.Empty(t, testHost{}.run(func() {
		p, start := newUDPPair(unix.AF_INET, &loopback4), time.Now()
		p.sendSoon()
		pollOne(p.server, -1)
		assert.Equal(t, 1050*time.Microsecond, time.Since(start), "poll returns when the datagram arrives")

		other := must(unix.Socket(unix.AF_INET, unix.SOCK_DGRAM, 0))
		time.AfterFunc(time.Hour, func() {
			assert.NoError(t, unix.Close(p.server))
			assert.Equal(t, unix.EADDRINUSE, unix.Bind(other, p.addr), "the receive keeps the socket open")
			p.sendSoon()
		})
		assert.Equal(t, 2, receiveTwo(p.server, 0))
		assert.NoError(t, unix.Bind(other, p.addr))
	}))
}
