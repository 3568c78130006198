package netfile

import (
	"html"
	"regexp"
	"strconv"
	"strings"
	"unicode/utf8"

	"meshsim/internal/text/human"
)

// gmlReader reads GML: lists of a key with a number, a "text" or a [list].
type gmlReader struct {
	b    *builder
	text string
	pos  int
	line int

	nodes, edges int // that were read

	isYEd bool        // yEd calls every graph directed, so only its arrowheads tell
	heads *arrowheads // of the last block; nil if it has no graphics
}

// gmlToken is a key, a value, or a bracket.
type gmlToken struct {
	kind  gmlKind
	value any // a string or a Bare
	line  int
}

type gmlKind uint8

const (
	gmlEnd gmlKind = iota
	gmlOpen
	gmlClose
	gmlWord // key or number
	gmlText
	gmlBad // after a problem: nothing more is read
)

func parseGML(b *builder, text string) {
	text = strings.ReplaceAll(text, "\u00A0", " ") // as text copied from a page has it
	r := &gmlReader{b: b, text: text, line: 1}
	found := false
	b.network.Edges = "edge"
	for !b.full {
		key := r.next()
		if key.kind == gmlEnd {
			if !found {
				b.problem(1, "", nil, "has no graph; allowed: graph [ node [ id 0 ] … ]")
			}
			return
		}
		if !r.isKey(key) {
			return
		}
		value := r.next()
		switch isGraph := strings.EqualFold(string(key.value.(Bare)), "graph"); {
		case key.value == Bare("Creator") && value.value == "yFiles":
			r.isYEd = true
		case isGraph && value.kind == gmlOpen && found:
			b.furtherGraph(key.line)
			return
		case isGraph && value.kind == gmlOpen:
			found = true
			r.graph()
		default:
			r.skip(key, value)
		}
	}
}

// syntax is a problem after which nothing more is read.
func (r *gmlReader) syntax(line int, what string) { r.b.stop(line, "syntax: %s", what) }

// next reads a token. Lines that begin with # are comments.
func (r *gmlReader) next() gmlToken {
	for r.pos < len(r.text) {
		switch c := r.text[r.pos]; c {
		case '\n':
			r.line++
			r.pos++
		case ' ', '\t', '\r', '\f', '\v':
			r.pos++
		case '#':
			r.pos += lengthOfLine(r.text[r.pos:])
		case '[':
			r.pos++
			return gmlToken{gmlOpen, nil, r.line}
		case ']':
			r.pos++
			return gmlToken{gmlClose, nil, r.line}
		case '"':
			return r.quoted()
		default:
			start := r.pos
			if end := strings.IndexAny(r.text[r.pos:], " \t\r\n\f\v[]\"#"); end >= 0 {
				r.pos += end
			} else {
				r.pos = len(r.text)
			}
			return gmlToken{gmlWord, Bare(r.text[start:r.pos]), r.line}
		}
	}
	return gmlToken{gmlEnd, nil, r.line}
}

func lengthOfLine(text string) int {
	if end := strings.IndexByte(text, '\n'); end >= 0 {
		return end
	}
	return len(text)
}

// quoted reads a text, which may go over several lines; a quote within it is
// written &quot;.
func (r *gmlReader) quoted() gmlToken {
	line := r.line
	end := strings.IndexByte(r.text[r.pos+1:], '"')
	if end < 0 {
		r.syntax(line, "unterminated string")
		return gmlToken{gmlBad, nil, line}
	}
	text := r.text[r.pos+1 : r.pos+1+end]
	r.pos += end + 2
	r.line += strings.Count(text, "\n")
	return gmlToken{gmlText, entity.ReplaceAllStringFunc(text, unescapeEntity), line}
}

// entity is a character of ISO 8859-1 or Unicode by its name or number: with its
// semicolon, so that R&notes stays as it is.
var entity = regexp.MustCompile(`&(#[0-9]{1,7}|[A-Za-z][A-Za-z0-9]*);`)

func unescapeEntity(text string) string {
	if digits, ok := strings.CutPrefix(text, "&#"); ok {
		if n, err := strconv.Atoi(strings.TrimSuffix(digits, ";")); err == nil && utf8.ValidRune(rune(n)) {
			return string(rune(n))
		}
		return text
	}
	return html.UnescapeString(text)
}

// graph reads the list of the key graph, after its bracket.
func (r *gmlReader) graph() {
	for !r.b.full {
		key := r.next()
		if key.kind == gmlClose {
			return
		}
		if !r.isKey(key) {
			return
		}
		value := r.next()
		switch name := string(key.value.(Bare)); {
		case name == "node" || name == "edge":
			r.entry(key, value, name)
		case name == "directed":
			switch text, _ := (attribute{value: value.value}).text(); text {
			case "0":
			case "1":
				r.b.directed = true
			default:
				r.b.leaveOut(attribute{name, value.value, key.line}, "is not known; allowed: 0 1")
			}
			r.skip(key, value)
		default:
			r.skip(key, value)
		}
	}
}

