//go:build meshsim_host && linux && amd64

package host_test

import (
	"bytes"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/host"
	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/sim"
)

// fileFault returns a fault of n0, with further keys that are separated by commas.
func fileFault(kind, at, until, keys string) string {
	keys = strings.ReplaceAll(keys, ", ", "\n")
	return fmt.Sprintf("[[fault]]\nkind = %q\nnodes = 'n0'\nat = %q\nuntil = %q\n%s\n", kind, at, until, keys)
}

func TestCrashFallsBeforeAFileOperation(t *testing.T) {
	for keys, want := range map[string]int{
		"before = 'create'": 0, "before = 'write'": 1, "before = 'sync'": 2, "before = 'rename'": 3, "before = 'truncate'": 4,
		"before = 'remove'": 5, "before = 'write', skip = 3": 4, "before = 'remove', skip = 1": 6,
	} {
		for _, how := range []string{"'kill'", "'power'"} {
			done, restarted := 0, false
			r := runPrivate(t, 1, fileFault("crash", "0s", "2s", keys+", how = "+how), func(h *host.Host) {
				if restarted = h.Incarnation > 1; restarted {
					return
				}
				count := func(_ any, err error) { done += check(1, err) }
				f, err := os.Create("a")
				count(f, err)
				count(f.WriteString("x"))
				count(nil, f.Sync())
				count(nil, os.Rename("a", "b"))
				count(os.Create("b"))
				count(nil, os.Remove("b"))
			})
			assert.Equal(t, want, done, keys)
			assert.Equal(t, want < 6, restarted, keys)
			assert.Equal(t, want == 6, r.Faults[0].Vacuous, keys)
		}
	}
}

func TestPowerFailureAtACrashPointLosesQueuedPackets(t *testing.T) {
	const slowLinks = "disk = 'private'\n[link]\nbandwidth = '100kbit/s'\n"
	for how, want := range map[string]bool{"'kill'": true, "'power'": false} {
		arrived := false
		r := mustRun(t, lineOf(t, "3s", slowLinks+fileFault("crash", "0s", "2s", "before = 'create', how = "+how), func(h *host.Host) error {
			packet := make([]byte, 1000) // takes 80 ms to send
			if h.Name == "n1" {
				_, _, err := check(net.ListenPacket("udp", ":9")).ReadFrom(packet)
				arrived = err == nil
			} else if h.Name == "n0" && h.Incarnation == 1 {
				time.Sleep(time.Second)
				check(check(net.Dial("udp", "n1:9")).Write(packet))
				time.Sleep(time.Millisecond)
				createUnsynced()
			}
			return nil
		}))
		assert.True(t, r.OK, r.Failure())
		assert.Equal(t, want, arrived, how)
	}
}

func TestDiskFaults(t *testing.T) {
	const healthy = "create <nil>, write 6000 <nil>, read <nil>, sync <nil> 1ms"
	for keys, want := range map[string]string{
		"effect = 'read_error'":                   "create <nil>, write 6000 <nil>, read input/output error, sync <nil> 1ms",
		"effect = 'write_error'":                  "create <nil>, write -1 input/output error, read <nil>, sync <nil> 1ms",
		"effect = 'sync_error'":                   "create <nil>, write 6000 <nil>, read <nil>, sync input/output error 1ms",
		"effect = 'full'":                         "create no space left on device, write 4095 <nil>, read <nil>, sync <nil> 1ms",
		"effect = 'short_write'":                  "create <nil>, write 3000 <nil>, read <nil>, sync <nil> 1ms",
		"effect = 'slow_sync', delay = '20ms'":    "create <nil>, write 6000 <nil>, read <nil>, sync <nil> 21ms",
		"effect = 'slow_sync', delay = '1h'":      "create <nil>, write 6000 <nil>, read <nil>, sync <nil> 1.001s",
		"effect = 'sync_error', one_in = 1000000": healthy,
	} {
		var got []string
		r := runPrivate(t, 1, fileFault("disk", "1s", "3s", keys), func(*host.Host) {
			fd := check(syscall.Open("log", syscall.O_RDWR|syscall.O_CREAT, 0o600))
			check(syscall.Write(fd, []byte("x")))
			for _, dir := range []string{"during", "after"} {
				time.Sleep(2 * time.Second)
				start, create := time.Now(), syscall.Mkdir(dir, 0o700)
				n, write := syscall.Write(fd, make([]byte, 6000))
				_, read := syscall.Pread(fd, make([]byte, 1), 0)
				sync := syscall.Fsync(fd)
				got = append(got, fmt.Sprintf("create %v, write %d %v, read %v, sync %v %v", create, n, write, read, sync, time.Since(start)))
			}
		})
		assert.Equal(t, []string{want, healthy}, got, keys)
		assert.Equal(t, want == healthy, r.Faults[0].Vacuous, keys)
	}
}

