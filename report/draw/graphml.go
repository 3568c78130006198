package draw

import (
	"io"

	"meshsim/internal/text/xmlout"
)

// GraphML writes the graph with typed attributes (graphml.graphdrawing.org), as Gephi,
// yEd and networkx read it. It is undirected if every link is the same in both
// directions; otherwise each direction is an edge.
func (p *Picture) GraphML(w io.Writer) error {
	g := xmlout.NewGraphML(w)
	p.declareKeys(g)
	links, directed := p.fileLinks()
	g.Graph(p.Title, directed)
	data := func(properties []property) {
		for _, a := range properties {
			g.Data(a.name, a.value)
		}
	}
	for i := range p.Nodes {
		g.Node(p.Nodes[i].ID)
		data(p.properties(i))
	}
	for _, l := range links {
		g.Edge(p.Nodes[l.From].ID, p.Nodes[l.To].ID)
		data(l.properties())
	}
	return g.Close()
}

// declareKeys declares the attributes that at least one node or link has.
func (p *Picture) declareKeys(g *xmlout.GraphML) {
	for i := range p.Nodes {
		for _, a := range p.properties(i) {
			g.Key("node", a.name, a.kind, "")
		}
	}
	for i := range p.Links {
		for _, a := range p.Links[i].properties() {
			g.Key("edge", a.name, a.kind, "")
		}
	}
	for _, u := range p.units() {
		g.Key("edge", u.name, u.kind, u.value)
	}
}
