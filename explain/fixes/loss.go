package fixes

import (
	"slices"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

const (
	defaultLossKey = "link.loss"
	noLoss         = `loss = "0%"`

	// AllLinks names the change that clears the loss of every link. It is no key, since the loss may come from a network file.
	AllLinks = "all links"
)

// lossless returns the repairs that end random loss. The last one covers all links.
func (c *Search) lossless() []Repair {
	all := unset(c.Scenario, defaultLossKey)
	if c.hasUnevenLoss() {
		all = append(all, noRandomLoss)
	}
	return all
}

var noRandomLoss = Repair{{Kind: Link, Name: AllLinks, Value: noLoss, Apply: clearAllLoss}}

// hasUnevenLoss reports whether links have a loss from [[links]] or from a network file.
func (c *Search) hasUnevenLoss() bool {
	return c.hasLink(func(l topology.MeshLink) bool { return l.Loss > 0 && l.Loss != c.Scenario.Link.Loss })
}

// allLoss tries to clear the loss of all links, if no single setting holds it.
func (c *Search) allLoss() []Trial {
	if !c.Original.Lossy || !c.hasUnevenLoss() {
		return nil
	}
	return c.Try(noRandomLoss)
}

func (c *Search) firstPassing(repairs []Repair) []Trial {
	for _, r := range repairs {
		if passed := c.Try(r); passed != nil {
			return passed
		}
	}
	return nil
}

// clearAllLoss clears the loss of every link. It overrides a network file with one link_set fault,
// because an entry for each link would not fit on a command line.
func clearAllLoss(s *schema.Scenario) {
	s.Link.Loss = 0
	if slices.ContainsFunc(s.Links, func(e schema.Links) bool { return e.Loss != nil }) {
		for i := range s.Links {
			s.Links[i].Loss = new(schema.Ratio)
		}
	}
	m, err := topology.New(s)
	if err != nil || !slices.ContainsFunc(m.Links, func(l topology.MeshLink) bool { return l.Loss > 0 }) {
		return
	}
	const all = `{ random = "100%" }`
	change := schema.LinkChange{Links: schema.LinkSet{all}, Set: schema.LinkValues{Loss: new(schema.Ratio)}}
	s.Faults = append(s.Faults, schema.Fault{Name: "no-random-loss", Kind: change})
}
