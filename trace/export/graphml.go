package export

import (
	"io"

	"meshsim/internal/text/xmlout"
)

var graphMLFormat = Format{
	Name: "graphml", Doc: "the traffic graph with typed attributes", Opens: "networkx, Gephi, yEd", Endings: []string{".graphml"}, open: newGraphML,
}

func newGraphML(w io.Writer, r *Run) (encoder, error) {
	g := xmlout.NewGraphML(w)
	declare := func(element string, columns []Column) {
		for _, c := range columns {
			if !fitsGraph(c) {
				continue
			}
			kind := "long"
			if c.Type == Text {
				kind = "string"
			}
			g.Key(element, c.Name, kind, "")
		}
	}
	declare("node", nodesTable.Columns[1:])
	declare("edge", linksTable.Columns[2:])
	g.Graph(r.Header.Scenario, true)
	data := func(attributes []attribute) {
		for _, a := range attributes {
			g.Data(a.Name, a.value)
		}
	}
	node := func(ids []string, attributes []attribute) {
		g.Node(ids[0])
		data(attributes)
	}
	link := func(ids []string, attributes []attribute) {
		g.Edge(ids[0], ids[1])
		data(attributes)
	}
	return newGraph(r, node, link, g.Close), nil
}
