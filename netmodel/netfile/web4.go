package netfile

import (
	"slices"

	"meshsim/internal/diagnostic"
)

// web4Kinds are the kinds of nodes in a Web4 graph.
var web4Kinds = []string{"agent", "service", "router"}

// isWeb4 recognises a graph of Web4 programs, whose edges have a relation. Without edges,
// its nodes tell.
func isWeb4(top jsonValue) bool {
	for _, edge := range top.get("edges").items() {
		return edge.get("relation").in != nil
	}
	for _, node := range top.get("nodes").items() {
		return top.get("edges").in != nil && node.get("address").in != nil && node.get("capabilities").in != nil
	}
	return false
}

// web4 reads nodes {id, kind, address, capabilities, metadata} and directed edges {id,
// source, target, relation, weight, state, metadata}. Only an active edge with the
// relation "routes" is a link. Values of links and places of nodes are in the metadata.
func (r *jsonReader) web4(top jsonValue) {
	r.b.network.Edges, r.b.directed = "edges", true
	r.list("nodes", top.get("nodes"), func(v jsonValue) {
		before := len(r.b.network.Nodes)
		r.b.node(attribute{"id", v.get("id").text(), v.line()}, r.attributes(v.get("metadata"), nil, false))
		if len(r.b.network.Nodes) > before {
			r.b.network.Nodes[before].setRole(v)
		}
	})
	r.b.counted, r.b.listed, r.b.implied = true, true, true
	others := 0
	r.list("edges", top.get("edges"), func(v jsonValue) {
		state := v.get("state").scalar()
		if v.get("relation").scalar() != "routes" || state != nil && state != "active" {
			others++
			return
		}
		if ends, ok := r.ends(v); ok {
			r.b.edge(ends[0], ends[1], v.line(), oneWay, withStatus(v, r.attributes(v.get("metadata"), nil, false)))
		}
	})
	if others > 0 {
		r.b.notes.Add("relations", others, diagnostic.Diagnostic{Mistake: "other_edges", Line: 1, Message: "ignoring edges that are inactive or are not routes"})
	}
}

// setRole takes over what a Web4 graph says of a node; an unknown kind is left out.
func (n *Node) setRole(v jsonValue) {
	if kind, _ := v.get("kind").scalar().(string); slices.Contains(web4Kinds, kind) {
		n.Kind = kind
	}
	n.Address, _ = v.get("address").scalar().(string)
	for _, c := range v.get("capabilities").items() {
		if word, ok := c.scalar().(string); ok {
			n.Capabilities = append(n.Capabilities, word)
		}
	}
}
