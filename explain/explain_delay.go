package explain

import (
	"fmt"
	"slices"
	"time"

	"meshsim/trace"
)

// hop is one transmission of a message that was delivered.
type hop struct {
	link          string
	queued, total time.Duration
}

// hopsTo returns the transmissions over links that led to an event.
func (w *eventRecorder) hopsTo(end *trace.Event) (hops []hop) {
	for _, e := range w.causeChain(end.Seq) {
		isOverLink := e.Kind == trace.EnvelopeTransmitted && !e.ByRadio()
		if isOverLink && e.Copy == 0 && e.Arrive <= end.T {
			hops = append(hops, hop{w.name(e.Node) + " → " + w.name(e.Peer), e.Start.Sub(e.T), e.Arrive.Sub(e.T)})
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
		q.Answer[at] += fmt.Sprintf(", of which it waited %v in the queue of the link %s", q.hops[i].queued, q.hops[i].link)
	case q.hops[i].total < took: // otherwise there was only one hop
		q.Answer[at] += fmt.Sprintf(", of which it spent %v on the link %s", q.hops[i].total, q.hops[i].link)
	}
	return nil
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
