//go:build meshsim_host

package host_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"net"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/host"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/testmem"
)

func lineOf(t *testing.T, duration, tables string, program func(*host.Host) error) *schema.Scenario {
	t.Helper()
	return loadText(t, lineText(duration, tables), host.Programs{"p": program})
}

func mustRun(t *testing.T, s *schema.Scenario) *scenarios.Result {
	t.Helper()
	r, err := run.Run(s, scenarios.Options{OnNote: func(_, _ string) {}})
	require.NoError(t, err)
	return r
}

// pingEcho makes n0 an echo server, and n2, which is two hops away, its client.
func pingEcho(h *host.Host) error {
	conn, err := net.ListenPacket("udp", ":7")
	if err != nil {
		return err
	}
	if h.Name == "n2" {
		go func() {
			for range time.Tick(time.Second) {
				conn.WriteTo(fmt.Append(nil, rand.N(10)), &net.UDPAddr{IP: h.Addr("n0").AsSlice(), Port: 7})
			}
		}()
	}
	buf := make([]byte, 100)
	for received := 1.0; ; received++ {
		n, from, err := conn.ReadFrom(buf)
		if err != nil {
			return err
		}
		if h.Report("received", received); h.Name == "n0" {
			conn.WriteTo(buf[:n], from)
		}
	}
}

func TestPacketsFollowRoutingAndFaults(t *testing.T) {
	const crash = "[[fault]]\nkind = 'crash'\nnodes = ['n1']\nat = '7.5s'\n"
	const shortcut = "[[links]]\nbetween = ['n0', 'n2']\n"
	static := func(rows string) string {
		path := filepath.Join(t.TempDir(), "routes.csv")
		require.NoError(t, os.WriteFile(path, []byte("node,destination,next\n"+rows), 0o666))
		return fmt.Sprintf("file = %q\n", path)
	}
	const there, back = "n2,n0,n1\nn1,n0,n0\n", "n0,n2,n1\nn1,n2,n2\n"
	var tested []string
	for _, c := range []struct {
		strategy, more string
		all, cut       float64 // responses to ten requests, without and with the crash of the relay
	}{
		{"direct", "", 0, 0},
		{"direct", shortcut, 10, 10},
		{"flood", "", 10, 7},
		{"gossip", "", 10, 7},
		{"shortest_path", "", 10, 7},
		{"shortest_path", shortcut, 10, 10},
		{"static", static(there + back), 10, 7},
		{"static", static(there+back) + shortcut, 10, 7},
		{"static", static(there), 0, 0},
		{"link_state", "hello_interval = '100ms'\n", 10, 7},
		{"distance_vector", "hello_interval = '100ms'\n", 10, 7},
		{"adaptive", "", 10, 7},
		{"managed_flood", "[radio]\npreset = 'ieee802154'\n", 10, 7},
		{"epidemic", "", 10, 7},
		{"spray_and_wait", "", 10, 7},
		{"prophet", "", 10, 7},
		{"contact_graph", "", 10, 7},
	} {
		tested = append(tested, c.strategy)
		t.Run(c.strategy, func(t *testing.T) {
			routing := fmt.Sprintf("[routing]\nstrategy = %q\n%s", c.strategy, c.more)
			require.Equal(t, c.all, mustRun(t, lineOf(t, "10.5s", routing, pingEcho)).Metrics.Programs["n2"]["received"])
			require.Equal(t, c.cut, mustRun(t, lineOf(t, "10.5s", routing+crash, pingEcho)).Metrics.Programs["n2"]["received"])
		})
	}
	key, _ := reflect.TypeFor[schema.Routing]().FieldByName("Strategy")
	require.ElementsMatch(t, strings.Fields(key.Tag.Get("enum")), slices.Compact(tested))
}

func TestPacketBytesEnterTheDigest(t *testing.T) {
	digest := func(payload string) string {
		return mustRun(t, lineOf(t, "1s", "", func(h *host.Host) error {
			conn, err := net.Dial("udp", "n0:7")
			if err == nil {
				_, err = conn.Write([]byte(payload))
			}
			return err
		})).Digest
	}
	require.Equal(t, digest("a"), digest("a"))
	require.NotEqual(t, digest("a"), digest("b"))
}

func TestEachIncarnationHasItsOwnRandomness(t *testing.T) {
	var drawn []uint64
	s := lineOf(t, "3s", "[[fault]]\nkind = 'crash'\nnodes = ['n1']\nat = '1s'\nuntil = '2s'", func(*host.Host) error {
		drawn = append(drawn, rand.Uint64())
		return nil
	})
	for _, seed := range []sim.Seed{1, 2, 1} {
		mustRun(t, s.WithSeed(seed))
	}
	require.Equal(t, drawn[:4], drawn[8:])
	distinct := map[uint64]bool{}
	for _, v := range drawn {
		distinct[v] = true
	}
	require.Len(t, distinct, 8)
}

func TestCrashKillsAndRestarts(t *testing.T) {
	for _, lose := range []string{"nothing", "state", "identity"} {
		t.Run(lose, func(t *testing.T) {
			ticks, deferred := map[int]int{}, false
			mustRun(t, lineOf(t, "10s", "[[fault]]\nkind = 'crash'\nnodes = ['n1']\nat = '2.5s'\nuntil = '6.5s'\nlose = '"+lose+"'", func(h *host.Host) error {
				if h.Name != "n1" {
					return nil
				}
				defer func() { deferred = true }()
				for range time.Tick(time.Second) {
					ticks[h.Incarnation]++
				}
				return nil
			}))
			require.Equal(t, map[int]int{1: 2, 2: 3}, ticks)
			require.False(t, deferred)
		})
	}
}

