package nemesis

import (
	"cmp"
	"slices"
	"time"

	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/validate"
	"meshsim/sim"
)

// maxFurtherIDs bounds the ids that a Sybil or a whitewasher adds to its own.
const maxFurtherIDs = 4

// behaviour is something that generated adversaries can do.
type behaviour struct {
	name    string
	applies func(*schema.Scenario) bool // whether the scenario gives it something to act on

	// set gives the behaviour to an entry that has its nodes and times.
	set func(*Generator, *schema.Adversary)
}

var behaviours = []behaviour{
	{"blackhole", always, fixed(schema.Blackhole{})},
	{"grayhole", always, func(g *Generator, a *schema.Adversary) { a.Behaviour = schema.Grayhole{Share: pick(g, fractions)} }},
	{"sinkhole", always, fixed(schema.Sinkhole{})},
	{"tamper", always, func(g *Generator, a *schema.Adversary) { a.Behaviour = schema.Tamper{Share: pick(g, fractions)} }},
	{"delay", always, (*Generator).setDelay},
	{"flood", always, (*Generator).setFlood},
	{"replay", func(s *schema.Scenario) bool { return assemble.Handshaking(s) || s.Session.Enabled }, fixed(schema.Replay{})},
	{"lie", hasFacts, (*Generator).setLie},
	{"equivocate", hasFacts, fixed(schema.Equivocate{})},
	{"slander", assemble.Handshaking, (*Generator).setSlander},
	{"introduce_liars", assemble.Handshaking, fixed(schema.IntroduceLiars{})},
	{"sybil", hasFacts, (*Generator).setSybil},
}

var fractions = []schema.Ratio{sim.Percent(10), sim.Percent(50), sim.Percent(90)}

func always(*schema.Scenario) bool { return true }

func hasFacts(s *schema.Scenario) bool { return len(s.Knowledge.Facts) > 0 }

func fixed(kind schema.AdversaryKind) func(*Generator, *schema.Adversary) {
	return func(_ *Generator, a *schema.Adversary) { a.Behaviour = kind }
}

// Behaviours returns the names in fuzz.behaviours, or else those that have something to act on.
func Behaviours(s *schema.Scenario) (names []string) {
	if s.Fuzz != nil && len(s.Fuzz.Behaviours) > 0 {
		return s.Fuzz.Behaviours
	}
	complete := s.WithDefaults()
	for _, b := range behaviours {
		if b.applies(complete) {
			names = append(names, b.name)
		}
	}
	if assemble.Handshaking(complete) {
		names = append(names, validate.Rejoin)
	}
	return names
}

func (g *Generator) setDelay(a *schema.Adversary) {
	a.Behaviour = schema.Delay{By: rounded(g.logUniform(g.Until>>10, g.Until>>1))}
}

func (g *Generator) setSybil(a *schema.Adversary) {
	a.Behaviour = schema.SybilAttack{Count: 1 + g.Int64N(maxFurtherIDs)}
}

func (g *Generator) setLie(a *schema.Adversary) {
	domains := []string{""} // all of them
	for _, f := range g.base.Knowledge.Facts {
		domains = append(domains, cmp.Or(f.Domain, "general"))
	}
	slices.Sort(domains)
	a.Behaviour = schema.Lie{Domain: pick(g, slices.Compact(domains)), Collude: g.IntN(2) == 0}
	if a.Stop > 0 && g.IntN(2) == 0 {
		g.alternate(a)
	}
}

// alternate makes every other statement a lie. A liar escapes only if it switches about as often as it speaks,
// which random periods seldom do.
func (g *Generator) alternate(a *schema.Adversary) {
	var gaps []time.Duration
	for _, t := range g.base.Traffic {
		gap := t.Interval
		if num, den := t.Rate.Gap(); den > 0 {
			gap = time.Duration(num / den)
		}
		if _, states := t.Kind.(schema.Facts); states && gap > 0 && gap < g.base.Duration/2 {
			gaps = append(gaps, gap)
		}
	}
	if len(gaps) > 0 {
		gap := pick(g, gaps)
		a.Stop, a.Every = a.Start+gap, 2*gap
	}
}

func (g *Generator) setSlander(a *schema.Adversary) {
	honest := without(g.mesh.NamesOf(g.mesh.Primary()), func(id string) bool { return slices.Contains(a.Nodes.IDs, id) })
	target := pick(g, []string{schema.Honest, pick(g, honest)})
	a.Behaviour = schema.Slander{Targets: schema.NodeList{target}}
}
