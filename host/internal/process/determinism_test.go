package process

import (
	"context"
	cryptorand "crypto/rand"
	"crypto/sha256"
	"fmt"
	"iter"
	"maps"
	oldrand "math/rand"
	"math/rand/v2"
	"os"
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
	"weak"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A probe logs values whose order or content differs between runs on an unpatched Go.
type probe func(log func(any))

// otherMemory makes some child programs use memory differently.
var otherMemory = os.Getenv("GOMAXPROCS") == "1"

var probes = map[string]probe{
	"goroutines": func(log func(any)) {
		for i := range 50 {
			go log(i)
		}
	},
	"preemption": func(log func(any)) {
		for i := range 4 {
			go func() {
				var garbage [][]byte
				for j := range 400 {
					garbage = append(garbage[:0], make([]byte, 4000))
					if log(i); j%50 == 0 {
						runtime.Gosched()
					}
				}
			}()
		}
	},
	"forced collections": func(log func(any)) {
		for i := range 3 {
			go func() {
				runtime.GC()
				log(i)
			}()
		}
		for range 20 {
			runtime.Gosched()
			log("main")
		}
	},
	"select": func(log func(any)) {
		c := make(chan int)
		close(c)
		for range 100 {
			select {
			case <-c:
				log(0)
			case <-c:
				log(1)
			}
		}
	},
	"timers in one select": func(log func(any)) {
		for i := range 30 {
			timers := []*time.Timer{time.NewTimer(time.Second), time.NewTimer(time.Second)}
			if otherMemory { // as they may after a collection
				slices.Reverse(timers)
			}
			go func() {
				select {
				case <-timers[0].C:
					log(i)
				case <-timers[1].C:
					log(-i)
				}
			}()
		}
	},
	"weak pointers and cleanups": func(log func(any)) {
		object, cleaned := new([100]byte), new(atomic.Bool)
		pointer := weak.Make(object)
		runtime.AddCleanup(object, cleaned.Store, true)
		if otherMemory {
			runtime.GC()
		}
		log(rand.Int()) // every probe must depend on the seed
		log(fmt.Sprint(pointer.Value() == nil, cleaned.Load()))
	},
	"timers": func(log func(any)) {
		for i := range 50 {
			time.AfterFunc(time.Second, func() { log(i) })
		}
	},
	"mutex": func(log func(any)) {
		var mu sync.RWMutex
		for i := range 20 {
			l := []sync.Locker{&mu, mu.RLocker()}[i%2]
			go func() { l.Lock(); time.Sleep(time.Second); log(i); l.Unlock() }()
		}
	},
	"coroutines": func(log func(any)) {
		for i := range 10 {
			go func() {
				next, stop := iter.Pull(func(yield func(int) bool) {
					time.Sleep(time.Second)
					yield(i)
				})
				defer stop()
				v, _ := next()
				log(v)
			}()
		}
	},
	"string keys":    mapOrder(100, func(i int) string { return fmt.Sprint(i) }),
	"integer keys":   mapOrder(100, func(i int) int { return i }),
	"pointer keys":   mapOrder(100, func(i int) *int { return &i }),
	"interface keys": mapOrder(100, func(i int) any { return [2]*int{&i} }),
	"small map":      mapOrder(8, func(i int) *int { return &i }),
	"sync.Map": func(log func(any)) {
		var m sync.Map
		for range 100 {
			m.Store(rand.Int(), nil)
		}
		for k := range m.Range {
			log(k)
		}
	},
	"context": func(log func(any)) { // a context keeps its children in a map with pointer keys
		parent, cancel := context.WithCancel(context.Background())
		for i := range 100 {
			context.AfterFunc(parent, func() { log(i) })
		}
		cancel()
	},
	"math/rand":    func(log func(any)) { log(oldrand.Int()) },
	"math/rand/v2": func(log func(any)) { log(rand.Int()) },
	"crypto/rand":  func(log func(any)) { log(cryptorand.Text()) },
}

func mapOrder[K comparable](size int, key func(int) K) probe {
	return func(log func(any)) {
		m := map[K]int{}
		for i := range size {
			m[key(i)] = i
		}
		for range 10 { // a small map has few orders, which two seeds could share
			for _, i := range m {
				log(i)
			}
			time.Sleep(time.Second)
		}
	}
}

// digests runs all probes concurrently, and returns a line with a hash of each one's log.
func digests(t *testing.T, seed uint64) []string {
	names := slices.Sorted(maps.Keys(probes))
	lines := make([]string, len(names))
	var wg sync.WaitGroup
	for i, name := range names {
		p := start(t, seed)
		wg.Go(func() {
			var mu sync.Mutex
			hash := sha256.New()
			finish(p, func() {
				probes[name](func(v any) {
					mu.Lock()
					defer mu.Unlock()
					fmt.Fprintln(hash, time.Now().UnixNano(), v)
				})
			})
			lines[i] = fmt.Sprintf("%s %.8x", name, hash.Sum(nil))
		})
	}
	wg.Wait()
	return lines
}

func TestSeedsDiffer(t *testing.T) {
	first := digests(t, 1)
	for _, line := range digests(t, 2) {
		assert.NotContains(t, first, line)
	}
}

func TestSameSeedRepeats(t *testing.T) {
	want := digests(t, 1)
	if os.Getenv(childVariable) != "" {
		assert.Equal(t, want, digests(t, 1), "second run in the same program")
		fmt.Println(strings.Join(want, "\n"))
		return
	}
	for _, procs := range []string{"1", "2", "8"} {
		for _, gc := range []string{"10", "100", "off"} {
			out, err := child(t, "print", "GOMAXPROCS="+procs, "GOGC="+gc).CombinedOutput()
			require.NoError(t, err, "GOMAXPROCS=%s GOGC=%s\n%s", procs, gc, out)
			assert.Subset(t, strings.Split(string(out), "\n"), want, "GOMAXPROCS=%s GOGC=%s", procs, gc)
		}
	}
}
