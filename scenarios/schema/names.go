package schema

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// rangeError is the error for an invalid range of ids.
type rangeError struct{ error }

// expandRanges replaces each range of ids, such as "n3..n9", by its ids. A text is a range
// if both ends consist of the same prefix and a number.
func expandRanges(ids []string) ([]string, error) {
	if !slices.ContainsFunc(ids, func(id string) bool { return strings.Contains(id, "..") }) {
		return ids, nil
	}
	var all []string
	for _, id := range ids {
		expanded, err := ExpandRange(id)
		if err != nil {
			return nil, rangeError{err}
		}
		all = append(all, expanded...)
	}
	return all, nil
}

// exceptMark is the first entry of a list that names the nodes that are left out.
const exceptMark = "{ all_but }"

// AllBut returns the list that stands for all nodes except the given ones:
// NodeList(AllBut("n0")), NodeSet{IDs: AllBut("n0")}. In TOML it is { all_but = ["n0"] }.
func AllBut(ids ...string) []string { return append([]string{exceptMark}, ids...) }

// Excepted reports whether a list is one of AllBut, and returns the ids left out.
func Excepted[L ~[]string](list L) (ids L, ok bool) {
	if len(list) == 0 || list[0] != exceptMark {
		return nil, false
	}
	return list[1:], true
}

// nodeForms are the ways to write a set of nodes.
const nodeForms = `an id, "honest", "adversaries", { where = {…} }, a list of these, "*", { random = N } or { all_but = [ids] }`

// parseNodeTable reads { random = N }, { where = … } or { all_but = … } as a list.
func parseNodeTable(table map[string]any) ([]string, error) {
	if isWhere(table) {
		entry, err := parseWhere(table)
		return []string{entry}, err
	}
	raw, given := table["all_but"]
	if !given {
		keys := strings.Join(SortedKeys(table), " ")
		if keys != "random" && keys != "among random" {
			return nil, errors.New("is a table with keys other than random, where or all_but")
		}
		random, err := parseRandomNodes(table)
		return []string{random.String()}, err
	}
	if len(table) != 1 {
		return nil, errors.New("can't combine all_but with other keys")
	}
	if _, isName := raw.(string); isName || isWhere(raw) {
		raw = []any{raw}
	}
	list, ok := raw.([]any)
	if !ok {
		return nil, errors.New("all_but is " + typeName(raw))
	}
	ids, err := stringList(list)
	if err != nil {
		return nil, fmt.Errorf("all_but %w", err)
	}
	if slices.Contains(ids, Everyone) {
		return nil, errors.New("all_but has \"*\", which excludes every node")
	}
	return AllBut(ids...), nil
}
