//go:build meshsim_host

package host_test

import (
	"bytes"
	"io"
	"net"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/host"
)

// Segments are trains here, and n0 and n2 are hidden from each other.
func TestTCPOverRadios(t *testing.T) {
	sent := bytes.Repeat([]byte("0123456789"), 3000)
	var received []byte
	s := lineOf(t, "5m", "[routing]\nstrategy = 'shortest_path'\n[radio]\npreset = 'ieee802154'\n[link]\nloss = '10%'\n", func(h *host.Host) error {
		switch h.Name {
		case "n0":
			listener, err := net.Listen("tcp", ":80")
			if err != nil {
				return err
			}
			conn, err := listener.Accept()
			if err == nil {
				received, err = io.ReadAll(conn)
			}
			return err
		case "n2":
			time.Sleep(time.Second)
			conn, err := net.Dial("tcp", "n0:80")
			if err != nil {
				return err
			}
			defer conn.Close()
			_, err = conn.Write(sent)
			return err
		}
		return nil
	})
	result := mustRun(t, s)
	require.Equal(t, sent, received)
	require.Positive(t, result.Metrics.Radio.Retries)
}
