package linkmodel

import (
	"meshsim/scenarios/build"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/trace"
)

type sinkFunc func(*trace.Event)

func (f sinkFunc) Emit(e *trace.Event) { f(e) }

// retrace repeats the run, and returns the real state for each sample that it reaches. Unlike
// record.Probe, it also stops between events, since a change of a link is complete only after its last
// event. It returns nil if the run departs from the record, even after the last sample, because the
// model looks ahead.
func (r Run) retrace(samples []sample) (states []map[string]any) {
	var w *world.World
	same := true
	inspect := func(s sample) { states = append(states, w.InspectLink(s.link.From, s.link.To)) }
	sink := sinkFunc(func(e *trace.Event) {
		if int(e.Seq) > len(r.Events) {
			w.Halt()
		} else if was := &r.Events[e.Seq-1]; e.Kind != was.Kind || e.T != was.T || e.Node != was.Node || e.Peer != was.Peer ||
			e.ID != was.ID || e.Size != was.Size || e.Start != was.Start || e.Arrive != was.Arrive || e.Reason != was.Reason {
			same = false
		}
		if next := len(states); next < len(samples) && samples[next].seq == e.Seq {
			inspect(samples[next])
		}
	})
	w, err := run.World((*schema.Scenario)(r.Original), build.Options{Sinks: []trace.Sink{sink}, NoDigest: true})
	if err != nil {
		return nil
	}
	for i, s := range samples {
		if s.seq == 0 && (s.at < 0 || w.Run(s.at) == world.Reached) && len(states) == i {
			inspect(s)
		}
	}
	if w.Run(r.Events[len(r.Events)-1].T); !same {
		return nil
	}
	return states
}
