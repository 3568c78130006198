package mesh

import "meshsim/sim"

// The methods in this file serve the built-in protocols in the packages below this one.

// Router returns the node for which the protocol acts. Its methods are not among the documented names.
func (c *Context) Router() *Router { return c.router }

// Ranking returns the node's own order of its peers.
func (r *Router) Ranking() sim.Ranking { return r.ranking }

// NodeKey returns the key of a node, which identifies it in random draws.
func (r *Router) NodeKey(id sim.NodeID) string { return r.author.keys[id] }

// ReachesByRadio reports whether the node reaches a neighbour by radio.
func (r *Router) ReachesByRadio(id sim.NodeID) bool { return r.radio.reachesAny([]sim.NodeID{id}) }

// RadioStream returns the stream for package jitter, or nil if the node has only wires.
func (r *Router) RadioStream() *sim.Stream {
	if r.radio == nil {
		return nil
	}
	return &r.radio.Random
}
