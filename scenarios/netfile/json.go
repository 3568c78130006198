package netfile

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"iter"
	"slices"
	"sort"
	"strings"
)

// jsonText is a text that was found to be JSON, so that values in it are ranges.
type jsonText struct {
	data []byte
	ends []int // of lines
}

// jsonValue is a value of a text; the zero value is none.
type jsonValue struct {
	in       *jsonText
	from, to int
}

// jsonShape is a row of the table of what programs write as JSON: to add one is a row
// here and a file.
type jsonShape struct {
	name  string
	is    func(top jsonValue) bool
	read  func(r *jsonReader, top jsonValue)
	lists string // for messages
}

var jsonShapes []jsonShape

func init() { // the readers refer to the table
	jsonShapes = []jsonShape{
		{"networkx adjacency", hasList("adjacency"), (*jsonReader).adjacency, "nodes and adjacency"},
		{"batadv-vis", hasList("vis"), (*jsonReader).batadv, "vis, with primary and neighbors"},
		{"OLSR jsoninfo", hasList("topology"), (*jsonReader).olsr, "topology, with lastHopIP and destinationIP"},
		{"containerlab", hasObject("topology"), (*jsonReader).containerlab, "topology, with nodes and links between endpoints"},
		{"Cytoscape", hasElements, (*jsonReader).cytoscape, "elements, with nodes and edges"},
		{"meshviewer of ffmap-backend", hasObject("batadv"), (*jsonReader).ffmap, "batadv, with nodes and links"},
		{"mtr", hasObject("report"), (*jsonReader).mtr, "report, with hubs"},
		{"matrix", isJSONMatrix, (*jsonReader).matrix, "names, and a square array of latencies"},
		{"Web4 graph", isWeb4, (*jsonReader).web4, "nodes, and edges with a relation"},
		{"meshviewer, networkx node-link, NetJSON, meshnet-lab, d3, vis.js", isNodeLink, (*jsonReader).nodeLink, "nodes and links, or edges"},
		{"pandas, as records", isLinkList, (*jsonReader).linkList, "a list of links"},
	}
}

// jsonReader reads one of the shapes.
type jsonReader struct {
	b       *builder
	renamed map[string]string // members of links that mean something else in this shape
}

func parseJSON(b *builder, text string) {
	documents, ok := jsonDocuments(b, []byte(text))
	if !ok {
		return
	}
	r := &jsonReader{b: b}
	for _, top := range documents {
		for _, shape := range jsonShapes {
			if !shape.is(top) {
				continue
			}
			shape.read(r, top)
			b.at = place{}
			if len(documents) > 1 && !b.full {
				b.notes.Add("graphs", 1, Problem{Line: documents[1].line(), Message: "the file has several documents; reading only the first network"})
			}
			return
		}
	}
	if slices.ContainsFunc(documents, func(v jsonValue) bool { return v.get("router").scalar() != nil && v.get("neighbor").in != nil }) {
		r.batadvLines(documents)
		return
	}
	if !documents[0].is('{') {
		b.stop(1, "is not an object; allowed: { \"nodes\": […], \"links\": […] }")
		return
	}
	b.problem(1, "", nil, "has neither nodes nor links; allowed: { \"nodes\": […], \"links\": […] }, or another layout listed in docs/reference/networks.md")
}

// jsonDocuments finds the values of a text, one after the other.
func jsonDocuments(b *builder, data []byte) (documents []jsonValue, ok bool) {
	t := &jsonText{data: data}
	if depth := t.prepare(); depth > maxDepth {
		b.stop(1, "syntax: lists and objects are nested too deeply")
		return nil, false
	}
	in := json.NewDecoder(bytes.NewReader(data))
	for {
		from := int(in.InputOffset())
		var raw json.RawMessage
		err := in.Decode(&raw)
		if errors.Is(err, io.EOF) {
			return documents, true
		}
		if err != nil {
			if plain := plainJSON(data); plain != nil {
				return jsonDocuments(b, plain)
			}
			line, text := t.lineAt(len(data)), "unexpected end of file"
			if bad := (*json.SyntaxError)(nil); errors.As(err, &bad) && !errors.Is(err, io.ErrUnexpectedEOF) && bad.Offset < int64(len(bytes.TrimSpace(data))) {
				line, text = t.lineAt(int(bad.Offset)-1), bad.Error()
			}
			b.stop(line, "syntax: %s", text)
			return nil, false
		}
		to := int(in.InputOffset())
		documents = append(documents, jsonValue{t, from + bytes.Index(data[from:to], raw[:1]), to})
	}
}