// entry reads a node or edge.
func (r *gmlReader) entry(key, value gmlToken, name string) {
	read, count := r.node, &r.nodes
	if name == "edge" {
		read, count = r.edge, &r.edges
	}
	r.b.at = place{name, *count}
	*count++
	if value.kind == gmlOpen {
		read(key.line)
	} else {
		r.b.problem(key.line, "", value.value, "is not a list; allowed: %s [ … ]", name)
		r.skip(key, value)
	}
	r.b.at = place{}
}

// isKey reports whether a token is a key; all else in its place ends the reading.
func (r *gmlReader) isKey(t gmlToken) bool {
	switch word, _ := t.value.(Bare); {
	case t.kind == gmlWord && isDotLetter(word[0]):
		return true
	case t.kind == gmlEnd:
		r.syntax(t.line, "unexpected end of file; missing ]")
	default: // After gmlBad, this reports nothing.
		r.syntax(t.line, "expected a key")
	}
	return false
}

// skip passes over a value that is not needed.
func (r *gmlReader) skip(key, value gmlToken) {
	switch value.kind {
	case gmlOpen:
		for depth := 1; depth > 0; {
			switch t := r.next(); t.kind {
			case gmlOpen:
				if depth++; depth > maxDepth {
					r.syntax(t.line, "lists are nested too deeply")
					return
				}
			case gmlClose:
				depth--
			case gmlEnd:
				r.syntax(t.line, "unexpected end of file; missing ]")
				return
			case gmlBad:
				return
			}
		}
	case gmlClose, gmlEnd:
		r.syntax(key.line, "the key "+shorten(string(key.value.(Bare)))+" has no value")
	}
}

// block reads the list of a node or edge: its values, and those of graphics,
// where drawings have the place and the arrowheads.
func (r *gmlReader) block() (attributes []attribute, ok bool) {
	r.heads = nil
	depth := 0
	for {
		key := r.next()
		if key.kind == gmlClose {
			if depth == 0 {
				return attributes, true
			}
			depth--
			continue
		}
		if !r.isKey(key) {
			return nil, false
		}
		value := r.next()
		name := string(key.value.(Bare))
		switch {
		case value.kind == gmlOpen && depth == 0 && strings.EqualFold(name, "graphics"):
			depth++
			r.heads = &arrowheads{}
		case value.kind == gmlText || value.kind == gmlWord:
			switch {
			case depth == 0, name == "x":
				attributes = append(attributes, attribute{name, value.value, key.line})
			case name == "y": // of a drawing, which grows downwards
				attributes = append(attributes, attribute{"ydown", value.value, key.line})
			case name == "sourceArrow":
				r.heads.source = value.value != "none"
			case name == "targetArrow":
				r.heads.target = value.value != "none"
			case name == "arrow": // the older notation
				r.heads.source = value.value == "first" || value.value == "both"
				r.heads.target = value.value == "last" || value.value == "both"
			}
		default:
			if depth == 0 && value.kind == gmlOpen {
				attributes = append(attributes, attribute{name, nil, key.line})
			}
			if r.skip(key, value); r.b.full {
				return nil, false
			}
		}
	}
}

func (r *gmlReader) node(line int) {
	attributes, ok := r.block()
	if !ok {
		return
	}
	if id, ok := r.need(attributes, "id", "node", line); ok {
		r.b.node(id, attributes)
	}
}

func (r *gmlReader) edge(line int) {
	attributes, ok := r.block()
	if !ok {
		return
	}
	source, okS := r.need(attributes, "source", "edge", line)
	target, okT := r.need(attributes, "target", "edge", line)
	if !okS || !okT {
		return
	}
	w, reversed := asGraph, false
	if r.isYEd && r.b.directed && r.heads != nil {
		w, reversed = r.heads.way()
	}
	if reversed {
		source, target = target, source
	}
	r.b.edge(source, target, line, w, attributes)
}

// need finds a key that must be given once.
func (r *gmlReader) need(attributes []attribute, key, what string, line int) (found attribute, ok bool) {
	for _, a := range attributes {
		if a.name != key {
			continue
		}
		if ok {
			r.b.problem(a.line, key, a.value, "is given twice; allowed: once per %s", what)
			return found, false
		}
		found, ok = a, true
	}
	if !ok {
		r.b.problem(line, key, nil, "is missing from the %s; allowed: a node id", what)
	}
	return found, ok
}

// shorten limits a word that a message quotes.
func shorten(s string) string { return human.Clip(s, 60) }
