//go:build meshsim_host

package host_test

import (
	"errors"
	"fmt"
	"io"
	"net"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/host"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
)

// crash returns a fault that crashes n0.
func crash(how, at, until string) string {
	return fmt.Sprintf("[[fault]]\nkind = 'crash'\nnodes = 'n0'\nhow = %q\nat = %q\nuntil = %q\n", how, at, until)
}

func TestPeersNoticeAKillAtOnce(t *testing.T) {
	const size = 500_000
	program := func(h *host.Host) error {
		start := time.Now()
		switch h.Name {
		case "n0":
			l, err := net.Listen("tcp", ":80")
			for err == nil {
				var c net.Conn
				if c, err = l.Accept(); err == nil {
					c.SetReadDeadline(start.Add(time.Hour))
					time.Sleep(time.Until(start.Add(4999 * time.Millisecond))) // most is unsent at the crash
					c.Write(make([]byte, size))
					go c.Read(make([]byte, 1))
				}
			}
			return err
		case "n1":
			time.Sleep(time.Second)
			c, err := net.Dial("tcp", "n0:80")
			if err != nil {
				return err
			}
			n, err := io.Copy(io.Discard, c)
			h.Report("ended", time.Since(start).Seconds())
			if err == nil && n == size {
				h.Report("complete", 1)
			}
			if _, err = net.Dial("tcp", "n0:80"); errors.Is(err, syscall.ECONNREFUSED) {
				h.Report("refused", 1)
			}
			time.Sleep(10 * time.Second)
			_, err = net.Dial("tcp", "n0:80")
			return err
		}
		return nil
	}
	const link = "[link]\nlatency = '10ms'\n"
	killed := mustRun(t, lineOf(t, "40s", link+crash("kill", "5s", "10s"), program))
	require.True(t, killed.OK, killed.Failure())
	got := killed.Metrics.Programs["n1"]
	assert.Less(t, got["ended"], 5.2)
	assert.Equal(t, []float64{1, 1}, []float64{got["complete"], got["refused"]})
	assert.False(t, killed.Faults[0].Vacuous)

	got = mustRun(t, lineOf(t, "40s", link+crash("power", "5s", "10s"), program)).Metrics.Programs["n1"]
	assert.Greater(t, got["ended"], 10.0)
	assert.Zero(t, got["complete"])
}

func TestKillsOverlapOtherFaults(t *testing.T) {
	const pause = "[[fault]]\nkind = 'pause'\nnodes = 'n0'\nat = '1s'\nuntil = '6s'\n"
	for _, c := range []struct {
		faults string
		want   []int // seconds at which the program starts
	}{
		{crash("kill", "2s", "3s") + crash("power", "5s", "6s"), []int{0, 3, 6}},
		{crash("kill", "2s", "4s") + crash("kill", "3s", "5s"), []int{0, 5}},
		{crash("power", "2s", "4s") + crash("kill", "3s", "5s"), []int{0, 5}},
		{crash("kill", "2s", "4s") + crash("power", "3s", "5s"), []int{0, 5}},
		{crash("kill", "2s", "7s") + crash("power", "3s", "5s"), []int{0, 7}},
		{crash("kill", "2s", "3s") + pause, []int{0, 6}},
	} {
		var starts []int
		r := mustRun(t, lineOf(t, "10s", c.faults, func(h *host.Host) error {
			if h.Name == "n0" {
				starts = append(starts, time.Now().Second())
				assert.Equal(t, len(starts), h.Incarnation)
			}
			return nil
		}))
		assert.True(t, r.OK, r.Failure())
		assert.Equal(t, c.want, starts, c.faults)
	}
}

// The last report of a dead program says nothing about the present.
func TestReportsAreUndefinedDuringAKill(t *testing.T) {
	const healthy = "[[expect]]\nat_end = \"program('n0').healthy == 1\"\n"
	for until, want := range map[string]string{"3s": scenarios.Passed, "9s": scenarios.Vacuous} {
		r := mustRun(t, lineOf(t, "5s", healthy+crash("kill", "2s", until), func(h *host.Host) error {
			h.Report("healthy", 1)
			return nil
		}))
		assert.Equal(t, want, r.Verdict, until)
	}
}

func TestOperationMayBePendingAtAKill(t *testing.T) {
	r := mustRun(t, lineOf(t, "5s", "[history]\nmodel = 'register'\n"+crash("kill", "1s", "2s"), func(h *host.Host) error {
		h.Call("put", h.Name)
		return nil
	}))
	require.NotEqual(t, scenarios.Failed, r.Verdict, r.Failure())
}

func TestKillNeedsAHostProgram(t *testing.T) {
	for tables, want := range map[string]string{
		"[[node]]\nid = 'n0'\ngo = ''\n" + crash("kill", "1s", "2s"): "node n0 has none",
		crash("kill", "1s", "2s") + "lose = 'state'":                 `can't be combined with how = "kill"`,
	} {
		_, err := load.Bytes([]byte(lineText("5s", tables)), "hosts.toml")
		assert.ErrorContains(t, err, want)
	}
}

func TestKillKeepsUnsyncedDataOfTheStoredDisk(t *testing.T) {
	var found []string
	r := mustRun(t, lineOf(t, "10s", crash("kill", "2s", "3s")+crash("power", "5s", "6s"), func(h *host.Host) error {
		if h.Name != "n0" {
			return nil
		}
		data, _ := h.Disk().ReadFile("f")
		found = append(found, string(data))
		return h.Disk().WriteFile("f", []byte("unsynced"), 0o600)
	}))
	require.True(t, r.OK, r.Failure())
	assert.Equal(t, []string{"", "unsynced", ""}, found)
}
