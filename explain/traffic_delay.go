package explain

import (
	"fmt"
	"slices"
	"time"

	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace"
)

// hop is one transmission of a message that was delivered.
type hop struct {
	from, to      sim.NodeID
	link          string
	queued, total time.Duration
}

// hopsTo returns the transmissions over links that led to an event.
func (w *eventRecorder) hopsTo(end *trace.Event) (hops []hop) {
	for _, e := range w.causeChain(end.Seq) {
		isOverLink := e.Kind == trace.EnvelopeTransmitted && !e.ByRadio()
		if isOverLink && e.Copy == 0 && e.Arrive <= end.T {
			hops = append(hops, hop{e.Node, e.Peer, w.name(e.Node) + " → " + w.name(e.Peer), e.Start.Sub(e.T), e.Arrive.Sub(e.T)})
		}
	}
	return hops
}

// followSlow adds a line that says how long something took, and calls follow for its messages. If queues or one link
// account for most of that time, the line says so.
func (q *failureExplainer) followSlow(line string, took time.Duration, follow func() error) error {
	at := len(q.Answer)
	q.addAnswer("%s", line)
	q.hops = nil
	if err := follow(); err != nil {
		return err
	}
	i := slices.IndexFunc(q.hops, func(h hop) bool { return took/2 < h.total && h.total <= took })
	var queued time.Duration
	for _, h := range q.hops {
		queued += h.queued
	}
	switch {
	case i < 0 && took/2 < queued && queued <= took:
		q.Answer[at] += fmt.Sprintf(", of which it waited %v in the queues of several links", queued)
	case i < 0:
	case q.hops[i].queued > took/2:
		q.Answer[at] += fmt.Sprintf(", of which it waited %v in the queue of %s", q.hops[i].queued, q.bottleneck(q.hops[i]))
	case q.hops[i].total < took: // otherwise there was only one hop
		q.Answer[at] += fmt.Sprintf(", of which it spent %v on the link %s", q.hops[i].total, q.hops[i].link)
	}
	return nil
}

// bottleneck names the slower of a hop's two transmitters, in whose queue its packets wait.
func (q *failureExplainer) bottleneck(h hop) string {
	link := "the link " + h.link
	if q.run.Scenario == nil {
		return link
	}
	m, err := topology.New(q.run.Scenario)
	if err != nil || m.Link(h.from, h.to) == nil {
		return link
	}
	ofUplink, ofLink := m.Nodes[h.from].Uplink.Bandwidth, m.Link(h.from, h.to).Bandwidth
	if ofUplink > 0 && (ofLink == 0 || ofUplink <= ofLink) {
		return "the uplink of " + q.run.Names[h.from]
	}
	return link
}

// lastDrop returns the last drop in some accounts of one message, and whether there is one.
func lastDrop(accounts []CausalChain) (drop Step, found bool) {
	for _, account := range accounts {
		for _, s := range account.Steps {
			if s.dropped != "" && s.Seq > drop.Seq {
				drop, found = s, true
			}
		}
	}
	return drop, found
}
