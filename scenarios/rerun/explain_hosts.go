package rerun

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/internal/human"
	"meshsim/internal/logline"
	"meshsim/scenarios"
	"meshsim/scenarios/build"
	"meshsim/scenarios/run"
	"meshsim/sim"
	"meshsim/trace"
)

// The signs of a liveness failure are few by design, so that the one that matters isn't buried.
const (
	maxSigns     = 8  // of each kind
	oftenRepeats = 10 // in the quiet time, for a line that keeps repeating
	rareRepeats  = 3  // in the whole run, for a rare line
)

// hostSigns is what the hosts of a run did not do, or did too often, after the last fault.
type hostSigns struct {
	blocked   []build.BlockedGoroutine // at the end
	lines     []*trace.Event
	templates []string       // of the lines
	inQuiet   map[string]int // lines by template
	inRun     map[string]int
}

func (q *failureExplainer) signsOfHosts(withoutFaults bool, quiet time.Duration) (*hostSigns, error) {
	signs, o := &hostSigns{inQuiet: map[string]int{}, inRun: map[string]int{}}, q.run.options
	o.WithoutFaults = withoutFaults
	o.OnBlocked = func(g build.BlockedGoroutine) { signs.blocked = append(signs.blocked, g) }
	quietFrom := clock.Time(q.run.Scenario.Duration - quiet)
	o.Sinks = []trace.Sink{eventSink(func(e *trace.Event) {
		if !logline.Is(e) {
			return
		}
		template := run.MaskNumbers(logline.Of(e).Message)
		signs.lines, signs.templates = append(signs.lines, new(e.Clone())), append(signs.templates, template)
		if signs.inRun[template]++; e.T >= quietFrom {
			signs.inQuiet[template]++
		}
	})}
	_, err := runToEnd(q.run.Scenario, o)
	return signs, err
}

// hostLiveness compares the hosts with those of a run without faults, if an expectation fails after the faults
// have ended. Most goroutines are always blocked, so only the difference points at the bug.
func (q *failureExplainer) hostLiveness(failedAt clock.Time) error {
	s := q.scenario()
	quiet := s.QuietTime()
	if !build.HasHosts(s) || len(s.Faults) == 0 || quiet <= 0 || failedAt <= clock.Time(s.Duration-quiet) {
		return nil
	}
	signs, err := q.signsOfHosts(false, quiet)
	if err != nil {
		return err
	}
	healthy, err := q.signsOfHosts(true, quiet)
	if err != nil {
		return err
	}
	odd, format := oddNode(q.result, q.run.Names), q.run.formatter()
	isStall := func(i int) bool { return logline.Of(signs.lines[i]).Level == logline.StallLevel }
	chains := []CausalChain{
		signs.stuckGoroutines(healthy, clock.Time(q.result.SimNS), quiet),
		signs.repeatedLines(healthy, format),
		signs.lastLines("the last rare log lines of "+format.name(odd)+", whose reports differ from the others'", format, func(i int) bool {
			return signs.lines[i].Node == odd && signs.inRun[signs.templates[i]] <= rareRepeats && !isStall(i)
		}),
		signs.lastLines("the last stalls", format, isStall),
	}
	q.Accounts = append(slices.DeleteFunc(chains, func(c CausalChain) bool { return len(c.Steps) == 0 }), q.Accounts...)
	return nil
}

// stuckGoroutines leaves out the places at which a healthy goroutine happened to wait briefly too, unless nothing
// else remains.
func (s *hostSigns) stuckGoroutines(healthy *hostSigns, end clock.Time, quiet time.Duration) CausalChain {
	if chain := s.stuckElsewhere(healthy, 0, end, quiet); len(chain.Steps) > 0 {
		return chain
	}
	return s.stuckElsewhere(healthy, quiet/2, end, quiet)
}

func (s *hostSigns) stuckElsewhere(healthy *hostSigns, atLeast time.Duration, end clock.Time, quiet time.Duration) CausalChain {
	chain, usual := CausalChain{Title: "goroutines that stay blocked, but not in a run without faults"}, map[[2]string]bool{}
	for _, g := range healthy.blocked {
		if g.For >= atLeast {
			usual[[2]string{g.Reason, g.Where}] = true
		}
	}
	counts, first := map[[3]string]int{}, []build.BlockedGoroutine(nil)
	for _, g := range s.blocked {
		if key := [3]string{g.Node, g.Reason, g.Where}; g.For >= quiet/2 && !usual[[2]string{g.Reason, g.Where}] {
			if counts[key]++; counts[key] == 1 {
				first = append(first, g)
			}
		}
	}
	for _, g := range first[:min(len(first), 2*maxSigns)] {
		text := fmt.Sprintf("%s: %s in %s, since %v", g.Node, g.Reason, g.Where, end.Add(-g.For))
		if n := counts[[3]string{g.Node, g.Reason, g.Where}]; n > 1 {
			text += fmt.Sprintf(" (%s goroutines)", human.Count(int64(n)))
		}
		chain.Steps = append(chain.Steps, Step{Text: text})
	}
	return chain
}

// repeatedLines shows the last line of each template that is much more frequent than without faults.
func (s *hostSigns) repeatedLines(healthy *hostSigns, format *eventFormatter) CausalChain {
	chain, shown := CausalChain{Title: "log lines that keep repeating after the last fault"}, map[string]bool{}
	for i, template := range slices.Backward(s.templates) {
		if n := s.inQuiet[template]; !shown[template] && n >= max(oftenRepeats, 3*healthy.inQuiet[template]) && len(shown) < maxSigns {
			step := format.step(s.lines[i])
			step.Text = fmt.Sprintf("%s times: %s", human.Count(int64(n)), step.Text)
			chain.Steps, shown[template] = append(chain.Steps, step), true
		}
	}
	slices.Reverse(chain.Steps)
	return chain
}

func (s *hostSigns) lastLines(title string, format *eventFormatter, wanted func(i int) bool) CausalChain {
	chain := CausalChain{Title: title}
	for i, line := range slices.Backward(s.lines) {
		if len(chain.Steps) < maxSigns && wanted(i) {
			chain.Steps = append(chain.Steps, format.step(line))
		}
	}
	slices.Reverse(chain.Steps)
	return chain
}

// oddNode returns the node that has the most reports which differ from a majority's, or sim.NoNode.
func oddNode(r *scenarios.Result, names []string) sim.NodeID {
	type report struct {
		name  string
		value float64
	}
	nodes := map[report]int{}
	for _, reports := range r.Metrics.Programs {
		for name, value := range reports {
			nodes[report{name, value}]++
		}
	}
	maps.DeleteFunc(nodes, func(_ report, n int) bool { return 2*n <= len(r.Metrics.Programs) })
	odd, most := sim.NoNode, 0
	for id, name := range names {
		differences := 0
		for usual := range nodes {
			if value, reported := r.Metrics.Programs[name][usual.name]; reported && value != usual.value {
				differences++
			}
		}
		if differences > most {
			odd, most = sim.NodeID(id), differences
		}
	}
	return odd
}
