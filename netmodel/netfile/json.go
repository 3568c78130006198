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

	"github.com/tidwall/gjson"

	"meshsim/netmodel/netfile/internal/tojson"
)

// jsonText is the source of JSON values. It maps their offsets to lines.
type jsonText struct {
	lineEnds []int
}

// jsonValue is a value in a validated text. The zero value stands for a missing one.
type jsonValue struct {
	in     *jsonText
	parsed gjson.Result // its Index is the offset in the whole text
}

// jsonShape describes one way in which programs lay out a network in JSON.
type jsonShape struct {
	is   func(top jsonValue) bool
	read func(r *jsonReader, top jsonValue)
}

// jsonShapes are tried in this order, in which TestReference describes them too.
var jsonShapes []jsonShape

func init() { // the readers refer to the table
	jsonShapes = []jsonShape{
		{hasFeatures, (*jsonReader).geoJSON},
		{isAdjacency, (*jsonReader).adjacency},
		{isBatadvVis, (*jsonReader).batadv},
		{isOLSR, (*jsonReader).olsr},
		{isContainerlab, (*jsonReader).containerlab},
		{isCytoscape, (*jsonReader).cytoscape},
		{isFFMap, (*jsonReader).ffmap},
		{isMTRReport, (*jsonReader).mtr},
		{hasNetworkGraphs, (*jsonReader).collection},
		{isJSONMatrix, (*jsonReader).matrix},
		{isWeb4, (*jsonReader).web4},
		{isNodeLink, (*jsonReader).nodeLink},
		{isLinkList, (*jsonReader).linkList},
	}
}

// jsonReader reads one of the shapes.
type jsonReader struct {
	pairsRecords bool // opposite records may be the two directions of one link

	b       *builder
	renamed map[string]string // members of links that mean something else in this shape
	online  map[any]bool      // the ids of the nodes that meshviewer marks as online
}

func parseJSON(b *builder, text string) {
	if b.syntax.documents == nil {
		documents, ok := jsonDocuments(b, []byte(text))
		if !ok {
			return
		}
		b.syntax.documents = documents
	}
	documents := b.syntax.documents
	b.isJSON = true
	r := &jsonReader{b: b, online: map[any]bool{}}
	for _, top := range documents {
		for _, shape := range jsonShapes {
			if !shape.is(top) {
				continue
			}
			shape.read(r, top)
			b.at = place{}
			if len(documents) > 1 && !b.full {
				b.furtherDocument(documents[1].line())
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

// jsonDocuments returns the top-level values of a text. It validates them with encoding/json,
// because gjson reports no errors.
func jsonDocuments(b *builder, data []byte) (documents []jsonValue, ok bool) {
	t := &jsonText{}
	if depth := t.prepare(data); depth > maxDepth {
		b.stop(1, "syntax: lists and objects are nested too deeply")
		return nil, false
	}
	in := json.NewDecoder(bytes.NewReader(data))
	for {
		var raw json.RawMessage
		err := in.Decode(&raw)
		if errors.Is(err, io.EOF) {
			return documents, true
		}
		if err != nil {
			if plain := tojson.Relaxed(data); plain != nil {
				return jsonDocuments(b, plain)
			}
			line, text := t.lineAt(len(data)), "unexpected end of file"
			if bad := (*json.SyntaxError)(nil); errors.As(err, &bad) && !errors.Is(err, io.ErrUnexpectedEOF) && bad.Offset < int64(len(bytes.TrimSpace(data))) {
				line, text = t.lineAt(int(bad.Offset)-1), bad.Error()
			}
			b.stop(line, "syntax: %s", text)
			return nil, false
		}
		parsed := gjson.ParseBytes(raw)
		parsed.Index = int(in.InputOffset()) - len(raw)
		documents = append(documents, jsonValue{t, parsed})
	}
}

// prepare records the line ends and returns the depth of nesting. It also replaces NaN and
// Infinity, which Python emits, with strings.
func (t *jsonText) prepare(data []byte) (deepest int) {
	depth := 0
	quoted := false
	for i := 0; i < len(data); i++ {
		switch c := data[i]; {
		case c == '\n':
			t.lineEnds = append(t.lineEnds, i)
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
		case c == 'N' && bytes.HasPrefix(data[i:], []byte("NaN")):
			copy(data[i:], `"" `)
			i += 2
		case c == '-' && bytes.HasPrefix(data[i:], []byte("-Infinity")):
			i += copy(data[i:], `""       `) - 1
		case c == 'I' && bytes.HasPrefix(data[i:], []byte("Infinity")):
			i += copy(data[i:], `"inf"   `) - 1
		}
	}
	return deepest
}

func (t *jsonText) lineAt(offset int) int { return 1 + sort.SearchInts(t.lineEnds, offset) }

func (v jsonValue) line() int {
	if v.in == nil {
		return 1
	}
	return v.in.lineAt(v.parsed.Index)
}

// is reports whether a value begins with a mark: { for an object, [ for a list.
func (v jsonValue) is(mark byte) bool { return v.in != nil && v.parsed.Raw[0] == mark }

// items yields the elements of a list, and nothing for other values.
func (v jsonValue) items() iter.Seq2[int, jsonValue] {
	return func(yield func(int, jsonValue) bool) {
		if v.is('[') {
			v.parsed.ForEach(func(i, item gjson.Result) bool { return yield(int(i.Num), jsonValue{v.in, item}) })
		}
	}
}

// members yields the members of an object, and nothing for other values.
func (v jsonValue) members() iter.Seq2[string, jsonValue] {
	return func(yield func(string, jsonValue) bool) {
		if v.is('{') {
			v.parsed.ForEach(func(name, member gjson.Result) bool { return yield(name.Str, jsonValue{v.in, member}) })
		}
	}
}

// get returns the member with the earliest of the names that an object has.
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

// count returns the number of members with a name.
func (v jsonValue) count(name string) (n int) {
	for other := range v.members() {
		if other == name {
			n++
		}
	}
	return n
}

// scalar returns a string or a Bare word, or nil for null, a list or an object. It copies the
// text, so that a network doesn't keep its whole file in memory.
func (v jsonValue) scalar() any {
	switch v.parsed.Type {
	case gjson.Null, gjson.JSON:
		return nil
	case gjson.String:
		return strings.Clone(v.parsed.Str)
	}
	return Bare(strings.Clone(v.parsed.Raw))
}

// text is like scalar, but formats a list as a Python tuple. networkx uses such ids in grids.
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

// isListWith reports whether a value is a list in which an object has one of the members, or an empty list.
func (v jsonValue) isListWith(names ...string) bool {
	isEmpty := true
	for _, item := range v.items() {
		if item.get(names...).in != nil {
			return true
		}
		isEmpty = false
	}
	return v.is('[') && isEmpty
}
