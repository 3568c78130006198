package explain

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"meshsim/clock"
	"meshsim/explain/liveness"
	"meshsim/internal/text/human"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/rerun"
	"meshsim/sim"
	"meshsim/trace"
)

// The signs of a liveness failure are few by design, so that the one that matters isn't buried.
const (
	maxSigns    = 8 // of each kind
	rareRepeats = 3 // in the whole run, for a rare line
)

func (q *failureExplainer) hasHosts() bool {
	return assemble.HasHosts(q.run.Scenario)
}

// hostLiveness compares the hosts with those of a run without faults, if an expectation fails after the faults
// have ended.
func (q *failureExplainer) hostLiveness(failedAt clock.Time) error {
	if !liveness.Applies(q.run.Scenario, failedAt) {
		return q.lockWaiters(failedAt)
	}
	signs, err := liveness.Find(q.run.Scenario, q.run.options)
	if errors.Is(err, liveness.ErrInterrupted) {
		return rerun.ErrInterrupted
	} else if err != nil {
		return err
	}
	odd, format := oddNode(q.result, q.run.Names), q.run.formatter()
	isStall := func(line liveness.Line) bool { return trace.LogLineOf(line.Event).Level == trace.StallLevel }
	isRare := func(line liveness.Line) bool {
		return line.Event.Node == odd && line.InRun <= rareRepeats && !isStall(line)
	}
	end := clock.Time(q.result.SimNS)
	chains := []CausalChain{
		goroutines("goroutines that still wait for a mutex at the end, even without faults", signs.Locked, end),
		stuckGoroutines(signs, end),
		repeatedLines(signs, format),
		lastLines("the last rare log lines of "+format.name(odd)+", whose reports differ from the others'", signs, format, isRare),
		lastLines("the last stalls", signs, format, isStall),
	}
	q.Accounts = append(where(chains, hasSteps), q.Accounts...)
	return nil
}

// lockWaiters shows the goroutines that may be in a deadlock: they wait for a mutex from before the failure until the end.
func (q *failureExplainer) lockWaiters(failedAt clock.Time) error {
	if !q.hasHosts() {
		return nil
	}
	end := clock.Time(q.result.SimNS)
	waiters, err := liveness.LockWaiters(q.run.Scenario, q.run.options, end.Sub(failedAt))
	if errors.Is(err, liveness.ErrInterrupted) {
		return rerun.ErrInterrupted
	}
	if len(waiters) > 0 {
		q.Accounts = slices.Insert(q.Accounts, 0, goroutines("goroutines that still wait for a mutex at the end", waiters, end))
	}
	return err
}

func stuckGoroutines(signs *liveness.Signs, end clock.Time) CausalChain {
	stuck := signs.Stuck
	if len(stuck) == 0 {
		stuck = signs.Idle
	}
	return goroutines("goroutines that stay blocked, but not in a run without faults", stuck, end)
}

func goroutines(title string, stuck []liveness.Stuck, end clock.Time) CausalChain {
	chain := CausalChain{Title: title}
	for _, g := range stuck[:min(len(stuck), 2*maxSigns)] {
		text := fmt.Sprintf("%s: %s in %s, since %v", g.Node, g.Reason, g.Where, end.Add(-g.For))
		if g.Count > 1 {
			text += fmt.Sprintf(" (%s goroutines)", human.Count(int64(g.Count)))
		}
		if g.Callers != "" {
			text += "; called from " + g.Callers
		}
		chain.Steps = append(chain.Steps, Step{Text: text})
	}
	return chain
}

func repeatedLines(signs *liveness.Signs, format *eventFormatter) CausalChain {
	chain := CausalChain{Title: "log lines that keep repeating after the last fault"}
	for _, line := range lastOf(signs.Repeated, maxSigns) {
		chain.Steps = append(chain.Steps, format.repeatedStep(line.Event, int64(line.InQuiet)))
	}
	return chain
}

func lastLines(title string, signs *liveness.Signs, format *eventFormatter, wanted func(liveness.Line) bool) CausalChain {
	chain := CausalChain{Title: title}
	for _, line := range lastOf(where(signs.Log, wanted), maxSigns) {
		chain.Steps = append(chain.Steps, format.step(line.Event))
	}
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
