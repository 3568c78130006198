package cmdspec

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"meshsim/scenarios/schema"
)

// A part of a template is a text or a placeholder.
type part struct {
	name string // of the placeholder; "" for a text
	text string // the text, the node of {ip:NODE}, or the separator of a list

	item   []part // a list's template for each node
	spread bool   // each item of the list is an argument of its own
}

const literalBrace = "{{}"

var (
	lists   = []string{"servers", "peers", "neighbours"}
	scalars = []string{"id", "ip", "index", "n"}

	// opening matches a name, a list's separator or dots, and a closing brace or a colon with the next character unless that is a space.
	opening = regexp.MustCompile(`^\{([A-Za-z]\w*)(\([^(){}]*\)|\.\.\.)?(\}|:\S?)`)

	// spacedList matches text that is either YAML, or a list whose template begins with white space.
	spacedList = regexp.MustCompile(`\{(` + strings.Join(lists, "|") + `):\s[^}]*\{(id|ip|index)\}`)
)

// AmbiguousList returns the name of a list that a template seems to use, but that stays text, or "" if there is none.
func AmbiguousList(template string) string {
	for _, m := range spacedList.FindAllStringSubmatch(template, -1) {
		hasInnerList := slices.ContainsFunc(lists, func(name string) bool { return strings.Contains(m[0][1:], "{"+name) })
		if !hasInnerList {
			return m[1]
		}
	}
	return ""
}

// parse splits a template into parts. In a list, it stops after the list's closing brace, and returns the rest.
func (s Scope) parse(text string, inList bool) (parts []part, rest string, err error) {
	depth := 0 // of braces that are text
	for at := 0; at < len(text); {
		p, size := part{text: text[at : at+1]}, 1
		switch {
		case strings.HasPrefix(text[at:], literalBrace):
			size = len(literalBrace)
			depth++
		case text[at] == '{' && s.isPlaceholder(text[:at], text[at:]):
			if p, rest, err = s.parsePlaceholder(text[at:], inList); err != nil {
				return nil, "", err
			}
			size = len(text) - at - len(rest)
		case text[at] == '{':
			depth++
		case text[at] == '}' && inList && depth == 0:
			return parts, text[at+1:], nil
		case text[at] == '}':
			depth--
		default:
			if size = strings.IndexAny(text[at:], "{}"); size < 0 {
				size = len(text) - at
			}
			p.text = text[at : at+size]
		}
		parts, at = append(parts, p), at+size
	}
	if inList {
		return nil, "", errors.New("has a list of nodes without a closing brace")
	}
	return parts, "", nil
}

// isPlaceholder tells placeholders, including misspelt ones, from the braces of other languages, such as
// {"a":1}, {port:80}, ${HOME} and {{end}}.
func (s Scope) isPlaceholder(before, text string) bool {
	m := opening.FindStringSubmatch(text)
	if m == nil {
		return false
	}
	name, hasOption, end := m[1], m[2] != "", m[3]
	isList := slices.Contains(lists, name)
	switch {
	case end == ":": // as in YAML, whose keys have no separator or dots
		isMisspelt := schema.Nearest(name, lists) != ""
		return hasOption && (isList || isMisspelt)
	case isList, slices.Contains(scalars, name):
		return true
	case strings.HasSuffix(before, "$"), strings.HasSuffix(before, "{"):
		return false
	}
	return end == "}" || hasOption || schema.Nearest(name, append([]string{"ip"}, lists...)) != ""
}

func (s Scope) parsePlaceholder(text string, inList bool) (p part, rest string, err error) {
	m := opening.FindStringSubmatch(text)
	name, option, closed := m[1], m[2], m[3] == "}"
	p, rest = part{name: name}, text[len(name)+len(option)+2:]
	switch isList := slices.Contains(lists, name); {
	case isList && inList:
		return p, "", errors.New("has a list of nodes inside another")
	case isList:
		p.text, p.spread, p.item = ",", option == "...", []part{{name: "id"}}
		if strings.HasPrefix(option, "(") {
			p.text = strings.Trim(option, "()")
		}
		if !closed {
			p.item, rest, err = s.parse(rest, true)
		}
		return p, rest, err
	case name == "args":
		return p, "", errors.New("has {args}, which is allowed only once, as a whole argument in the command of a crash")
	case option != "":
	case closed && slices.Contains(scalars, name):
		return p, rest, nil
	case name == "ip":
		if p.text, rest, closed = strings.Cut(rest, "}"); closed && p.text != "" {
			return p, rest, nil
		}
	}
	written, _, _ := strings.Cut(text, "}")
	return p, "", fmt.Errorf("has the unknown placeholder %s; allowed: {id} {ip} {index} {n} {ip:NODE} {servers:TEXT} "+
		"{peers:TEXT} {neighbours:TEXT}, and %s for a literal {", schema.RenderValue(written+"}"), literalBrace)
}
