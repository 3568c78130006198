package netfile

import (
	"encoding/json"
	"errors"
	"strings"

	"go.yaml.in/yaml/v3"
)

// parseYAML reads the shapes of JSON in YAML. The text is written as JSON with each value
// on its line, so that messages have it.
func parseYAML(b *builder, text string) {
	var document yaml.Node
	if err := yaml.Unmarshal([]byte(text), &document); err != nil || len(document.Content) == 0 {
		b.stop(1, "syntax: %s", yamlError(err))
		return
	}
	w := &yamlWriter{line: 1, most: 4*len(text) + 1<<16}
	if w.write(document.Content[0], 0); w.problem != "" {
		b.stop(w.line, "syntax: %s", w.problem)
		return
	}
	parseJSON(b, w.json.String())
}

func yamlError(err error) string {
	if err == nil {
		err = errors.New("the document is empty")
	}
	return shorten(strings.ReplaceAll(strings.TrimPrefix(err.Error(), "yaml: "), "\n", "; "))
}

// yamlWriter writes JSON. Aliases may stand for more than the text is long: up to a
// bound.
type yamlWriter struct {
	json    strings.Builder
	line    int
	most    int
	problem string
}

func (w *yamlWriter) write(n *yaml.Node, depth int) {
	for ; w.line < n.Line; w.line++ {
		w.json.WriteByte('\n')
	}
	switch {
	case w.json.Len() > w.most:
		w.problem = "aliases expand to too much data"
	case depth > maxDepth:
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
