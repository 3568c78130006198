//go:build meshsim_host

package host_test

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/explain"
	"meshsim/host"
	"meshsim/scenarios"
)

// onFirstHost runs f on one host, and requires it to return nil.
func onFirstHost(t *testing.T, tables string, f func() error) *scenarios.Result {
	err := errors.New("the program hangs")
	r := mustRun(t, lineOf(t, "10s", tables, func(h *host.Host) error {
		if h.Name == "n0" {
			time.Sleep(time.Second)
			err = f()
		}
		return nil
	}))
	require.NoError(t, err)
	return r
}

func TestSpinsEnd(t *testing.T) {
	var mu sync.RWMutex
	var flag atomic.Bool
	var table sync.Map
	ctx := t.Context()
	for name, poll := range map[string]func(){
		"Gosched":  runtime.Gosched,
		"sleep":    func() { time.Sleep(0) },
		"clock":    func() { _ = time.Now() },
		"atomic":   func() { flag.CompareAndSwap(true, false) },
		"lock":     func() { mu.RLock(); defer mu.RUnlock() },
		"sync.Map": func() { table.Load(0) },
		"context":  func() { _ = context.Cause(ctx) },
		"select": func() {
			select {
			case <-ctx.Done():
			default:
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			onFirstHost(t, "", func() error {
				var held sync.Mutex
				held.Lock()
				defer held.Unlock()
				done := make(chan bool, 1)
				time.AfterFunc(100*time.Microsecond, func() { done <- true })
				for len(done) == 0 {
					poll()
				}
				return nil
			})
		})
	}
}

func TestLongComputationTakesLittleTime(t *testing.T) {
	var took time.Duration
	onFirstHost(t, "", func() error {
		var n atomic.Int64
		start := time.Now()
		for n.Load() < 1e6 {
			n.Add(1)
		}
		took = time.Since(start)
		return nil
	})
	require.Less(t, took, 5*time.Millisecond)
}

func TestHostsShareLocks(t *testing.T) {
	for _, fault := range []string{"kind = 'pause'", "kind = 'crash'", "kind = 'crash'\nhow = 'kill'"} {
		var mu sync.Mutex // each run ends with holders and waiters, which must not hinder the next
		var rw sync.RWMutex
		for _, locks := range [][]sync.Locker{{&mu, &mu}, {&rw, rw.RLocker()}} {
			for node := range 3 {
				tables := fmt.Sprintf("[[fault]]\n%s\nnodes = 'n%d'\nat = '1050ms'\nuntil = '2s'\n", fault, node) +
					"[[expect]]\nat_end = 'all(nodes, program(#).last0 >= 7 and program(#).last1 >= 7)'"
				s := lineOf(t, "10s", tables, func(h *host.Host) error {
					for i, lock := range locks {
						go func() {
							for {
								lock.Lock()
								time.Sleep(100 * time.Millisecond)
								h.Report(fmt.Sprint("last", i), float64(time.Now().Second()))
								lock.Unlock()
							}
						}()
					}
					return nil
				})
				r := mustRun(t, s)
				require.Empty(t, r.Failure(), tables)
				require.Contains(t, fmt.Sprint(r.Warnings), "waited for another host's mutex")
				require.Equal(t, r.Digest, mustRun(t, s).Digest)
			}
		}
	}
}

func TestOnceIsRepeatedIfItsHostCrashes(t *testing.T) {
	var once sync.Once
	var calls, returns atomic.Int32
	mustRun(t, lineOf(t, "10s", "[[fault]]\nkind = 'crash'\nnodes = 'n0'\nat = '1s'", func(*host.Host) error {
		once.Do(func() { calls.Add(1); time.Sleep(2 * time.Second) })
		returns.Add(1)
		return nil
	}))
	require.Equal(t, []int32{2, 2}, []int32{calls.Load(), returns.Load()})
}

