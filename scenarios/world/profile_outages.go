package world

import (
	"meshsim/netmodel"
	"meshsim/trace/observe"
)

// profileOutages returns the outages of the links' own profiles and of those that faults set, or nil if there are none.
func (c *Config) profileOutages() observe.LinkOutages {
	outages := new(netmodel.ProfileOutages)
	for i := range c.Links {
		l := &c.Links[i]
		outages.Add(netmodel.Ends{From: l.From, To: l.To}, l.Latency, 0)
	}
	for _, source := range c.Sources {
		if faults, ok := source.(Faults); ok {
			faults.addProfiles(outages)
		}
	}
	if outages.IsEmpty() {
		return nil
	}
	return outages
}

func (f Faults) addProfiles(outages *netmodel.ProfileOutages) {
	for _, fault := range f {
		for _, span := range fault.Outages {
			effect, _ := span.Effect.(LinkEffect)
			change, _ := effect.Fault.(netmodel.LinkSetFault)
			if change.Set.Latency == nil {
				continue
			}
			for _, link := range change.Links {
				outages.Add(link, *change.Set.Latency, span.At)
			}
		}
	}
}
