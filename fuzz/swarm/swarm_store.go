package swarm

import (
	"slices"
	"time"

	"meshsim/scenarios/schema"
)

// storeStrategies returns the routing strategies that store messages.
func storeStrategies() []string {
	return slices.DeleteFunc(slices.Clone(words("routing.strategy")), func(strategy string) bool {
		return !(&schema.Routing{Strategy: strategy}).Stores()
	})
}

// store generates stores that may fill up, with timers that fit into the run.
func (w *swarm) store() {
	if !w.s.Routing.Stores() {
		return
	}
	s := &schema.Store{}
	w.s.Store = s
	w.factor("store.size", func(d *draws) { s.Size, s.Drop = storeSize(d, w.wordOf("store.size")), w.wordOf("store.drop") })
	if w.has("store.lifetime") {
		s.Lifetime = w.drawsFor("store/lifetime").duration(w.s.Duration/50, w.s.Duration)
	}
	if w.s.Routing.Strategy != "contact_graph" && w.on("store/retry", 80) {
		s.Retry = w.drawsFor("store/retry").duration(w.s.Duration/50, w.s.Duration/4)
	}
	if w.s.Routing.Strategy == "spray_and_wait" && w.on("store/copies", 90) {
		s.Copies = int64(pick(w.drawsFor("store/copies"), 1, 2, 3, 5, 7, 16))
	}
	if d := w.drawsFor("store/prophet"); w.s.Routing.Strategy == "prophet" && w.on("store/prophet", 90) {
		probability := func(low, high int) schema.Probability { return schema.Probability(d.share(low, high)) }
		s.Prophet = schema.Prophet{
			First: probability(100, 900), Encounter: probability(100, 1000), Threshold: probability(1, 300), Delta: probability(1, 100),
			Beta: probability(100, 1000), Gamma: probability(500, 1000),
			Unit: d.duration(time.Millisecond, w.s.Duration/4), Typical: d.duration(time.Millisecond, w.s.Duration),
			Exchange: d.duration(w.s.Duration/20, w.s.Duration),
		}
	}
	if d := w.drawsFor("store/node"); w.on("store/node", 35) {
		for _, id := range w.someNodes(d, 4) {
			w.nodeEntry(id).Store = new(pick(d, schema.QueueSize{}, storeSize(d, "copies"), storeSize(d, "bytes")))
		}
	}
}

func storeSize(d *draws, unit string) schema.QueueSize {
	if unit == "bytes" {
		return schema.QueueSize{Unit: schema.QueueBytes, Max: int64(d.between(1, 5000))}
	}
	return schema.QueueSize{Unit: schema.QueueCopies, Max: int64(d.between(1, 8))}
}

// nodeEntry returns a node's entry in [[node]], which it adds if necessary.
func (w *swarm) nodeEntry(id string) *schema.Node {
	i := slices.IndexFunc(w.s.Nodes, func(n schema.Node) bool { return n.ID == id })
	if i < 0 {
		i, w.s.Nodes = len(w.s.Nodes), append(w.s.Nodes, schema.Node{ID: id})
	}
	return &w.s.Nodes[i]
}