func TestFailedSyncLosesPagesUnlessTheyAreWrittenAgain(t *testing.T) {
	pages := func(s string) (data []byte) {
		for _, b := range []byte(s) {
			data = append(data, bytes.Repeat([]byte{b}, 4096)...)
		}
		return data
	}
	faults := fileFault("disk", "1s", "2s", "effect = 'sync_error'") + crash("power", "5s", "6s")
	for seed := range sim.Seed(5) {
		var seen []string
		runPrivate(t, seed, faults, func(h *host.Host) {
			if h.Incarnation == 1 {
				f, other := check(os.Create("log")), check(os.Open("log"))
				check(f.Write(pages("aaa")))
				check(0, f.Sync())
				time.Sleep(time.Second)
				check(f.WriteAt(pages("bbbb"), 4096))
				assert.ErrorIs(t, f.Sync(), syscall.EIO)
				time.Sleep(time.Second)
				check(f.WriteAt(pages("bb"), 2*4096))
				assert.NoError(t, f.Sync())
				assert.ErrorIs(t, other.Sync(), syscall.EIO, "each open file reports the error once")
				assert.NoError(t, other.Sync())
			}
			data := check(os.ReadFile("log"))
			seen = append(seen, string([]byte{data[0], data[4096], data[2*4096], data[3*4096], data[4*4096]}))
		})
		assert.Equal(t, []string{"abbbb", "aabb\x00"}, seen)
	}
}

// copier keeps a counter in two files, and syncs the first before it writes the second. After a restart it
// trusts what it reads, unless it is careful. That fails after a kill before a sync, and then a power failure.
func copier(careful bool) func(*host.Host) error {
	return func(*host.Host) error {
		var files [2]*os.File
		var counts [2]byte
		for i, name := range []string{"first", "second"} {
			files[i] = check(os.OpenFile(name, os.O_RDWR|os.O_CREATE, 0o600))
			files[i].Read(counts[i : i+1])
		}
		if counts[1] > counts[0] {
			return errors.New("the copy is ahead")
		}
		if careful {
			check(0, files[0].Sync())
		}
		for n := counts[0]; n < 255; n++ {
			check(files[1].WriteAt([]byte{n}, 0))
			check(0, files[1].Sync())
			check(files[0].WriteAt([]byte{n + 1}, 0))
			check(0, files[0].Sync())
			time.Sleep(200 * time.Millisecond)
		}
		return nil
	}
}

func TestSearchAimsAKillAndThenAPowerFailure(t *testing.T) {
	search := func(careful bool, runs int) (*campaign.Campaign, *campaign.Report) {
		s := lineOf(t, "20s", "disk = 'private'", copier(careful))
		c := &campaign.Campaign{Scenario: (*scenarios.Scenario)(s), Runs: runs, Faults: true, FaultKinds: []string{"crash"}, FailFast: true, Attempts: 100}
		return c, check(c.Run())
	}
	_, report := search(true, 2)
	assert.Empty(t, report.Signatures)

	c, report := search(false, 40)
	require.Len(t, report.Signatures, 1)
	dir := t.TempDir()
	require.NoError(t, c.Save(report, dir))
	text := check(os.ReadFile(check(filepath.Glob(dir + "/*.fail.toml"))[0]))
	shrunk := loadText(t, string(text), host.Programs{"p": copier(false)})
	assert.Len(t, shrunk.Faults, 2)
	assert.Contains(t, explanationOf(t, shrunk), `crashes just before it can sync "/data/first"`)
}
