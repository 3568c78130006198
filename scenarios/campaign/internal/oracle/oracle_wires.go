package oracle

import (
	"meshsim/scenarios/campaign/internal/oracle/linkmodel"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/trace"
)

// wires compares the run's links with an independent reference model.
func wires(c *Case) string {
	x := c.index()
	steps := func(yield func(linkmodel.Step) bool) {
		for i, b := range x.about(kinds(trace.FaultBegin, trace.FaultEnd, trace.LinkDown, trace.NodeDown, trace.EnvelopeTransmitted, trace.EnvelopeDropped) | routingMessages) {
			if !yield(linkmodel.Step{Position: i, Envelope: b.envelope, Link: b.link}) {
				return
			}
		}
	}
	return linkmodel.Check(linkmodel.Run{
		Scenario: c.Scenario, Faults: c.resolved().Faults, Mesh: c.Mesh, Events: c.Events,
		Steps: steps, Envelopes: x.envelopes(), Links: x.links, Outcomes: c.copyOutcomes(x),
		Partitions: c.partitionedLinks(), Cite: c.cite,
	})
}

// copyOutcomes returns the outcomes indexed by the number of the transmission event, which later
// events give as their cause.
func (c *Case) copyOutcomes(x *eventIndex) []linkmodel.Outcome {
	of := make([]linkmodel.Outcome, c.Result.Events+1)
	for i := range x.briefs {
		b := &x.briefs[i]
		if b.kind == trace.EnvelopeTransmitted {
			of[b.seq].Crossed, of[b.seq].Due = true, b.arrive
			continue
		}
		end := &of[b.cause]
		if !end.Crossed {
			continue
		}
		if b.kind == trace.TransmissionRescheduled {
			end.Due = c.Events[i].Arrive
		} else if end.Handled == 0 {
			end.Handled = b.t
		}
		switch {
		case b.kind == trace.EnvelopeDelivered, b.kind == trace.EnvelopeForwarded, b.kind == trace.StorePut,
			b.kind == trace.EnvelopeDropped && b.layer == trace.Node && b.reason != trace.NodeIsDown:
			end.Intact = true
		case b.kind != trace.EnvelopeDropped:
		case b.reason == trace.Loss, b.reason == trace.BurstLoss:
			end.Lost = b.reason
		case b.reason == trace.Corrupt:
			end.Corrupt = true
		case b.layer == trace.Wire && b.reason != trace.QueueFull:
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
