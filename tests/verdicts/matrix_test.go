package verdicts

import (
	"flag"
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/internal/protocol/strategy"
	"meshsim/scenarios"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

var (
	showRefusals = flag.Bool("refusals", false, "log why scenarios of the matrix are refused")
	everything   = flag.Bool("everything", false, "run every shape on every medium with every decoy, which takes minutes")
)

// tally accounts for every cell with a blocker, so that none is skipped unnoticed.
type tally struct {
	refused   int // the scenario is invalid, such as a hold on radios
	unhealthy int // not everything arrives even without the blocker
	harmless  int // everything arrives despite the blocker, which is checked too
	blocked   int

	idleDecoys int // runs whose decoy touched nothing
}

// tallies are those of the shapes. They change with the tables, and with what healthy runs deliver.
var tallies = map[string]tally{
	"line":     {refused: 496, unhealthy: 1568, harmless: 344, blocked: 6424, idleDecoys: 461},
	"sessions": {refused: 418, unhealthy: 64, harmless: 36, blocked: 954, idleDecoys: 45},
	"ring":     {refused: 108, unhealthy: 80, harmless: 58, blocked: 1226, idleDecoys: 78},
	"tree":     {refused: 105, unhealthy: 144, harmless: 60, blocked: 1163, idleDecoys: 78},
	"diamond":  {refused: 87, unhealthy: 400, harmless: 515, blocked: 470, idleDecoys: 82},
	"moving":   {refused: 108, unhealthy: 80, harmless: 58, blocked: 1226, idleDecoys: 68},
	"ferry":    {refused: 74, unhealthy: 1088, harmless: 4, blocked: 306, idleDecoys: 37},
}

func TestSampleOfMatrix(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	m, all := matrix{T: t}, media()
	wire, radio := all[0], all[2]
	m.checkNetwork(cell{shape: shapes[0], medium: wire, strategy: strategy.Of("contact_graph")}, "crash")
	m.checkNetwork(cell{shape: shapes[0], medium: radio, strategy: strategy.Of("managed_flood"), broadcast: true}, "crash")
	m.checkNetwork(cell{shape: shapes[0], medium: wire, strategy: strategy.Of("epidemic")})
	assert.Equal(t, tally{refused: 2, harmless: 4, blocked: 74, idleDecoys: 17}, m.tally)
}

func TestMatrix(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for i, s := range shapes {
		t.Run(s.name, func(t *testing.T) {
			t.Parallel()
			m := matrix{T: t}
			for n, c := range networks(s) {
				switch {
				case *everything:
					m.checkNetwork(c, "crash", "isolate")
				case !testsize.AllExamples && (n+i)%5 != 0: // each shape samples different strategies
				case c.broadcast || n%2 == 0: // an isolated spur would miss broadcasts
					m.checkNetwork(c, "crash")
				default:
					m.checkNetwork(c, "isolate")
				}
			}
			assert.Positive(t, m.blocked)
			if t.Logf("%+v", m.tally); testsize.AllExamples && !*everything {
				assert.Equal(t, tallies[s.name], m.tally)
			}
		})
	}
}

// networks returns the healthy cells of a shape, without decoys.
func networks(s shape) (all []cell) {
	for _, medium := range media() {
		if !*everything && s.preset != "" && medium.name != s.preset && medium.name != "wire" {
			continue
		}
		for _, routing := range strategy.All() {
			all = append(all, cell{shape: s, medium: medium, strategy: routing})
			if routing.Broadcasts {
				all = append(all, cell{shape: s, medium: medium, strategy: routing, broadcast: true})
			}
		}
	}
	return all
}

type matrix struct {
	*testing.T
	tally
}

func (m *matrix) wrong(c cell, format string, args ...any) {
	m.Helper()
	m.Errorf("%v: %s\n%s", c, fmt.Sprintf(format, args...), c.text())
}

// checkNetwork checks a network with each blocker, alone and with each decoy.
func (m *matrix) checkNetwork(c cell, decoys ...string) {
	blockers := slices.Concat(faultBlockers, adversaryBlockers)
	withoutDecoy := map[blocker]*outcome{}
	run := func(c cell) *outcome {
		o := c.run(m.T)
		if c.decoy == "" {
			withoutDecoy[c.blocker] = o
		} else if o != nil {
			m.checkDecoy(c, o, withoutDecoy[c.blocker])
		}
		return o
	}
	for _, c.decoy = range slices.Insert(decoys, 0, "") {
		c.blocker = blocker{}
		switch healthy := run(c); {
		case healthy == nil:
			m.refused += len(blockers)
		case !healthy.deliveredAll():
			m.unhealthy += len(blockers)
		default:
			if !c.broadcast && !c.shape.ferries && healthy.routeStaysUp() != scenarios.Passed {
				m.wrong(c, "healthy route: that it is up is %s", healthy.routeStaysUp())
			}
			for _, c.blocker = range blockers {
				m.checkBlocked(c, run(c))
			}
		}
	}
}

// checkDecoy checks that a decoy is vacuous if the spur has no part in the run, with or without it.
func (m *matrix) checkDecoy(c cell, with, without *outcome) {
	if without == nil || with.spurInvolved || without.spurInvolved {
		return
	}
	if m.idleDecoys++; !with.Faults[0].Vacuous {
		m.wrong(c, "decoy: it touched nothing, but has the effect %+v", with.Faults[0].Effect)
	}
}

// checkBlocked checks a cell whose network delivers everything without the blocker.
func (m *matrix) checkBlocked(c cell, o *outcome) {
	switch {
	case o == nil:
		m.refused++
		return
	case o.deliveredAll():
		if m.harmless++; !c.broadcast && o.routeStaysDown() == scenarios.Passed && !c.shape.ferries {
			m.wrong(c, "route: it is down, but everything arrives")
		}
		return
	}
	m.blocked++
	if c.blocker.isAdversary() {
		if o.Adversaries[0].Harm == (trace.AttackImpact{}) {
			m.wrong(c, "effect: the adversary did no harm")
		}
	} else if o.Faults[len(o.Faults)-1].Vacuous {
		m.wrong(c, "effect: the fault is vacuous")
	}
	if !c.broadcast && o.Metrics.Traffic.Delivered == 0 && o.routeStaysDown() == scenarios.Failed {
		m.wrong(c, "route: it is up, but nothing arrives")
	}
	m.checkCauses(c, o)
}

// checkCauses checks that each loss is blamed on the blocker, or on a route that routing withdrew.
func (m *matrix) checkCauses(c cell, o *outcome) {
	traffic, sum := &o.Metrics.Traffic, int64(0)
	mayLackRoute := o.withdrawn && !c.broadcast && !c.strategy.Floods
	for _, cause := range trace.LossCauses() {
		n := traffic.LostBy.Of(cause)
		sum += n
		if n != 0 && cause != c.blocker.reason.LossCause() && !(mayLackRoute && cause == trace.NoRoute.LossCause()) {
			m.wrong(c, "cause: %v for %d of %d losses", cause, n, traffic.Lost)
		}
	}
	if sum != traffic.Lost || traffic.Delivered+traffic.InFlight+traffic.Lost != traffic.Expected {
		m.wrong(c, "sum: %d causes for %d losses; %d delivered, %d in flight, %d expected", sum, traffic.Lost, traffic.Delivered, traffic.InFlight, traffic.Expected)
	}
}
