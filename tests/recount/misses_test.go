//go:build full

package recount

import (
	"fmt"
	"math"
	"slices"

	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// lossCause returns the cause in traffic.lost_by for a receiver of an envelope whose copies have
// all ended. It follows the trace's delivery_missed events, after checking them.
func (r *countedRun) lossCause(v *envelope, receiver string) string {
	var miss *event
	for _, e := range r.misses[v.sent.ID] {
		if slices.Contains(e.Receivers, receiver) {
			miss = e
		}
	}
	drops := slices.DeleteFunc(slices.Clone(v.drops), func(e *event) bool { return e.Reason == "duplicate" })
	cause := "duplicate"
	switch {
	case miss != nil && miss.Reason == "":
		cause = "unreached"
	case miss != nil:
		cause = miss.Reason
	case r.floods(v) || len(drops) > 1:
		return "no delivery_missed for " + v.sent.ID
	case len(drops) == 1:
		cause = drops[0].Reason
	}
	if miss != nil && r.floods(v) && !r.Routing.Stores() && len(r.mesh.Contacts) == 0 {
		if wrong := r.checkNearest(v, receiver, miss); wrong != "" {
			return wrong
		}
	}
	if cause == "rate_limited" {
		return "overflow"
	}
	return cause
}

func (r *countedRun) floods(v *envelope) bool {
	return v.sent.Destination == "*" || r.hasRoles()
}

// hasRoles reports whether the strategy floods all messages. Under the others, mute nodes relay broadcasts too.
func (r *countedRun) hasRoles() bool {
	return slices.Contains([]string{"flood", "gossip", "managed_flood"}, r.Routing.Strategy)
}

// checkNearest searches backwards from the receiver, among the nodes that never got the message.
// If that finds a relay with the message, the miss must be on one of the nearest links from one.
func (r *countedRun) checkNearest(v *envelope, receiver string, miss *event) string {
	holders := r.holders(v)
	if holders[receiver] { // its handler refused the message
		return ""
	}
	relays := func(n sim.NodeID) bool {
		return r.nodes[n] == v.sent.Origin || r.mesh.Nodes[n].Role != "mute" || !r.hasRoles()
	}
	distance, nearest := map[string]int{receiver: 0}, math.MaxInt
	var border []topology.MeshLink
	for queue := []string{receiver}; len(queue) > 0 && distance[queue[0]] <= nearest; queue = queue[1:] {
		for _, l := range r.mesh.Links {
			from := r.nodes[l.From]
			switch _, seen := distance[from]; {
			case r.nodes[l.To] != queue[0] || !relays(l.From):
			case holders[from]:
				nearest, border = distance[queue[0]], append(border, l)
			case !seen:
				distance[from], queue = distance[queue[0]]+1, append(queue, from)
			}
		}
	}
	onBorder := slices.ContainsFunc(border, func(l topology.MeshLink) bool {
		link := pair{r.nodes[l.From], r.nodes[l.To]}
		return miss.pair() == link || miss.Layer == "node" && miss.pair() == pair{link[1], link[0]} || miss.Peer == "" && miss.Node == link[0]
	})
	if len(border) > 0 && !onBorder {
		return fmt.Sprintf("%s missed %s at %v, which is not the nearest obstacle", receiver, v.sent.ID, miss.pair())
	}
	return ""
}

// holders returns the nodes that accepted a message.
func (r *countedRun) holders(v *envelope) map[string]bool {
	afterAdmission := []string{"hop_limit", "loop", "no_route", "unknown_peer", "adversary", "stale", "replay", "identity_conflict", "unknown_type", "session", "program"}
	holders := map[string]bool{v.sent.Origin: true}
	for _, e := range r.events {
		accepted := e.is("envelope_forwarded", "envelope_delivered") || e.Kind == "envelope_dropped" && slices.Contains(afterAdmission, e.Reason)
		if e.ID == v.sent.ID && accepted {
			holders[e.Node] = true
		}
	}
	return holders
}
