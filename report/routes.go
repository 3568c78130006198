package report

import (
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/internal/results/routestate"
	"meshsim/internal/text/scale"
)

type routeListener = routestate.Listener

// routeLane follows the convergence of routes, as far as the run's expectations measured it.
type routeLane struct {
	axis          axis
	steps         []routestate.State // all the states that occurred in each step
	state         routestate.State
	since, latest clock.Time // the first and the latest sample of that state
}

func newRouteLane(a axis) *routeLane {
	return &routeLane{axis: a, steps: make([]routestate.State, a.n), state: routestate.Unknown}
}

func (l *routeLane) sample(t clock.Time, state routestate.State) {
	if t > l.latest {
		for i := l.axis.at(l.latest); i <= l.axis.at(t-1); i++ {
			l.steps[i] |= l.state
		}
	} else if state == routestate.Unknown {
		return // the end of the run repeats its last instant, without measuring again
	}
	l.steps[l.axis.at(t)] |= state
	if state != l.state {
		l.state, l.since = state, t
	}
	l.latest = t
}

// routeKey returns the colours of a lane, given the word for its good state.
func routeKey(good string) []swatch {
	return []swatch{
		{"good", good}, {"soft", good + " when measured"}, {"b2", good + " part of the time"}, {"bad", "not " + good},
		{"way", "not measured or undefined"},
	}
}

// routeClass returns the colour of a step. However brief a gap is, it shows.
func routeClass(seen routestate.State) string {
	switch known := seen &^ routestate.Unknown; {
	case known == 0:
		return "way"
	case seen == routestate.Converged:
		return "good"
	case known == routestate.Converged:
		return "soft"
	case known == routestate.Unconverged:
		return "bad"
	}
	return "b2"
}

// tracks returns the lane's track, or none if the run never measured it.
func (l *routeLane) tracks(name, good string) []track {
	const height = 14
	if time.Duration(l.latest) < l.axis.end { // the run ended within this step
		l.steps[l.axis.at(l.latest)] |= routestate.Unknown
	}
	t := track{Name: name, Plot: &plot{Columns: l.axis.n, Height: height}}
	for _, s := range routeKey(good) {
		filled := make(series, l.axis.n)
		for i, seen := range l.steps {
			if routeClass(seen) == s.Class {
				filled[i] = 1
			}
		}
		if slices.Contains(filled, 1) {
			t.Key = append(t.Key, s)
			t.Plot.Layers = append(t.Plot.Layers, layer{s.Class, filled.area(1, height)})
		}
	}
	if t.Key[0].Class == "way" {
		return nil
	}
	if l.state == routestate.Converged && l.since < l.latest {
		t.Note = good + " from " + scale.Moment(time.Duration(l.since)) + " to " + scale.Moment(time.Duration(l.latest))
	}
	return []track{t}
}
