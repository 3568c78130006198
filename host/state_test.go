//go:build meshsim_host

package host_test

import (
	"net"
	"runtime"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/host"
	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/scenarios/world"
)

func TestInspectShowsFilesAndSockets(t *testing.T) {
	program := func(h *host.Host) error {
		f, _ := h.Disk().Create("log")
		f.Write([]byte("hello"))
		f.Sync()
		h.Report("entries", 1)
		closed, _ := net.ListenPacket("udp", ":54")
		closed.Close()
		l, err := net.Listen("tcp", ":80")
		if h.Name == "n0" {
			var c net.Conn
			c, err = net.Dial("tcp", "n1:80")
			defer runtime.KeepAlive(c)
		}
		time.Sleep(time.Hour)
		runtime.KeepAlive(l)
		return err
	}
	disks := map[string]string{"real": "log"}
	if runtime.GOOS == "linux" && runtime.GOARCH == "amd64" {
		disks["private"] = "/data/log"
	}
	for disk, name := range disks {
		s := lineOf(t, "9s", "disk = '"+disk+"'\n[[fault]]\nkind = 'crash'\nnodes = 'n2'\nat = '1s'", program)
		m, err := run.Inspect(s, 2*time.Second, nil, scenarios.Options{})
		require.NoError(t, err)
		for _, n := range m.Nodes {
			assert.Equal(t, []world.File{{Name: name, Bytes: 5}}, n.Files, n.ID)
			assert.Empty(t, n.Store, n.ID)
		}
		assert.Equal(t, map[string]float64{"entries": 1}, m.Nodes[0].Reports)
		require.Len(t, m.Nodes[0].Sockets, 2)
		assert.Regexp(t, `^tcp 0.0.0.0:80, listening, 0 not yet accepted$`, m.Nodes[0].Sockets[0])
		assert.Regexp(t, `:80 \(n1\), established$`, m.Nodes[0].Sockets[1])
		assert.Empty(t, m.Nodes[2].Sockets, "it is down")
	}
}
