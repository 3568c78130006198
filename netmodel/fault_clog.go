package netmodel

import (
	"fmt"
	"time"

	"meshsim/clock"
)

// ClogFault adds a delay to copies handed to directed links. Delays of several clogs add
// up. Nodes and routing do not notice.
type ClogFault struct {
	Links []Ends
	Delay time.Duration // 0 or more
}

func (ClogFault) outcome() Outcome { return Arrives }

func (f ClogFault) affectedLinks(n *Network) ([]int32, error) {
	if f.Delay < 0 {
		return nil, fmt.Errorf("delay %v is negative", f.Delay)
	}
	return n.findAll(f.Links)
}

func (f ClogFault) apply(s *LinkSpec) {
	s.clog = time.Duration(clock.Time(s.clog).Add(f.Delay)) // saturates
}

func (f ClogFault) touches() aspects { return aspects{delay: f.Delay > 0} }

func (ClogFault) actsUnseen(*LinkSpec) bool { return false }