func TestClocks(t *testing.T) {
	const noSpread = "clock_spread = '0s'\n" // so that only the offset under test remains
	const n1 = "[[fault]]\nnodes = ['n1']\nat = '10.5s'\n"
	epoch := time.Date(2025, 1, 1, 0, 0, 0, 0, time.UTC)
	for _, c := range []struct {
		name, tables       string
		ticks, since, wall float64 // at the last tick; in seconds
	}{
		{"true time", "", 100, 100, 100},
		{"offset", "clock_offset = '1h'", 100, 100, 3700},
		{"drift", "clock_drift_ppm = 100000", 110, 110, 110},
		{"skew back", n1 + "kind = 'clock_skew'\noffset = '-60s'", 100, 100, 40},
		{"small skew", n1 + "kind = 'clock_skew'\noffset = '10ms'", 100, 100, 100.01},
		{"skew that ends", n1 + "kind = 'clock_skew'\noffset = '1h'\nuntil = '20s'", 100, 100, 100},
		{"pause", n1 + "kind = 'pause'\nuntil = '30.5s'", 81, 100, 100},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := mustRun(t, lineOf(t, "100.5s", noSpread+c.tables, func(h *host.Host) error {
				go time.Sleep(math.MaxInt64)
				start, ticks := time.Now(), 0.0
				for range time.Tick(time.Second) {
					ticks++
					h.Report("ticks", ticks)
					h.Report("since", time.Since(start).Seconds())
					h.Report("wall", time.Since(epoch).Seconds())
				}
				return nil
			}))
			require.InDeltaMapValues(t, map[string]float64{"ticks": c.ticks, "since": c.since, "wall": c.wall}, r.Metrics.Programs["n1"], 1e-6)
		})
	}
}

func TestLongSleep(t *testing.T) {
	r := mustRun(t, lineOf(t, "3000h", "", func(h *host.Host) error {
		start := time.Now()
		time.Sleep(2500 * time.Hour)
		h.Report("hours", time.Since(start).Hours())
		time.Sleep(250 * 365 * 24 * time.Hour)
		return nil
	}))
	require.Equal(t, 2500.0, r.Metrics.Programs["n0"]["hours"])
}

func TestSelectionAndParams(t *testing.T) {
	const tables = "params = {size = 1}\n[[node]]\nid = 'n1'\ngo = ''\n[[node]]\nid = 'n2'\ngo = 'q'\nparams = {size = 2}"
	late := func(h *host.Host) error {
		time.Sleep(time.Second)
		var p struct{ Size int }
		err := h.Params.Decode(&p)
		h.Report(strings.Join(h.Nodes, "_"), float64(p.Size))
		return err
	}
	r := mustRun(t, loadText(t, lineText("2s", tables), host.Programs{"p": late, "q": late, "unused": nil}))
	require.Equal(t, map[string]map[string]float64{"n0": {"n0_n1_n2": 1}, "n2": {"n0_n1_n2": 2}}, r.Metrics.Programs)
	require.Empty(t, r.Warnings)
	require.Contains(t, r.Code, "hosts p q ["+runtime.Version()+", overlay ")
	require.Regexp(t, `, overlay [0-9a-f]{12}\b`, r.Code)

	r = mustRun(t, loadText(t, lineText("2s", tables), host.Programs{"p": late, "q": idleProgram}))
	require.Contains(t, strings.Join(r.Warnings, "\n"), "nothing reads the params of n2")
}

func TestRefusesRunsWithoutTheProgram(t *testing.T) {
	overridden := "[[node]]\nid = 'n0'\ngo = ''\n[[node]]\nid = 'n1'\ngo = ''\n[[node]]\nid = 'n2'\ngo = ''"
	_, err := run.Run(lineOf(t, "1s", overridden, idleProgram), scenarios.Options{})
	require.ErrorContains(t, err, "no node runs a host program")

	replace := func(world.NodeEnv) (mesh.Node, error) { return struct{ mesh.Node }{}, nil }
	_, err = run.Run(lineOf(t, "1s", "", idleProgram), scenarios.Options{NewNode: replace})
	require.ErrorContains(t, err, "needs the built-in node")
}

func TestEveryEndOfARunFreesTheHosts(t *testing.T) {
	s := lineOf(t, "3s", "[[fault]]\nkind = 'crash'\nnodes = ['n1']\nat = '1s'\nuntil = '2s'", func(h *host.Host) error {
		for range 10 {
			go func() {
				ballast := make([]byte, 32<<10)
				<-make(chan int)
				runtime.KeepAlive(ballast)
			}()
		}
		return pingEcho(h)
	})
	failing := assemble.WithNodes(s, scenarios.Options{Hosts: host.Programs{"p": func(h *host.Host) error {
		go pingEcho(h)
		time.Sleep(time.Second)
		panic("stop")
	}}})
	for name, end := range map[string]func(){
		"complete":         func() { run.Run(s, scenarios.Options{}) },
		"interrupted":      func() { run.Run(s, scenarios.Options{Stop: func() bool { return true }}) },
		"panic in a host":  func() { run.Run(failing, scenarios.Options{}) },
		"panic in a check": func() { run.Run(s, scenarios.Options{AtEnd: func() error { panic("stop") }}) },
		"inspection":       func() { run.Inspect(s, s.Duration, nil, scenarios.Options{}) },
	} {
		end()
		goroutines, heap := runtime.NumGoroutine(), testmem.Live()
		for range 100 {
			end()
		}
		grown := testmem.Live() - heap
		t.Logf("%s: the heap grew by %d bytes in 100 runs", name, grown)
		require.Less(t, runtime.NumGoroutine()-goroutines, 10, name) // the last ones may still be exiting
		require.Less(t, grown, 1<<20, name)
	}
}
