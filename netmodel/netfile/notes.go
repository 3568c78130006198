package netfile

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
	"unicode"

	"meshsim/internal/diagnostic"
	"meshsim/internal/text/shell"
	"meshsim/internal/text/warnname"
	"meshsim/netmodel/netfile/layout"
)

// Notes collect what a reader passes over, assumes or adds: one warning for each sort and name, which counts them.
type Notes struct {
	order []*note
	by    map[noteKey]*note
	names map[string]int // how many each sort has
}

type noteKey struct{ sort, name string }

// note is the first of some notes, and how many there are.
type note struct {
	diagnostic.Diagnostic
	count  int
	listed []string // the nodes that its message names
}

// maxNames limits the warnings of one sort. A file with so many different mistakes needs no more.
const maxNames = 1000

// Add counts a note. The first with its sort and name is told, or else the first that has a refusal.
func (n *Notes) Add(sort string, count int, p diagnostic.Diagnostic) *note {
	p.Warning = true
	key := noteKey{sort, warnname.WithGuess(warnname.InFile(p.Key, p.Mistake), p.Guess)}
	found := n.by[key]
	if found == nil {
		found = &note{Diagnostic: p}
		n.insert(key, found)
	}
	if found.Refusal == "" && p.Refusal != "" {
		found.Diagnostic = p
	}
	found.count += count
	return found
}

func (n *Notes) insert(key noteKey, first *note) {
	if n.by == nil {
		n.by = map[noteKey]*note{}
		n.names = map[string]int{}
	}
	if n.names[key.sort] < maxNames {
		n.names[key.sort]++
		n.by[key] = first
		n.order = append(n.order, first)
	}
}

