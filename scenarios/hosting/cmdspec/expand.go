package cmdspec

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"meshsim/scenarios/schema"
)

// maxText limits an expanded text, since a list multiplies its template by the number of nodes.
const maxText = 16 << 20

var errTooLong = fmt.Errorf("is too long with its placeholders expanded; allowed: at most %d MiB", maxText>>20)

// Scope holds the values of placeholders. Nodes are indexes into IDs.
type Scope struct {
	IDs     []string
	IP      func(node int) string
	Linked  func(from, to int) bool // if nil, all nodes are neighbours
	Servers []int
	Self    int
	N       int // the number of this start of the command, from 1
}

// NewScope returns the scope of the first node. Copy it, and set Self and N.
func NewScope(s *schema.Scenario, ids []string, ip func(node int) string) Scope {
	scope := Scope{IDs: ids, IP: ip, N: 1}
	specOf := Index(s)
	for i, id := range ids {
		if spec := specOf(id); spec != nil && !spec.IsClient() {
			scope.Servers = append(scope.Servers, i)
		}
	}
	return scope
}

// Text expands the placeholders in a text. Errors read as the predicate of a key.
func (s Scope) Text(template string) (string, error) {
	parts, _, err := s.parse(template, false)
	if err != nil {
		return "", err
	}
	return s.expand(parts)
}

// Args expands the words of a command. A word such as {peers...:-join={ip}} becomes one word per node.
func (s Scope) Args(templates []string) (args []string, err error) {
	for _, template := range templates {
		parts, _, err := s.parse(template, false)
		if err != nil {
			return nil, err
		}
		words := []string{""}
		if len(parts) == 1 && parts[0].spread {
			words, err = s.items(parts[0])
		} else {
			words[0], err = s.expand(parts)
		}
		if err != nil {
			return nil, err
		}
		args = append(args, words...)
	}
	return args, nil
}

func (s Scope) expand(parts []part) (string, error) {
	var b strings.Builder
	for _, p := range parts {
		value, err := s.value(p)
		if err != nil {
			return "", err
		}
		if b.Len()+len(value) > maxText {
			return "", errTooLong
		}
		b.WriteString(value)
	}
	return b.String(), nil
}

func (s Scope) value(p part) (string, error) {
	switch p.name {
	case "":
		return p.text, nil
	case "id":
		return s.IDs[s.Self], nil
	case "index":
		return strconv.Itoa(s.Self), nil
	case "n":
		return strconv.Itoa(s.N), nil
	case "ip":
		if p.text == "" {
			return s.IP(s.Self), nil
		}
		if node := slices.Index(s.IDs, p.text); node >= 0 {
			return s.IP(node), nil
		}
		return "", fmt.Errorf("asks for the address of %s, which is not a node", schema.RenderValue(p.text))
	}
	if p.spread {
		return "", errors.New("has {" + p.name + "...}, which must be a whole argument of a command")
	}
	items, err := s.items(p)
	return strings.Join(items, p.text), err
}

// items expands a list's template for each of its nodes.
func (s Scope) items(list part) (items []string, err error) {
	size, each := 0, s
	for _, node := range s.Servers {
		if !s.includes(list.name, node) {
			continue
		}
		each.Self = node
		item, err := each.expand(list.item)
		if err != nil {
			return nil, err
		}
		if size += len(item) + len(list.text); size > maxText {
			return nil, errTooLong
		}
		items = append(items, item)
	}
	return items, nil
}

func (s Scope) includes(list string, server int) bool {
	if list == "neighbours" && s.Linked != nil {
		return s.Linked(s.Self, server)
	}
	return list == "servers" || server != s.Self
}
