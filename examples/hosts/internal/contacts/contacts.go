// Package contacts gives the examples a common measure of health: how many other nodes a host has heard lately.
package contacts

import (
	"slices"
	"sync"
	"time"

	"meshsim/host"
)

// List remembers when a host last heard from each node.
type List struct {
	mu   sync.Mutex
	last map[string]time.Time
}

// Watch reports "heard" once a second: the number of other nodes heard in the last ten seconds.
func Watch(h *host.Host) *List {
	l := &List{last: map[string]time.Time{}}
	go func() {
		for ; ; time.Sleep(time.Second) {
			heard := 0
			l.mu.Lock()
			for name, at := range l.last {
				if name != h.Name && time.Since(at) < 10*time.Second {
					heard++
				}
			}
			l.mu.Unlock()
			h.Report("heard", float64(heard))
		}
	}()
	return l
}

// Heard records a sign of life.
func (l *List) Heard(name string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.last[name] = time.Now()
}

// Next returns the node that is some steps after a host in a ring.
func Next(h *host.Host, steps int) string {
	return h.Nodes[(slices.Index(h.Nodes, h.Name)+steps)%len(h.Nodes)]
}
