package netfile

import (
	"fmt"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"
	"golang.org/x/text/width"
)

// Notes collect what a reader passes over, assumes or adds: one line for each sort,
// which counts them.
type Notes struct {
	order []string
	by    map[string]*note
}

// note is a sort of notes: the first of them, and how many there are.
type note struct {
	Problem
	count  int
	names  []string // of attributes that are not known
	listed []string // the nodes that its message names
}

// Add counts a note; the first of its sort is told.
func (n *Notes) Add(sort string, count int, p Problem) *note {
	found := n.by[sort]
	if found == nil {
		if n.by == nil {
			n.by = map[string]*note{}
		}
		p.Warning = true
		found = &note{Problem: p}
		n.by[sort] = found
		n.order = append(n.order, sort)
	}
	found.count += count
	return found
}

// All are the notes, ready to be told.
func (n *Notes) All() (problems []Problem) {
	for _, sort := range n.order {
		found := n.by[sort]
		switch {
		case len(found.names) > 0:
			found.Key, found.Value = "", nil
			found.Message = listed(found.names, sort)
		case found.count > 1:
			found.Message += fmt.Sprintf(" (and %d more)", found.count-1)
		}
		problems = append(problems, found.Problem)
	}
	return problems
}

// asCauses formats the notes for the end of an error, because the warnings of a refused file aren't shown.
func (n *Notes) asCauses() (text string) {
	const most = 5
	all := n.All()
	for _, p := range all[:min(len(all), most)] {
		text += fmt.Sprintf(" (line %d: %s)", p.Line, strings.TrimSpace(p.Key+" "+p.Message))
	}
	return text
}

// listed returns the warning about unknown attributes.
func listed(names []string, of string) string {
	const most = 8
	noun := "attributes"
	if len(names) == 1 {
		noun = "attribute"
	}
	text := fmt.Sprintf("ignored %d unknown %s %s: %s", len(names), of, noun, strings.Join(names[:min(len(names), most)], ", "))
	if len(names) > most {
		text += ", …"
	}
	if of == "link" {
		for _, name := range names[:min(len(names), most)] {
			text += assumeHint(name)
		}
	}
	return text
}

// assumeHint returns the option that reads an attribute whose name ends in a known one, such as LinkDelay, or "".
func assumeHint(name string) string {
	words := wordsOf(name)
	for i := 1; i < len(words); i++ {
		known := strings.Join(words[i:], "_")
		k := meaningOf(ofLink, known).key
		isBandwidth := k == bandwidth && !strings.EqualFold(known, "rate") // not error_rate
		if k == latency || k == roundTrip || k == loss || isBandwidth {
			return fmt.Sprintf(" (--assume %s=%s reads the %s)", strings.Join(words, "_"), known, k)
		}
	}
	return ""
}

// note counts what the network can do without, by its message.
func (b *builder) note(p Problem) { b.notes.Add(p.Message, 1, b.keyed(p)) }

// keyed gives a problem the place that is read.
func (b *builder) keyed(p Problem) Problem {
	p.Key = b.at.key(p.Key)
	return p
}

// strange notes an attribute that means nothing.
func (b *builder) strange(of owner, a attribute) {
	sort := [2]string{ofNode: "node", ofLink: "link"}[of]
	const most = 1000
	found := b.notes.Add(sort, 1, Problem{Line: a.line})
	if name := shorten(a.name); len(found.names) < most && !slices.Contains(found.names, name) {
		found.names = append(found.names, strings.Clone(name))
	}
}

// Alike notes nodes whose names differ only as people type them: in capitals, wide letters
// or a stop at the end. line tells where a name was met first.
func (n *Notes) Alike(ids []string, line func(id string) int) {
	first := make(map[string]string, len(ids))
	for _, id := range ids {
		plain := strings.TrimRight(strings.ToLower(norm.NFC.String(width.Narrow.String(id))), ".,;:")
		other, known := first[plain]
		if !known {
			first[plain] = id
			continue
		}
		n.Add("alike", 1, Problem{Line: line(id), Message: fmt.Sprintf("%q and %q (line %d) are separate nodes; names must match exactly", id, other, line(other))})
	}
}

// furtherGraph notes that a file has more than one graph: several dumps of a mesh, say.
func (b *builder) furtherGraph(line int) {
	b.at = place{}
	b.notes.Add("graphs", 1, Problem{Line: line, Message: "has more than one graph; reading only the first"})
}

// furtherDocument notes that a JSON or YAML file has more than one document.
func (b *builder) furtherDocument(line int) {
	b.notes.Add("graphs", 1, Problem{Line: line, Message: "the file has several documents; reading only the first network"})
}
