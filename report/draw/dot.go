package draw

import (
	"bufio"
	"fmt"
	"io"
	"strings"
)

// DOT writes the graph in the language of Graphviz. It is undirected if every link is the
// same in both directions; otherwise each direction is an edge.
func (p *Picture) DOT(w io.Writer) error {
	out := bufio.NewWriter(w)
	links, directed := p.fileLinks()
	kind, arrow := "graph", "--"
	if directed {
		kind, arrow = "digraph", "->"
	}
	fmt.Fprintf(out, "%s %s {\n", kind, dotID(p.Title))
	if units := p.units(); units != nil {
		fmt.Fprintf(out, "  edge%s;\n", dotAttributes(units))
	}
	var ground *Map
	if p.Field != nil { // neato keeps nodes at their pos, which is in points, with y upwards
		ground = p.Field.fit(box{0, 0, mapSide, mapSide})
		fmt.Fprintln(out, `  graph [layout="neato" inputscale="72"];`)
	}
	for i := range p.Nodes {
		properties := p.properties(i)
		if ground != nil {
			at := ground.At(i, p.At)
			properties = append(properties, property{"pos", "string", fmt.Sprintf("%.2f,%.2f!", at[0], ground.height-at[1])})
		}
		fmt.Fprintf(out, "  %s%s;\n", dotID(p.Nodes[i].ID), dotAttributes(properties))
	}
	for _, l := range links {
		fmt.Fprintf(out, "  %s %s %s%s;\n", dotID(p.Nodes[l.From].ID), arrow, dotID(p.Nodes[l.To].ID), dotAttributes(l.properties()))
	}
	fmt.Fprintln(out, "}")
	return out.Flush()
}

func dotAttributes(all []property) string {
	var parts []string
	for _, p := range all {
		parts = append(parts, p.name+"="+dotID(p.value))
	}
	if parts == nil {
		return ""
	}
	return " [" + strings.Join(parts, " ") + "]"
}

// dotID quotes an id. In a quoted string of DOT, only the quote needs a backslash. But a
// backslash at the end would escape the closing quote, so backslashes are doubled, as
// Graphviz's labels expect.
func dotID(id string) string {
	return `"` + strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`).Replace(id) + `"`
}
