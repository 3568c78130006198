package netfile

import (
	"regexp"
	"strings"
)

// A line of networkx's write_edgelist, such as a b {'latency': 5}, and an item of its dictionary.
var (
	listedEdge = regexp.MustCompile(`^(\([^)]*\)|[^\s,;{]+)[\s,;]+(\([^)]*\)|[^\s,;{]+)[\s,;]+\{(.*)\}$`)
	listedItem = regexp.MustCompile(`['"]([^'"]*)['"]\s*:\s*('[^']*'|"[^"]*"|\{[^}]*\}|\[[^\]]*\]|\([^)]*\)|[^,]+)`)
)

// parseEdgeList reads a text if it is an edge list of networkx.
func parseEdgeList(b *builder, text string) bool {
	if first, _, _ := strings.Cut(withoutComments(text), "\n"); !listedEdge.MatchString(strings.TrimSpace(first)) {
		return false
	}
	line := 0
	for row := range strings.Lines(text) {
		line++
		if row = strings.TrimSpace(row); row == "" || row[0] == '#' || b.full {
			continue
		}
		found := listedEdge.FindStringSubmatch(row)
		if found == nil {
			b.problem(line, "", nil, "is not an edge; allowed: two names without spaces and a dictionary, as in a b {'latency': 5}")
			continue
		}
		if rest := strings.Trim(listedItem.ReplaceAllString(found[3], ""), ", "); rest != "" {
			b.note(attribute{value: rest, line: line}.unreadable("bad_item", shorten(rest)+" is not a dictionary item"))
		}
		var attributes []attribute
		for _, item := range listedItem.FindAllStringSubmatch(found[3], -1) {
			attributes = append(attributes, attribute{item[1], strings.Trim(item[2], `'"`), line})
		}
		b.edge(attribute{"source", found[1], line}, attribute{"target", found[2], line}, line, asGraph, attributes)
	}
	return true
}
