// Package xmlout writes GraphML (graphml.graphdrawing.org) and escapes text for other XML
// documents, such as SVG.
//
// To write a graph, call NewGraphML, Key for each attribute, Graph, then Node and Edge, each
// followed by its Data, and finally Close. Ids and values may be any text. The names of
// attributes are not escaped, so they must not come from users.
package xmlout

import (
	"bufio"
	"encoding/xml"
	"fmt"
	"io"
	"strings"
)

// Escape returns s as the text of an XML element or attribute.
func Escape(s string) string {
	var b strings.Builder
	_ = xml.EscapeText(&b, []byte(s)) // a strings.Builder never fails
	return b.String()
}

// GraphML streams a document with one graph. Close reports the first write error.
type GraphML struct {
	out     *bufio.Writer
	keys    map[string]bool // the ids declared so far
	element string          // "node" or "edge" while one is open
}

// NewGraphML starts a document.
func NewGraphML(w io.Writer) *GraphML {
	g := &GraphML{out: bufio.NewWriter(w), keys: map[string]bool{}}
	fmt.Fprint(g.out, xml.Header, `<graphml xmlns="http://graphml.graphdrawing.org/xmlns">`, "\n")
	return g
}

// Key declares an attribute of the element "node" or "edge", unless it is already declared.
// kind is a GraphML type such as "long". An empty defaultValue declares no default.
func (g *GraphML) Key(element, name, kind, defaultValue string) {
	id, end := element+"_"+name, "/>"
	if g.keys[id] {
		return
	}
	g.keys[id] = true
	if defaultValue != "" {
		end = "><default>" + Escape(defaultValue) + "</default></key>"
	}
	fmt.Fprintf(g.out, `  <key id="%s" for="%s" attr.name="%s" attr.type="%s"%s`+"\n", id, element, name, kind, end)
}

// Graph starts the graph.
func (g *GraphML) Graph(id string, directed bool) {
	edges := "undirected"
	if directed {
		edges = "directed"
	}
	fmt.Fprintf(g.out, `  <graph id="%s" edgedefault="%s">`+"\n", Escape(id), edges)
}

// Node starts a node.
func (g *GraphML) Node(id string) {
	g.advance("node")
	fmt.Fprintf(g.out, `    <node id="%s">`, Escape(id))
}

// Edge starts an edge.
func (g *GraphML) Edge(source, target string) {
	g.advance("edge")
	fmt.Fprintf(g.out, `    <edge source="%s" target="%s">`, Escape(source), Escape(target))
}

// Data sets an attribute of the latest node or edge.
func (g *GraphML) Data(name, value string) {
	fmt.Fprintf(g.out, `<data key="%s_%s">%s</data>`, g.element, name, Escape(value))
}

// Close ends the document and flushes it.
func (g *GraphML) Close() error {
	g.advance("")
	fmt.Fprint(g.out, "  </graph>\n</graphml>\n")
	return g.out.Flush()
}

// advance closes the open element, if any, and records the next one.
func (g *GraphML) advance(next string) {
	if g.element != "" {
		fmt.Fprintf(g.out, "</%s>\n", g.element)
	}
	g.element = next
}