// All are the notes, ready to be told.
func (n *Notes) All() (problems []diagnostic.Diagnostic) {
	for _, found := range n.order {
		p := found.Diagnostic
		if found.count > 1 {
			more := fmt.Sprintf(" (and %d more)", found.count-1)
			p.Message += more
			if p.Refusal != "" {
				p.Refusal += more
			}
		}
		problems = append(problems, p)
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

// assumeHint returns the option that reads an attribute whose name ends in a known one, such as LinkDelay, or "".
func assumeHint(name string) string {
	words := wordsOf(name)
	for i := 1; i < len(words); i++ {
		known := strings.Join(words[i:], "_")
		if strings.EqualFold(known, "status") {
			return fmt.Sprintf(" (--assume %s=status reads the status)", strings.Join(words, "_"))
		}
		if s := sideWords[strings.ToLower(strings.Join(words[:i], ""))]; s != bothSides {
			known += [...]string{fromSource: "_forward", fromTarget: "_reverse"}[s.alongArrow(name)]
		}
		k := meaningOf(ofLink, known).key
		isBandwidth := k == bandwidth && !strings.EqualFold(known, "rate") // not error_rate
		if k == latency || k == roundTrip || k == loss || isBandwidth {
			return fmt.Sprintf(" (--assume %s=%s reads the %s)", strings.Join(words, "_"), known, k)
		}
	}
	return ""
}

// note counts what the network can do without, by its message.
func (b *builder) note(p diagnostic.Diagnostic) { b.notes.Add(p.Message, 1, b.keyed(p)) }

// keyed gives a problem the place that is read, and marks it if its attribute holds numbers.
func (b *builder) keyed(p diagnostic.Diagnostic) diagnostic.Diagnostic {
	k := b.meanings.find(ofLink, p.Key).key
	p.OfNumbers = quantities[k].unit != nil || k == etx
	p.Key = b.at.key(p.Key)
	return p
}

// strange notes an attribute that means nothing.
func (b *builder) strange(of owner, a attribute) {
	noun := [2]string{ofNode: "node", ofLink: "link"}[of]
	mistake := a.name + [2]string{ofNode: ":unknown_for_nodes", ofLink: ":unknown"}[of]
	found := b.notes.Add(noun, 0, diagnostic.Diagnostic{Mistake: mistake, Line: a.line})
	if found.Message == "" {
		found.Message = fmt.Sprintf("ignored 1 unknown %s attribute: %s", noun, shorten(a.name))
		if of == ofLink {
			found.Message += assumeHint(shorten(a.name))
		}
	}
	text, _ := a.text()
	isLength := lengthName.MatchString(strings.Join(wordsOf(a.name), "")) // no run reads one; missing latencies have their own note
	found.OfNumbers = found.OfNumbers || IsQuantity(text) && !isLength
}

// lengthName matches a word for a link's length, a unit of length, or both.
var lengthName = regexp.MustCompile(`(?i)^(link|cable|fib(er|re))?(len(gth)?|dist(ance)?|(in)?(k?m|mi(les)?|ft|(kilo)?met(er|re)s)){1,2}$`)

// noteStatus notes a status that is off or unknown.
func (b *builder) noteStatus(a attribute, state layout.State) {
	status, _ := a.text()
	p := StatusNote(state, status)
	p.Mistake = "status:" + p.Mistake
	p.Line = a.line
	p.Message = fmt.Sprintf("the status %q %s", shorten(status), p.Message)
	if p.Refusal != "" {
		p.Refusal = fmt.Sprintf("the status %q %s", shorten(status), p.Refusal)
	}
	b.notes.Add("status", 1, p)
}

// StatusNote returns the warning about a status that is off or unknown. Stored names accept both with one mistake.
func StatusNote(state layout.State, status string) diagnostic.Diagnostic {
	shown := strings.Clone(shorten(status))
	p := diagnostic.Diagnostic{Mistake: "unknown_value", Guess: cmp.Or(shown, "no_text")}
	switch {
	case state == layout.Off:
		p.Guess = "switched_off"
		p.Message = "means that the link is switched off, so this entry adds no working link"
	case IsNothing(status):
		p.Message = "is neither up nor down; assuming that the link works"
	default:
		status = shownStatus(status)
		choice := fmt.Sprintf("choose with --assume %s or --assume %s", shell.Quote(status+"=down"), shell.Quote(status+"=up"))
		p.Message = "is neither up nor down; assuming that the link works (" + choice + ")"
		p.Refusal = "is neither up nor down; " + choice
	}
	return p
}

// shownStatus returns a status for use in an option, or a placeholder if it is too long or can't be printed.
func shownStatus(status string) string {
	if shorten(status) != status || strings.ContainsFunc(status, func(r rune) bool { return !unicode.IsGraphic(r) }) {
		return "STATUS"
	}
	return status
}

// noteAlike notes nodes whose names differ only in their typing, or in a domain. A table is refused for the former,
// because people type its names in every row, and a slip moves a link to a new node.
func (b *builder) noteAlike() {
	ids := make([]string, len(b.network.Nodes))
	for i := range ids {
		ids[i] = b.network.Nodes[i].ID
	}
	firstLine := func(id string) int { return b.names[b.byName[id]].line }
	layout.Alike(ids, b.linkedPairs, firstLine, func(mistake string, line int, message string) {
		p := diagnostic.Diagnostic{Mistake: mistake, Line: line, Message: message}
		if b.tabular && mistake == layout.SimilarNames {
			p.Refusal = message + ", so use one spelling for one node, or rename one of two"
		}
		b.notes.Add(mistake, 1, p)
	})
}

// linkedPairs yields the ends of all links, including the dead ones.
func (b *builder) linkedPairs(yield func([2]int) bool) {
	for i := range b.network.Links {
		if l := &b.network.Links[i]; !yield([2]int{l.From, l.To}) {
			return
		}
	}
	for _, d := range b.dead {
		if !yield(d.ends) {
			return
		}
	}
}

// furtherGraph notes that a file has more than one graph: several dumps of a mesh, say.
func (b *builder) furtherGraph(line int) {
	b.at = place{}
	b.notes.Add("graphs", 1, diagnostic.Diagnostic{Mistake: "further_graphs", Line: line, Message: "has more than one graph; reading only the first"})
}

// furtherDocument notes that a JSON or YAML file has more than one document.
func (b *builder) furtherDocument(line int) {
	b.notes.Add("graphs", 1, diagnostic.Diagnostic{Mistake: "further_graphs", Line: line, Message: "the file has several documents; reading only the first network"})
}
