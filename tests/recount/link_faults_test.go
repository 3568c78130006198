//go:build full

package recount

import (
	"cmp"
	"slices"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// In heldAndCut, two holds in a row keep packets from a slow link, an outage drops the backlog that
// they leave, and a third hold outlasts the run.
const heldAndCut = `topology = { kind = "line", nodes = 3 }
link = { bandwidth = "40kbit/s", header = 20 }
routing = { strategy = "distance_vector", hello_interval = "500ms" }
traffic = [{ from = "n1", to = "each", arrivals = "periodic", interval = "300ms", size = 1000, start = "1s" }]
fault = [
  { kind = "hold", links = ["n1->n0", "n1->n2"], at = "2s", until = "2.6s" },
  { kind = "hold", links = ["n1->n0", "n1->n2"], at = "2.5s", until = "3s" },
  { kind = "link_down", links = ["n1->n2"], at = "3.1s", until = "4s" },
  { kind = "hold", links = ["n1->n0"], at = "9.2s" },
]`

// holdsAndWithdrawals adds the time in holds to the waits of links, and subtracts the packets that
// links dropped before their transmission began.
func (r *countedRun) holdsAndWithdrawals(m metrics, envelopes map[string]*envelope) {
	s, faultsAt := r.newState(), map[int64][]schema.Fault{}
	for _, e := range r.events {
		s.apply(e)
		faultsAt[e.Seq] = s.active
		switch cause := r.bySeq[e.Cause]; {
		case e.T < r.warmup || e.Copy != 0:
		case e.Kind == "envelope_transmitted" && e.RSSI == 0 && e.T > cause.T && r.linkSettings(e).QueuePolicy == "drop_tail":
			m.addWait(e.pair(), e.T-cause.T, e.Start-cause.T)
		case e.Layer == "wire" && slices.Contains([]string{"link_down", "partition", "node_down"}, e.Reason) &&
			cause.Kind == "envelope_transmitted" && cause.RSSI == 0 && cause.T >= r.warmup && cmp.Or(cause.rescheduled, cause).Start > e.T:
			m.withdraw(cause, cause.Size+r.changed(r.linkSettings(cause), cause.pair(), faultsAt[cause.Seq]).Header)
		}
	}
	for _, ends := range s.heldLinks() {
		r.addStillHeld(m, ends, s.heldLinks(), envelopes)
	}
}

// addStillHeld adds the ages of the packets in a hold. Events don't say which link a packet waits for,
// so that is known only if its sender has no other place for it.
func (r *countedRun) addStillHeld(m metrics, ends pair, held []pair, envelopes map[string]*envelope) {
	if r.node(ends[0]).Radio || countIf(held, func(l pair) bool { return l[0] == ends[0] }) > 1 ||
		slices.ContainsFunc(r.mesh.Links, func(l topology.MeshLink) bool { return r.nodes[l.From] == ends[0] && l.QueuePolicy != "drop_tail" }) {
		m.set(linkKey(ends), metrics{"wait_ns": unknown{}, "wait_max_ns": unknown{}})
	}
	for _, v := range envelopes {
		for _, last := range v.live {
			if last.is("envelope_sent", "envelope_forwarded") && last.Copies > 0 && last.Node == ends[0] {
				m.addWait(ends, r.end-last.T, r.end-last.T)
			}
		}
	}
}

// linkSettings returns the settings of the link from an event's node to its peer.
func (r *countedRun) linkSettings(e *event) schema.Link {
	for _, l := range r.mesh.Links {
		if (pair{r.nodes[l.From], r.nodes[l.To]}) == e.pair() {
			return l.Link
		}
	}
	panic("no link from " + e.Node + " to " + e.Peer)
}

func linkKey(ends pair) string { return "links.by." + ends[0] + "->" + ends[1] }

// add changes a count, unless it is unknown.
func (m metrics) add(key string, n int64) {
	switch v := m[key].(type) {
	case int:
		m[key] = int64(v) + n
	case int64:
		m[key] = v + n
	}
}

// addWait counts a packet's time in holds, and its whole wait.
func (m metrics) addWait(ends pair, held, whole int64) {
	m.add(linkKey(ends)+".wait_ns", held)
	if longest, known := m[linkKey(ends)+".wait_max_ns"].(int64); known {
		m[linkKey(ends)+".wait_max_ns"] = max(longest, whole)
	}
}

func (m metrics) withdraw(transmitted *event, bytes int64) {
	kind := "data"
	if transmitted.Control {
		kind = "control"
		m.add("control_bytes."+controlGroup(transmitted.Type), -bytes)
	}
	for _, group := range []string{"links", kind, linkKey(transmitted.pair())} {
		m.add(group+".transmissions", -1)
		m.add(group+".bytes", -bytes)
	}
}
