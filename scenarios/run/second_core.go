package run

import (
	"fmt"
	"sync"

	"meshsim/trace/observe"
)

// usesSecondCore reports whether the run is recorded beside it. That needs a run in which nobody
// reads the record before the end, and in which no code of the user's gets or makes events.
func (r *execution) usesSecondCore() bool {
	o := &r.Options
	return o.SecondCore && !r.readsInstants() && len(o.Sinks) == 0 && !r.userCode.Any() && r.Programs == nil && r.commands == nil
}

// secondCore is a observe.Worker with a goroutine. Only empty batches come back, so the scheduler
// can't change the run.
type secondCore struct {
	full, empty chan *observe.Batch
	done        sync.WaitGroup
	crash       string // a panic while recording
}

// spareBatches is how far the run may get ahead of its record.
const spareBatches = 16

func newSecondCore() *secondCore {
	c := &secondCore{full: make(chan *observe.Batch, spareBatches), empty: make(chan *observe.Batch, spareBatches+2)}
	c.done.Go(func() {
		for b := range c.full {
			if c.crash == "" {
				c.record(b)
			}
		}
	})
	return c
}

func (c *secondCore) record(b *observe.Batch) {
	defer func() {
		if p := recover(); p != nil {
			c.crash = fmt.Sprintf("%v (on the second core; rerun with GOMAXPROCS=1 to see the event)", p)
		}
	}()
	b.Record()
	c.empty <- b
}

// Exchange implements observe.Worker.
func (c *secondCore) Exchange(b *observe.Batch) *observe.Batch {
	c.full <- b
	select {
	case b = <-c.empty:
		return b
	default:
		return new(observe.Batch)
	}
}

// Finish implements observe.Worker. It repeats a panic of the goroutine.
func (c *secondCore) Finish() {
	close(c.full)
	c.done.Wait()
	if c.crash != "" {
		panic(c.crash)
	}
}
