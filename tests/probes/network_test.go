//go:build meshsim_host && linux && amd64

package probes

import (
	"fmt"
	"io"
	"net"
	"net/netip"
	"time"

	"meshsim/host"
)

// mappedAddress compares a sender's address without Unmap.
func mappedAddress(fixed bool) error {
	c, err := net.ListenUDP("udp", nil)
	if err != nil {
		return err
	}
	defer c.Close()
	peer := netip.AddrPortFrom(netip.MustParseAddr("127.0.0.1"), uint16(c.LocalAddr().(*net.UDPAddr).Port))
	if _, err := c.WriteToUDPAddrPort([]byte("x"), peer); err != nil {
		return err
	}
	_, from, err := c.ReadFromUDPAddrPort(make([]byte, 1))
	if fixed {
		from = netip.AddrPortFrom(from.Addr().Unmap(), from.Port())
	}
	if err == nil && from != peer {
		return fmt.Errorf("unknown peer %v", from)
	}
	return err
}

// oneRead uses Read where it needs io.ReadFull.
func oneRead(size int) program {
	return func(h *host.Host, fixed bool) error {
		for ; h.Name != "n0"; time.Sleep(time.Second) {
			sendRequests(size)
		}
		read := io.Reader.Read
		if fixed {
			read = io.ReadFull
		}
		l, err := net.Listen("tcp", ":80")
		if err != nil {
			return err
		}
		for {
			c, err := l.Accept()
			if err != nil {
				return err
			}
			go func() {
				defer c.Close()
				for request := make([]byte, size); ; {
					n, err := read(c, request)
					if err != nil {
						return
					}
					if n != size {
						h.Failf("read only %d of %d bytes", n, size)
					}
					c.Write(request[:1])
				}
			}()
		}
	}
}

// sendRequests returns when its connection fails.
func sendRequests(size int) {
	c, err := net.Dial("tcp", "n0:80")
	if err != nil {
		return
	}
	defer c.Close()
	for ; err == nil; time.Sleep(period) {
		c.Write(make([]byte, size))
		_, err = io.ReadFull(c, make([]byte, 1))
	}
}
