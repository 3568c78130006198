package history

// pollInterval is the number of steps between checks for an interrupt. It is small because
// the steps of a custom model may be slow.
const pollInterval = 256

// interrupt lets the caller end all searches of a check. The zero value never does.
type interrupt struct {
	stop     func() bool // may be nil
	steps    int
	happened bool
}

// step counts a step of a search, and polls stop regularly.
func (i *interrupt) step() {
	if i.steps++; i.steps%pollInterval == 0 && i.stop != nil && i.stop() {
		i.happened = true
	}
}

// StopWhen makes Result give up once stop returns true. stop is called on another goroutine,
// but only while Result waits for that.
func (c *check) StopWhen(stop func() bool) { c.interrupt.stop = stop }

// newSearcher returns a searcher that the check's interrupt ends.
func (c *check) newSearcher(operations int) *searcher {
	s := newSearcher(c.model, operations)
	s.interrupt = &c.interrupt
	return s
}
