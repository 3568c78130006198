package schema

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"meshsim/internal/text/suggest"
)

// Drawn returns the entry that stands for n randomly drawn nodes in a NodeList, n pairs
// of nodes in a LinkSet, or n groups in a Partition: NodeList{Drawn(3)},
// [][]string{{Drawn(2)}}. Except in a NodeList, it must be the only entry. The members
// are drawn once per run. In TOML it is { random = 3 }.
func Drawn(n int64) string { return fmt.Sprintf("{ random = %d }", n) }

// DrawnCount reports whether a list consists of a Drawn entry, and its count.
func DrawnCount[L ~[]string](list L) (n int64, ok bool) {
	if len(list) != 1 {
		return 0, false
	}
	rest, ok := strings.CutPrefix(list[0], "{ random = ")
	digits, closed := strings.CutSuffix(rest, " }")
	if !ok || !closed {
		return 0, false
	}
	n, err := strconv.ParseInt(digits, 10, 64)
	return n, err == nil && n > 0
}

func DrawnGroups(groups [][]string) (n int64, ok bool) {
	if len(groups) != 1 {
		return 0, false
	}
	return DrawnCount(groups[0])
}

// IsDrawn reports whether a list consists of { random = N } or { random = "20%" }.
func IsDrawn(names ...string) bool {
	random, at := FindRandom(names)
	return len(names) == 1 && at == 0 && random.Among == ""
}

func parseGroups(raw any) ([][]string, error) {
	if table, ok := raw.(map[string]any); ok {
		if _, isText := table["random"].(string); isText {
			return nil, errors.New("random is the number of groups, so it must be a whole number")
		}
		n, err := parseDrawn(table)
		return [][]string{{Drawn(n)}}, err
	}
	list, ok := raw.([]any)
	if !ok {
		return nil, errors.New("is " + typeName(raw))
	}
	groups := make([][]string, len(list))
	for i, raw := range list {
		text, _ := raw.(string)
		if isSetOrRange(text) || isWhere(raw) { // not a single id: ["a", "b"] may well be meant as one group
			raw = []any{raw}
		} else if first, last, ok := suggest.Range(text); ok {
			return nil, fmt.Errorf("entry %d is not a range%s", i, suggest.Hint(Shorten(first+".."+last)))
		}
		entries, ok := raw.([]any)
		if !ok {
			return nil, fmt.Errorf("entry %d is %s", i, typeName(raw))
		}
		if len(entries) == 0 {
			continue
		}
		ids, err := stringList(entries)
		if err != nil {
			return nil, fmt.Errorf("group %d: %w", i, err)
		}
		groups[i] = ids
	}
	return groups, nil
}

func isSetOrRange(text string) bool {
	ids, err := ExpandRange(text)
	isRange := err != nil || ids[0] != text
	return isRange || text == Everyone || text == Honest || text == Adversaries
}

func formatGroups(groups [][]string) string {
	if n, ok := DrawnGroups(groups); ok {
		return Drawn(n)
	}
	lists := make([]string, len(groups))
	for i, ids := range groups {
		lists[i] = formatList(ids)
	}
	return "[" + strings.Join(lists, ", ") + "]"
}
