package tojson

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// YAML converts a document. Aliases can multiply its size, so the result is limited to maxBytes.
// If a limit is exceeded, YAML returns the problem and its line. resolve returns the value of a scalar
// under a key, or nil to keep its spelling.
func YAML(root *yaml.Node, maxBytes, maxDepth int, resolve func(string, *yaml.Node) any) (text string, line int, problem string) {
	w := &yamlWriter{line: 1, most: maxBytes, maxDepth: maxDepth, resolve: resolve}
	w.write("", root, 0)
	return w.json.String(), w.line, w.problem
}

type yamlWriter struct {
	json     strings.Builder
	line     int
	most     int
	maxDepth int
	problem  string
	resolve  func(string, *yaml.Node) any
}

func (w *yamlWriter) withinLimits(depth int) bool {
	switch {
	case w.json.Len() > w.most:
		w.problem = "aliases expand to too much data"
	case depth > w.maxDepth:
		w.problem = "lists and objects are nested too deeply"
	}
	return w.problem == ""
}

func (w *yamlWriter) write(key string, n *yaml.Node, depth int) {
	for ; w.line < n.Line; w.line++ {
		w.json.WriteByte('\n')
	}
	if !w.withinLimits(depth) {
		return
	}
	switch n.Kind {
	case yaml.AliasNode:
		w.write(key, n.Alias, depth+1)
	case yaml.SequenceNode:
		w.json.WriteByte('[')
		for i, item := range n.Content {
			w.separate(i)
			w.write(key, item, depth+1)
		}
		w.json.WriteByte(']')
	case yaml.MappingNode:
		w.json.WriteByte('{')
		w.members(n, depth, map[string]bool{})
		w.json.WriteByte('}')
	default:
		w.scalar(key, n)
	}
}

// members writes the members of a mapping, and then those that it merges with <<. The library
// merges only into Go maps, which lose the order of the members.
func (w *yamlWriter) members(n *yaml.Node, depth int, written map[string]bool) {
	var merged []*yaml.Node
	mayBeOverridden := len(written) > 0
	for pair := range slices.Chunk(n.Content, 2) {
		switch key, value := cmp.Or(pair[0].Alias, pair[0]), pair[1]; {
		case key.ShortTag() == "!!merge" && value.Kind != yaml.ScalarNode:
			merged = append(merged, value)
		case mayBeOverridden && written[key.Value]:
			w.most -= 1 + len(key.Value)
		case w.withinLimits(depth):
			w.separate(len(written))
			written[key.Value] = true
			w.quote(key.Value)
			w.json.WriteByte(':')
			w.write(key.Value, value, depth+1)
		}
	}
	w.merge(merged, depth+1, written)
}

func (w *yamlWriter) merge(sources []*yaml.Node, depth int, written map[string]bool) {
	for _, source := range sources {
		w.most-- // a merge takes time even if it adds nothing
		switch source = cmp.Or(source.Alias, source); {
		case !w.withinLimits(depth):
			return
		case source.Kind == yaml.SequenceNode:
			w.merge(source.Content, depth+1, written)
		default:
			w.members(source, depth, written)
		}
	}
}

func (w *yamlWriter) separate(i int) {
	if i > 0 {
		w.json.WriteByte(',')
	}
}

// scalar writes numbers and booleans as they are, if JSON has them so.
func (w *yamlWriter) scalar(key string, n *yaml.Node) {
	resolved := w.resolve(key, n)
	switch tag := n.ShortTag(); {
	case tag == "!!null":
		w.json.WriteString("null")
	case resolved != nil:
		fmt.Fprint(&w.json, resolved)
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
