package oracle

import (
	"meshsim/scenarios/campaign/internal/oracle/linkmodel"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/trace"
)

// wires compares the run's links with an independent reference model.
func wires(c *Case) string {
	x := c.index()
	steps := func(yield func(linkmodel.Step) bool) {
		for i, b := range x.About(record.Kinds(trace.FaultBegin, trace.FaultEnd, trace.LinkDown, trace.NodeDown, trace.EnvelopeTransmitted, trace.EnvelopeDropped) | record.RoutingMessages) {
			if !yield(linkmodel.Step{Position: i, Envelope: b.Envelope, Link: b.Link}) {
				return
			}
		}
	}
	return linkmodel.Check(linkmodel.Run{
		Scenario: c.Scenario, Faults: c.resolved().Faults, Mesh: c.Mesh, Events: c.Events,
		Steps: steps, Envelopes: x.Envelopes(), Links: x.Links, Outcomes: c.copyOutcomes(x),
		Partitions: c.partitionedLinks(), Cite: c.cite,
	})
}

// copyOutcomes returns the outcomes indexed by the number of the transmission event, which later
// events give as their cause.
func (c *Case) copyOutcomes(x *record.Index) []linkmodel.Outcome {
	of := make([]linkmodel.Outcome, c.Result.Events+1)
	for i := range x.Briefs {
		b := &x.Briefs[i]
		if b.Kind == trace.EnvelopeTransmitted {
			of[b.Seq].Crossed, of[b.Seq].Due = true, b.Arrive
			continue
		}
		end := &of[b.Cause]
		if !end.Crossed {
			continue
		}
		if b.Kind == trace.TransmissionRescheduled {
			end.Due = c.Events[i].Arrive
		} else if end.Handled == 0 {
			end.Handled = b.T
		}
		switch {
		case b.Kind == trace.EnvelopeDelivered, b.Kind == trace.EnvelopeForwarded, b.Kind == trace.StorePut,
			b.Kind == trace.EnvelopeDropped && b.Layer == trace.Node && b.Reason != trace.NodeIsDown:
			end.Intact = true
		case b.Kind != trace.EnvelopeDropped:
		case b.Reason == trace.Loss, b.Reason == trace.BurstLoss:
			end.Lost = b.Reason
		case b.Reason == trace.Corrupt:
			end.Corrupt = true
		case b.Layer == trace.Wire && b.Reason != trace.QueueFull:
			end.Cut = true
		}
	}
	return of
}

// partitionedLinks lists, by fault name, the links that partitions cut, since no event names them.
func (c *Case) partitionedLinks() map[string][]topology.Ends {
	all := map[string][]topology.Ends{}
	for _, f := range c.resolved().Faults {
		switch f.Kind.(type) {
		case schema.Partition, schema.Isolate:
			cuts := outageTable{links: map[topology.Ends]spans{}, severed: map[topology.Ends]spans{}}
			cuts.addFault(c.Mesh, f.Kind, spans{{}})
			for _, l := range c.Mesh.Links {
				if ends := (topology.Ends{From: l.From, To: l.To}); cuts.links[ends] != nil {
					all[f.Name] = append(all[f.Name], ends)
				}
			}
		}
	}
	return all
}
