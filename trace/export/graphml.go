package export

import (
	"encoding/xml"
	"fmt"
	"io"
	"strings"
)

var graphMLFormat = Format{
	Name: "graphml", Doc: "the traffic graph with typed attributes", Opens: "networkx, Gephi, yEd", Endings: []string{".graphml"}, open: newGraphML,
}

func newGraphML(w io.Writer, r *Run) (encoder, error) {
	fmt.Fprint(w, xml.Header, `<graphml xmlns="http://graphml.graphdrawing.org/xmlns">`, "\n")
	declare := func(of string, all []Column) {
		for _, c := range all {
			kind := "long"
			if c.Type == Text {
				kind = "string"
			}
			fmt.Fprintf(w, "  <key id=\"%s_%s\" for=\"%s\" attr.name=\"%s\" attr.type=\"%s\"/>\n", of, c.Name, of, c.Name, kind)
		}
	}
	declare("node", nodesTable.Columns[1:])
	declare("edge", linksTable.Columns[2:])
	fmt.Fprintf(w, "  <graph id=\"%s\" edgedefault=\"directed\">\n", escaped(r.Header.Scenario))
	data := func(of string, about []attribute) {
		for _, a := range about {
			fmt.Fprintf(w, "<data key=\"%s_%s\">%s</data>", of, a.Name, escaped(a.value))
		}
		fmt.Fprintf(w, "</%s>\n", of)
	}
	node := func(ids []string, about []attribute) {
		fmt.Fprintf(w, "    <node id=\"%s\">", escaped(ids[0]))
		data("node", about)
	}
	link := func(ids []string, about []attribute) {
		fmt.Fprintf(w, "    <edge source=\"%s\" target=\"%s\">", escaped(ids[0]), escaped(ids[1]))
		data("edge", about)
	}
	return newGraph(r, node, link, func() error {
		_, err := fmt.Fprint(w, "  </graph>\n</graphml>\n")
		return err
	}), nil
}

// escaped is a text in XML, element or attribute.
func escaped(s string) string {
	var b strings.Builder
	_ = xml.EscapeText(&b, []byte(s)) // a strings.Builder takes everything
	return b.String()
}
