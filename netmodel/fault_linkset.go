package netmodel

import (
	"fmt"

	"meshsim/sim"
)

// LinkSetFault changes properties of directed links for a time. If several faults set the
// same property, the one that began last wins. Routing sees the new mean latencies; nodes
// do not notice.
type LinkSetFault struct {
	Links []Ends
	Set   LinkValues
}

// LinkValues are the properties to set; nil leaves one unchanged.
type LinkValues struct {
	Latency   *Latency
	Loss      *sim.Ratio
	BurstLoss *GilbertElliott
	Corrupt   *sim.Ratio
	Duplicate *sim.Ratio
	Reorder   *sim.Ratio
	FIFO      *bool
	Bandwidth *int64
	Queue     *Queue
	MTU       *int64
	Header    *int64
}

func (LinkSetFault) outcome() Outcome { return Arrives }

func (f LinkSetFault) affectedLinks(n *Network) ([]int32, error) {
	held, err := n.findAll(f.Links)
	if err != nil {
		return nil, err
	}
	for _, i := range held {
		s := n.links[i].spec
		f.apply(&s)
		if err := s.check(len(n.keys)); err != nil {
			return nil, fmt.Errorf("link %s: %w", n.name(s.ends()), err)
		}
	}
	return held, nil
}

// apply also makes a loss or bandwidth override the profile of the link, unless a later
// fault sets the profile.
func (f LinkSetFault) apply(s *LinkSpec) {
	if setIfGiven(&s.Latency, f.Set.Latency); f.Set.Latency != nil {
		s.ownLoss, s.ownRate = false, false
	}
	if recorded := s.Latency.profile != nil; recorded {
		s.ownLoss, s.ownRate = s.ownLoss || f.Set.Loss != nil, s.ownRate || f.Set.Bandwidth != nil
	}
	setIfGiven(&s.Loss, f.Set.Loss)
	setIfGiven(&s.BurstLoss, f.Set.BurstLoss)
	setIfGiven(&s.Corrupt, f.Set.Corrupt)
	setIfGiven(&s.Duplicate, f.Set.Duplicate)
	setIfGiven(&s.Reorder, f.Set.Reorder)
	setIfGiven(&s.FIFO, f.Set.FIFO)
	setIfGiven(&s.Bandwidth, f.Set.Bandwidth)
	setIfGiven(&s.Queue, f.Set.Queue)
	setIfGiven(&s.MTU, f.Set.MTU)
	setIfGiven(&s.Header, f.Set.Header)
}

func setIfGiven[T any](to, from *T) {
	if from != nil {
		*to = *from
	}
}

func (f LinkSetFault) touches() aspects {
	v := &f.Set
	return aspects{
		delay:     v.Latency != nil || v.Reorder != nil || v.FIFO != nil || v.Bandwidth != nil || v.Header != nil,
		rate:      v.Bandwidth != nil || v.Latency != nil, // a latency may bring or replace a profile
		room:      v.Queue != nil,
		size:      v.MTU != nil,
		loss:      v.Loss != nil || v.BurstLoss != nil || v.Corrupt != nil,
		duplicate: v.Duplicate != nil,
	}
}

// actsUnseen is true if the fault replaces an impairment, or moves state that later copies meet: the
// chain of burst loss, or the backlog.
func (f LinkSetFault) actsUnseen(s *LinkSpec) bool {
	v := &f.Set
	return v.Loss != nil && (s.Loss != 0 || s.Latency.profile != nil) ||
		v.Corrupt != nil && s.Corrupt != 0 ||
		v.Duplicate != nil && s.Duplicate != 0 ||
		v.Queue != nil && s.Queue != Queue{} ||
		v.MTU != nil && s.MTU != 0 ||
		v.BurstLoss != nil || f.touches().delay
}