// prepare finds the lines and how deep the text nests, and makes nothing of what Python
// writes for numbers that are none.
func (t *jsonText) prepare() (deepest int) {
	depth := 0
	quoted := false
	for i := 0; i < len(t.data); i++ {
		switch c := t.data[i]; {
		case c == '\n':
			t.ends = append(t.ends, i)
		case quoted && c == '\\':
			i++
		case c == '"':
			quoted = !quoted
		case quoted:
		case c == '{', c == '[':
			depth++
			deepest = max(deepest, depth)
		case c == '}', c == ']':
			depth--
		case c == 'N' && bytes.HasPrefix(t.data[i:], []byte("NaN")):
			copy(t.data[i:], `"" `)
			i += 2
		case (c == 'I' || c == '-') && bytes.HasPrefix(bytes.TrimPrefix(t.data[i:min(i+9, len(t.data))], []byte("-")), []byte("Infinity")):
			copy(t.data[i:], `""       `[:len("Infinity")])
			if c == '-' {
				t.data[i+len("Infinity")] = ' '
				i++
			}
			i += len("Infinity") - 1
		}
	}
	return deepest
}

func (t *jsonText) lineAt(offset int) int {
	return 1 + sort.SearchInts(t.ends, min(offset, len(t.data)))
}

func (v jsonValue) line() int {
	if v.in == nil {
		return 1
	}
	return v.in.lineAt(v.from)
}

// is reports whether a value begins with a mark: { for an object, [ for a list.
func (v jsonValue) is(mark byte) bool { return v.in != nil && v.in.data[v.from] == mark }

// skip is the end of the value that begins at i, and next the beginning of what follows
// white space, commas and colons.
func (t *jsonText) skip(i int) int {
	depth, quoted := 0, false
	for ; i < len(t.data); i++ {
		switch c := t.data[i]; {
		case quoted && c == '\\':
			i++
		case c == '"':
			if quoted = !quoted; !quoted && depth == 0 {
				return i + 1
			}
		case quoted:
		case c == '{', c == '[':
			depth++
		case c == '}', c == ']':
			if depth--; depth == 0 {
				return i + 1
			}
			if depth < 0 {
				return i
			}
		case depth == 0 && strings.IndexByte(", \t\n:", c) >= 0:
			return i
		}
	}
	return i
}

func (t *jsonText) next(i int) int {
	for i < len(t.data) && strings.IndexByte(", \t\n:", t.data[i]) >= 0 {
		i++
	}
	return i
}

// items are the elements of a list.
func (v jsonValue) items() iter.Seq2[int, jsonValue] {
	return func(yield func(int, jsonValue) bool) {
		if !v.is('[') {
			return
		}
		n := 0
		for i := v.in.next(v.from + 1); i < v.to-1; i = v.in.next(i) {
			item := jsonValue{v.in, i, v.in.skip(i)}
			if !yield(n, item) {
				return
			}
			i = item.to
			n++
		}
	}
}

// members are those of an object.
func (v jsonValue) members() iter.Seq2[string, jsonValue] {
	return func(yield func(string, jsonValue) bool) {
		if !v.is('{') {
			return
		}
		for i := v.in.next(v.from + 1); i < v.to-1; i = v.in.next(i) {
			name := jsonValue{v.in, i, v.in.skip(i)}
			i = v.in.next(name.to)
			member := jsonValue{v.in, i, v.in.skip(i)}
			if !yield(name.unquoted(), member) {
				return
			}
			i = member.to
		}
	}
}

// get is the member of the first of the names that an object has.
func (v jsonValue) get(names ...string) (found jsonValue) {
	best := len(names)
	for name, member := range v.members() {
		for i, wanted := range names[:best] {
			if name == wanted {
				found, best = member, i
				break
			}
		}
	}
	return found
}

// count is how often an object has a member.
func (v jsonValue) count(name string) (n int) {
	for other := range v.members() {
		if other == name {
			n++
		}
	}
	return n
}

func (v jsonValue) unquoted() string {
	raw := v.in.data[v.from:v.to]
	if bytes.IndexByte(raw, '\\') < 0 {
		return string(raw[1 : len(raw)-1])
	}
	var text string
	_ = json.Unmarshal(raw, &text) // it was found to be JSON
	return text
}

// scalar is a string, a Bare word, or nil for null, a list or an object.
func (v jsonValue) scalar() any {
	if v.in == nil || v.is('{') || v.is('[') {
		return nil
	}
	if v.is('"') {
		return v.unquoted()
	}
	if word := Bare(v.in.data[v.from:v.to]); word != "null" {
		return word
	}
	return nil
}

// text is the scalar as a text, and that of a list as Python writes a tuple: networkx
// has such ids in grids.
func (v jsonValue) text() any {
	if !v.is('[') {
		return v.scalar()
	}
	var parts []string
	for _, item := range v.items() {
		part, _ := attribute{value: item.text()}.text()
		if item.is('"') {
			part = "'" + part + "'"
		}
		parts = append(parts, part)
	}
	if len(parts) == 0 {
		return nil
	}
	return "(" + strings.Join(parts, ", ") + ")"
}

// hasList and hasObject recognise a shape by a member.
func hasList(name string) func(jsonValue) bool {
	return func(top jsonValue) bool { return top.get(name).is('[') }
}

func hasObject(name string) func(jsonValue) bool {
	return func(top jsonValue) bool { return top.get(name).is('{') }
}