func TestOverwrittenMutexIsUnlocked(t *testing.T) {
	onFirstHost(t, "", func() error {
		var mu sync.Mutex
		mu.Lock()
		mu = sync.Mutex{}
		mu.Lock()
		return nil
	})
}

func TestYieldsExposeLostUpdates(t *testing.T) {
	const stall = "[[fault]]\nkind = 'stall'\nnodes = '*'\nlongest = '1ns'\nat = '1ms'\nyield_one_in = "
	var mu sync.RWMutex
	var count int64
	var word atomic.Int64
	var table sync.Map
	get := func() int64 { mu.RLock(); defer mu.RUnlock(); return count }
	set := func(n int64) { mu.Lock(); defer mu.Unlock(); count = n }
	for _, c := range []struct {
		name, oneIn   string
		add           func()
		yields, loses bool
	}{
		{"locks", "2", func() { set(get() + 1) }, true, true},
		{"atomics", "2", func() { word.Store(word.Load() + 1) }, true, true},
		{"correct", "2", func() { word.Add(1) }, true, false},
		{"off", "0", func() { set(get() + 1) }, false, false},
		{"caches", "1", func() { table.Store(0, 0); new(sync.Once).Do(func() { word.Add(1) }) }, false, false},
	} {
		set(0)
		word.Store(0)
		r := onFirstHost(t, stall+c.oneIn, func() error {
			for range 50 {
				go c.add()
			}
			return nil
		})
		require.Equal(t, c.loses, get()+word.Load() < 50, c.name)
		require.Equal(t, c.yields, r.Faults[0].Effect.Inputs > 0, c.name)
	}
}

func TestDeadlockIsExplained(t *testing.T) {
	const tables = "[[expect]]\nat_end = 'all(nodes, program(#).done == 1)'\n" +
		"[[fault]]\nkind = 'stall'\nnodes = 'n1'\nlongest = '1ns'\nyield_one_in = 2\nat = '1ms'\n"
	for _, until := range []string{"", "until = '2s'"} {
		run, err := explain.OfScenario(lineOf(t, "10s", tables+until, func(h *host.Host) error {
			h.Report("done", 0)
			time.Sleep(time.Second)
			for range 100 {
				var a, b sync.Mutex
				var wg sync.WaitGroup
				wg.Go(func() { a.Lock(); defer a.Unlock(); b.Lock(); defer b.Unlock() })
				wg.Go(func() { b.Lock(); defer b.Unlock(); a.Lock(); defer a.Unlock() })
				wg.Wait()
			}
			h.Report("done", 1)
			return nil
		}), scenarios.Options{})
		require.NoError(t, err)
		x, err := explain.ExplainFailure(run)
		require.NoError(t, err)
		require.Regexp(t, `(n1: sync.Mutex.Lock in \S+ \(scheduling_test.go:\d+\), since 1s.*){2}`, fmt.Sprint(x.Accounts[0].Steps))
	}
}

func TestPoolsBelongToAnIncarnation(t *testing.T) {
	var pool sync.Pool
	r := mustRun(t, lineOf(t, "3s", "[[fault]]\nkind = 'crash'\nnodes = 'n0'\nat = '1s'\nuntil = '2s'", func(h *host.Host) error {
		if pool.Get() != nil {
			return errors.New("got another host's object")
		}
		for range 1000 { // more pools and objects than a host keeps
			pool.Put(h)
			new(sync.Pool).Put(new(int))
		}
		runtime.GC()
		runtime.GC()
		if pool.Get() != h {
			return errors.New("the object was not reused")
		}
		return nil
	}))
	require.Empty(t, r.Failure())
}

func TestEachLoopOverAMapHasItsOwnOrder(t *testing.T) {
	first := map[int]bool{}
	onFirstHost(t, "", func() error {
		m := map[int]bool{1: true, 2: true, 3: true, 4: true}
		for range 200 {
			for key := range m {
				first[key] = true
				break
			}
		}
		return nil
	})
	require.Len(t, first, 4)
}
