//go:build meshsim_host && linux && amd64

package probes

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"meshsim/host"
)

const period = 200 * time.Millisecond

// repeated returns a program that repeats a round. It reports the seconds since the last one ended, which
// reveals a deadlock.
func repeated(round func(fixed bool) error) program {
	return func(h *host.Host, fixed bool) error {
		var idle atomic.Int64
		go func() {
			for ; ; time.Sleep(time.Second) {
				h.Report("idle", float64(idle.Add(1)))
			}
		}()
		for ; ; time.Sleep(period) {
			if err := round(fixed); err != nil {
				return err
			}
			idle.Store(0)
		}
	}
}

// lostUpdate reads and writes a counter in separate critical sections. It has no data race.
func lostUpdate(fixed bool) error {
	var mu sync.Mutex
	var wg sync.WaitGroup
	count := 0
	for range 4 {
		wg.Go(func() {
			for range 20 {
				mu.Lock()
				n := count
				if !fixed {
					mu.Unlock()
					mu.Lock()
				}
				count = n + 1
				mu.Unlock()
			}
		})
	}
	wg.Wait()
	if count != 80 {
		return fmt.Errorf("counted %d of 80", count)
	}
	return nil
}

// lockOrder takes two locks in opposite orders.
func lockOrder(fixed bool) error {
	var locks [2]sync.Mutex
	var wg sync.WaitGroup
	for first := range 2 {
		if fixed {
			first = 0
		}
		wg.Go(func() {
			for range 20 {
				locks[first].Lock()
				locks[1-first].Lock()
				locks[first].Unlock()
				locks[1-first].Unlock()
			}
		})
	}
	wg.Wait()
	return nil
}

// dirtyBuffer forgets to reset a buffer from a pool.
func dirtyBuffer(fixed bool) error {
	buffers := sync.Pool{New: func() any { return new(bytes.Buffer) }}
	for _, user := range []string{"ann", "bob"} {
		b := buffers.Get().(*bytes.Buffer)
		if fixed {
			b.Reset()
		}
		b.WriteString(user)
		if b.String() != user {
			return fmt.Errorf("%s got %q", user, b)
		}
		buffers.Put(b)
	}
	return nil
}

// mapOrder expects two loops over one map to have the same order.
func mapOrder(fixed bool) error {
	m := map[int]int{}
	for i := range 50 {
		m[i] = i
	}
	collect := slices.Collect[int]
	if fixed {
		collect = slices.Sorted[int]
	}
	if !slices.Equal(collect(maps.Keys(m)), collect(maps.Values(m))) {
		return errors.New("keys and values don't line up")
	}
	return nil
}

// pickTwo takes the first key of a map until it has two different ones.
func pickTwo(bool) error {
	peers, picked := map[int]bool{1: true, 2: true, 3: true, 4: true}, map[int]bool{}
	for range 1000 {
		for peer := range peers {
			picked[peer] = true
			break
		}
		if len(picked) == 2 {
			return nil
		}
	}
	return errors.New("1,000 loops began at the same key")
}

var saving sync.Mutex

// globalLock syncs while it holds a package-level mutex.
func globalLock(bool) error {
	saving.Lock()
	defer saving.Unlock()
	return writeSynced("state", valid)
}
