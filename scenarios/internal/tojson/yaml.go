package tojson

import (
	"encoding/json"
	"strings"

	"go.yaml.in/yaml/v3"
)

// YAML converts a document. Aliases can multiply its size, so the result is limited to maxBytes.
// If a limit is exceeded, YAML returns the problem and its line.
func YAML(root *yaml.Node, maxBytes, maxDepth int) (text string, line int, problem string) {
	w := &yamlWriter{line: 1, most: maxBytes, maxDepth: maxDepth}
	w.write(root, 0)
	return w.json.String(), w.line, w.problem
}

type yamlWriter struct {
	json     strings.Builder
	line     int
	most     int
	maxDepth int
	problem  string
}

func (w *yamlWriter) write(n *yaml.Node, depth int) {
	for ; w.line < n.Line; w.line++ {
		w.json.WriteByte('\n')
	}
	switch {
	case w.json.Len() > w.most:
		w.problem = "aliases expand to too much data"
	case depth > w.maxDepth:
		w.problem = "lists and objects are nested too deeply"
	}
	if w.problem != "" {
		return
	}
	switch n.Kind {
	case yaml.AliasNode:
		w.write(n.Alias, depth+1)
	case yaml.SequenceNode:
		w.json.WriteByte('[')
		for i, item := range n.Content {
			w.separate(i)
			w.write(item, depth+1)
		}
		w.json.WriteByte(']')
	case yaml.MappingNode:
		w.json.WriteByte('{')
		for i := 0; i+1 < len(n.Content); i += 2 {
			w.separate(i)
			w.quote(n.Content[i].Value)
			w.json.WriteByte(':')
			w.write(n.Content[i+1], depth+1)
		}
		w.json.WriteByte('}')
	default:
		w.scalar(n)
	}
}

func (w *yamlWriter) separate(i int) {
	if i > 0 {
		w.json.WriteByte(',')
	}
}

// scalar writes numbers and booleans as they are, if JSON has them so.
func (w *yamlWriter) scalar(n *yaml.Node) {
	switch tag := n.ShortTag(); {
	case tag == "!!null":
		w.json.WriteString("null")
	case (tag == "!!int" || tag == "!!float" || tag == "!!bool") && json.Valid([]byte(n.Value)):
		w.json.WriteString(n.Value)
	default:
		w.quote(n.Value)
	}
}

func (w *yamlWriter) quote(text string) {
	quoted, err := json.Marshal(text)
	if err != nil {
		panic(err) // a string is always JSON
	}
	w.json.Write(quoted)
}
