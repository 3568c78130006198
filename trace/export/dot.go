package export

import (
	"fmt"
	"io"
	"strings"
)

var dotFormat = Format{
	Name: "dot", Doc: "a graph of the traffic between nodes", Opens: "Graphviz", Endings: []string{".dot", ".gv"}, open: newDOT,
}

func newDOT(w io.Writer, r *Run) (encoder, error) {
	fmt.Fprintf(w, "digraph %s {\n", dotID(r.Header.Scenario))
	statement := func(ids []string, about []attribute) {
		for i := range ids {
			ids[i] = dotID(ids[i])
		}
		fmt.Fprint(w, "  ", strings.Join(ids, " -> "), " [")
		if len(ids) == 2 {
			fmt.Fprintf(w, "label=%s ", dotID(about[0].value)) // transmissions
		}
		for i, a := range about {
			if i > 0 {
				fmt.Fprint(w, " ")
			}
			fmt.Fprintf(w, "%s=%s", a.Name, dotID(a.value))
		}
		fmt.Fprintln(w, "];")
	}
	return newGraph(r, statement, statement, func() error {
		_, err := fmt.Fprintln(w, "}")
		return err
	}), nil
}

// dotID quotes a text. Graphviz labels a node by its id, and reads a backslash there as
// the begin of an escape: two are one.
func dotID(id string) string {
	return `"` + strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`, "\r", "", "\x00", "").Replace(id) + `"`
}
