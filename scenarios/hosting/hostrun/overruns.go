package hostrun

import (
	"slices"
	"sync"
)

// Overruns has the call stacks at which the watchdog has stopped a host, in this process or in those of its runs.
var Overruns overruns

type overruns struct {
	mu    sync.Mutex
	sites []string
	count int
}

// Add records that the watchdog has stopped a host at a site.
func (o *overruns) Add(site string) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.count++
	if !slices.Contains(o.sites, site) {
		o.sites = append(o.sites, site)
	}
}

// Sites returns each site once.
func (o *overruns) Sites() []string {
	o.mu.Lock()
	defer o.mu.Unlock()
	return slices.Clone(o.sites)
}

// Count returns the number of calls of Add.
func (o *overruns) Count() int {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.count
}
