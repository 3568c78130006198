//go:build meshsim_host && linux && amd64

package host_test

import (
	"net"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"meshsim/host"
)

func TestRouteSubscriptionStaysSilent(t *testing.T) {
	finished := 0
	r := mustRun(t, lineOf(t, "10s", "", func(*host.Host) error {
		start, b := time.Now(), make([]byte, 1)
		fd, err := unix.Socket(unix.AF_NETLINK, unix.SOCK_RAW|unix.SOCK_CLOEXEC, unix.NETLINK_ROUTE)
		if err != nil {
			return err
		}
		assert.NoError(t, unix.Bind(fd, &unix.SockaddrNetlink{Groups: unix.RTMGRP_IPV4_ROUTE}))
		name, err := unix.Getsockname(fd)
		assert.NoError(t, err)
		assert.EqualValues(t, unix.RTMGRP_IPV4_ROUTE, name.(*unix.SockaddrNetlink).Groups)
		assert.Equal(t, unix.EOPNOTSUPP, unix.Send(fd, b, 0))
		go func() {
			unix.Recvmsg(fd, b, nil, 0)
			t.Error("a blocking receive returned")
		}()

		cancelled, cancel, _ := os.Pipe()
		defer cancelled.Close()
		time.AfterFunc(1950*time.Millisecond, func() { cancel.Close() })
		fds := []unix.PollFd{{Fd: int32(fd), Events: unix.POLLIN}, {Fd: int32(cancelled.Fd()), Events: unix.POLLIN}}
		for want, timeout := range []int{1000, -1} {
			ready, err := unix.Poll(fds, timeout)
			assert.Equal(t, []any{want, nil}, []any{ready, err})
		}

		assert.NoError(t, unix.SetNonblock(fd, true))
		f := os.NewFile(uintptr(fd), "routes")
		assert.NoError(t, f.SetDeadline(time.Now().Add(time.Second)))
		_, err = f.Read(b)
		assert.ErrorIs(t, err, os.ErrDeadlineExceeded)
		assert.NoError(t, f.SetDeadline(time.Time{}))
		time.AfterFunc(time.Second, func() { f.Close() })
		go f.Read(make([]byte, 1)) // waits for the other reader
		_, err = f.Read(b)
		assert.ErrorIs(t, err, os.ErrClosed)
		assert.Equal(t, 4*time.Second, time.Since(start))
		finished++
		return nil
	}))
	assert.Equal(t, 3, finished)
	assert.Contains(t, strings.Join(r.Warnings, "\n"), "refused sendto on a netlink socket")
}

func TestOverlappingCallbacksKeepTheirSockets(t *testing.T) {
	r := mustRun(t, lineOf(t, "2s", "", func(*host.Host) error {
		for _, port := range []int{7, 8} {
			c, _ := net.ListenUDP("udp4", &net.UDPAddr{Port: port})
			raw, _ := c.SyscallConn()
			go raw.Control(func(fd uintptr) {
				time.Sleep(time.Second)
				name, _ := unix.Getsockname(int(fd))
				assert.Equal(t, &unix.SockaddrInet4{Port: port}, name)
				assert.Equal(t, unix.EOPNOTSUPP, unix.Listen(int(fd), 1))
			})
		}
		select {}
	}))
	require.Len(t, r.Warnings, 1)
	assert.Contains(t, r.Warnings[0], "refused listen on a socket")
}
