package run

import (
	"slices"

	"meshsim/clock"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/trace"
)

// repairWatch summarizes the routes just before a failure is repaired. Those at the end would describe the intact mesh.
type repairWatch struct {
	run     *execution
	at      clock.Time
	summary *world.RouteSummary // nil until then
}

func (r *execution) watchRepair(config *world.Config) {
	i := slices.IndexFunc(r.Scenario.Faults, func(f schema.Fault) bool { return f.Repaired && f.Until != 0 })
	if i >= 0 && r.Options.SummarizesRoutes {
		r.repair = &repairWatch{run: r, at: clock.Time(r.Scenario.Faults[i].Until)}
		config.Sinks = append(config.Sinks, r.repair)
	}
}

func (w *repairWatch) Reads(k trace.Kind) bool { return k == trace.FaultEnd }

// Emit relies on a fault's end being recorded before its effect is undone.
func (w *repairWatch) Emit(e *trace.Event) {
	if e.Kind == trace.FaultEnd && e.T == w.at && w.summary == nil {
		w.summary = new(w.run.summarizeRoutes())
	}
}
