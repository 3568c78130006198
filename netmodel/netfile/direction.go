package netfile

import "strings"

// wayOf is where an edge goes by its attributes, or else w.
func (b *builder) wayOf(attributes []attribute, w way) way {
	for _, a := range attributes {
		text, _ := a.text()
		if b.meanings.find(ofLink, a.name).key != direction || text == "" {
			continue
		}
		switch said := wayOfWord(text, !isType(a.name)); {
		case said != asGraph:
			w = said
		case !isType(a.name):
			b.leaveOut(a, "is not a direction; allowed: both forward")
		}
	}
	return w
}

// isType reports whether an attribute is the one in which Gephi has the direction, and
// others the medium or a number of their own.
func isType(name string) bool { return strings.EqualFold(name, "type") }

// wayOfWord reads the words of this language and of Gephi, and perhaps answers to the
// question whether an edge is directed; asGraph for any other.
func wayOfWord(text string, answers bool) way {
	switch strings.ToLower(text) {
	case "both", "undirected", "bidirectional":
		return bothWays
	case "forward", "directed", "oneway", "one-way":
		return oneWay
	case "false", "0", "no":
		if answers {
			return bothWays
		}
	case "true", "1", "yes":
		if answers {
			return oneWay
		}
	}
	return asGraph
}

// Direction reads a word that says whether a link leads both ways.
func Direction(text string) (both, known bool) {
	w := wayOfWord(text, true)
	return w == bothWays, w != asGraph
}

// arrows says where an edge of a digraph goes.
func (r *dotReader) arrows(attributes []attribute) (w way, reversed bool) {
	if w = r.b.wayOf(attributes, asGraph); w != asGraph || !r.digraph {
		return w, false
	}
	get := func(name string) string {
		a, _ := exactly(attributes, name)
		text, _ := a.text()
		return strings.ToLower(text)
	}
	dir := get("dir")
	return arrowheads{
		source: (dir == "back" || dir == "both") && get("arrowtail") != "none",
		target: dir != "back" && dir != "none" && get("arrowhead") != "none",
	}.way()
}

// arrowheads says at which ends an edge of a drawing has an arrowhead.
type arrowheads struct{ source, target bool }

// way returns the direction that a drawing shows. An edge without an arrowhead, or with two, goes both ways.
func (h arrowheads) way() (w way, reversed bool) {
	if h.source == h.target {
		return bothWays, false
	}
	return oneWay, h.source
}
