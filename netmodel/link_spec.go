package netmodel

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"meshsim/sim"
)

// LinkSpec describes a link in one direction. Ratios are from 0 to sim.One.
type LinkSpec struct {
	From, To  sim.NodeID
	Latency   Latency
	clog      time.Duration // delay that faults add to the latency of each copy
	ownLoss   bool          // a fault has set Loss, which overrides the profile of Latency
	ownRate   bool          // likewise for Bandwidth
	Loss      sim.Ratio     // share of copies lost
	Duplicate sim.Ratio     // share of copies that are duplicated on the link
	MTU       int64         // bytes, header excluded, of the largest copy; 0: any
	Header    int64         // bytes added to each copy, 0 or more
	BurstLoss GilbertElliott
	Corrupt   sim.Ratio   // share of copies that arrive damaged
	Reorder   sim.Ratio   // share of copies that skip their latency, as in netem
	FIFO      bool        // copies arrive in the order of hand-over
	TwoWay    bool        // routing uses the link only while the reverse link is up, as for a radio
	Bandwidth int64       // bit/s; 0: unlimited, so no copy waits; or Stalled
	Queue     Queue       // what may wait for the transmitter
	Policy    QueuePolicy // which copies are dropped when the queue is full or slow
}

// Ends identifies a link by its sending and receiving nodes.
type Ends struct{ From, To sim.NodeID }

// sortLinks returns the links ordered by (from, to), or an error if any is invalid. It does not
// change its argument.
func sortLinks(keys []string, links []LinkSpec) ([]LinkSpec, error) {
	if len(links) > math.MaxInt32 {
		return nil, fmt.Errorf("%d links; at most %d", len(links), math.MaxInt32)
	}
	for i := range links {
		if err := links[i].checkEnds(len(keys)); err != nil {
			return nil, fmt.Errorf("link %d: %w", i, err)
		}
	}
	if byEnds := func(a, b LinkSpec) int { return compareEnds(a.ends(), b.ends()) }; !slices.IsSortedFunc(links, byEnds) {
		links = slices.SortedFunc(slices.Values(links), byEnds)
	}
	var errs []error
	for i := range links {
		from, to := keys[links[i].From], keys[links[i].To]
		if i > 0 && links[i].ends() == links[i-1].ends() {
			errs = append(errs, fmt.Errorf("link %s->%s: given twice", from, to))
		}
		if err := links[i].check(len(keys)); err != nil {
			errs = append(errs, fmt.Errorf("link %s->%s: %w", from, to, err))
		}
	}
	return links, errors.Join(errs...)
}

// limited reports whether copies wait for a transmitter.
func (s *LinkSpec) limited() bool {
	return s.rate() != rate{}
}

func (s *LinkSpec) ends() Ends { return Ends{s.From, s.To} }

func (s *LinkSpec) checkEnds(nodes int) error {
	for _, end := range [...]sim.NodeID{s.From, s.To} {
		if end < 0 || int(end) >= nodes {
			return fmt.Errorf("no node %d; nodes are 0 to %d", end, nodes-1)
		}
	}
	if s.From == s.To {
		return fmt.Errorf("node %d is linked to itself", s.From)
	}
	return nil
}

func (s *LinkSpec) check(nodes int) error {
	// The longest path has fewer links than there are nodes, so sums of means cannot
	// overflow.
	if most := time.Duration(math.MaxInt64 / int64(nodes)); s.Latency.Mean() > most {
		return fmt.Errorf("mean latency %v is too long; at most %v with %d nodes", s.Latency.Mean(), most, nodes)
	}
	switch {
	case s.Latency.Mean() < 0:
		return fmt.Errorf("latency %v is negative", s.Latency.Mean())
	case s.Loss > sim.One:
		return fmt.Errorf("loss %d is above %d billionths", s.Loss, sim.One)
	case s.Corrupt > sim.One:
		return fmt.Errorf("corrupt %d is above %d billionths", s.Corrupt, sim.One)
	case s.Duplicate > sim.One:
		return fmt.Errorf("duplicate %d is above %d billionths", s.Duplicate, sim.One)
	case s.Reorder > sim.One:
		return fmt.Errorf("reorder %d is above %d billionths", s.Reorder, sim.One)
	case s.Bandwidth < 0 && s.Bandwidth != Stalled:
		return fmt.Errorf("bandwidth %d bit/s is negative", s.Bandwidth)
	case s.MTU < 0:
		return fmt.Errorf("MTU of %d bytes is negative", s.MTU)
	case s.Header < 0:
		return fmt.Errorf("header of %d bytes is negative", s.Header)
	case s.Policy >= policyCount:
		return fmt.Errorf("no queue policy %d", s.Policy)
	}
	if err := s.BurstLoss.check(); err != nil {
		return err
	}
	return s.Queue.check()
}

func compareEnds(a, b Ends) int {
	return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.To, b.To))
}
