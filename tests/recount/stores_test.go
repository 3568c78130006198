//go:build full

package recount

// stores sets the store metrics. It follows the causes of events: a packet has arrived if a node
// reacts to its transmission, and a stored copy is known by its first store_put.
func (r *countedRun) stores(m metrics, envelopes map[string]*envelope) {
	if !r.Routing.Stores() {
		return
	}
	held, bytes, arrived := map[string]map[string]bool{}, map[string]int64{}, map[int64]bool{}
	for _, n := range r.nodes {
		held[n] = map[string]bool{}
	}
	var transfers, total int
	var peak, peakBytes int64
	measure := func() {
		for n := range held {
			peak, peakBytes = max(peak, int64(len(held[n]))), max(peakBytes, bytes[n])
		}
	}
	for _, e := range r.events {
		if e.T >= r.warmup {
			measure()
		}
		cause := r.bySeq[e.Cause]
		if cause.Kind == "envelope_forwarded" && cause.Copies == 0 { // an adversary altered or delayed it
			cause = r.bySeq[cause.Cause]
		}
		reacts := e.is("store_put", "envelope_delivered") || e.Layer == "node" && e.Reason != "node_down"
		if reacts && cause.Kind == "envelope_transmitted" && cause.ID == e.ID && cause.Flow != nil && !arrived[cause.Seq] {
			if arrived[cause.Seq] = true; r.inWindow(envelopes[e.ID].sent) {
				transfers++
			}
		}
		switch has := held[e.Node][e.ID]; {
		case e.Kind == "store_put" && !has:
			held[e.Node][e.ID] = true
			bytes[e.Node] += envelopes[e.ID].sent.Size
			total++
		case has && (e.Kind == "store_put" && e.Copies == 0 || e.Kind == "envelope_dropped" && cause.Kind == "store_put"):
			delete(held[e.Node], e.ID)
			bytes[e.Node] -= envelopes[e.ID].sent.Size
			total--
		}
	}
	measure()
	sent, delivered := m["traffic.sent"].(int), m["traffic.delivered"].(int)
	m["store.overhead_ratio"] = ratio(max(transfers-delivered, 0), delivered)
	m.set("store", metrics{"transfers": transfers, "transfers_per_message": ratio(transfers, sent), "held": total, "peak": peak, "peak_bytes": peakBytes})
	m["drops.buffer_full"] = r.countDrops(func(e *event) bool { return e.Reason == "buffer_full" })
}

// inWindow reports whether an event is between the warm-up and the drain.
func (r *countedRun) inWindow(e *event) bool {
	return e.T >= r.warmup && e.T <= r.end-int64(r.Measure.Drain)
}
