package schema

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
)

// Selection stands for the links whose rows in the topology's file have all these values, by column. An empty
// Selection stands for all links, and nil means that none is given. In TOML it is a table such as { Medium = "lte" }.
type Selection map[string]string

const wantSelection = `columns and their values such as { Medium = "lte" }, or {} for all links`

func parseSelection(raw any) (Selection, error) {
	table, ok := raw.(map[string]any)
	if !ok {
		return nil, errors.New("is " + typeName(raw))
	}
	s := Selection{}
	for _, column := range SortedKeys(table) {
		switch value := table[column].(type) {
		case string:
			s[column] = value
		case int64:
			s[column] = strconv.FormatInt(value, 10)
		default:
			return nil, fmt.Errorf("has %s for the column %s", typeName(value), Quote(Shorten(column)))
		}
	}
	return s, nil
}

// String returns the selection as TOML.
func (s Selection) String() string {
	if len(s) == 0 {
		return "{}"
	}
	var pairs []string
	for _, column := range SortedKeys(s) {
		pairs = append(pairs, JoinKey("", column)+" = "+Quote(s[column]))
	}
	return "{ " + strings.Join(pairs, ", ") + " }"
}

const wherePrefix = "{ where = "

// parseWhere reads { where = … } as an entry of a LinkSet, which is the same text.
func parseWhere(table map[string]any) (entry string, err error) {
	if len(table) != 1 || table["where"] == nil {
		return "", errors.New("is a table with keys other than where")
	}
	s, err := parseSelection(table["where"])
	if err != nil {
		return "", advisef("where %v; allowed: %s", err, wantSelection)
	}
	return s.Entry(), nil
}

// Entry returns the selection as an entry of a LinkSet.
func (s Selection) Entry() string { return wherePrefix + s.String() + " }" }

// SelectionIn returns the selection that an entry of a LinkSet stands for, or nil if it is anything else.
func SelectionIn(entry string) Selection {
	if !strings.HasPrefix(entry, wherePrefix) {
		return nil
	}
	table, _ := ParseTOMLValue(entry).(map[string]any)
	s, _ := parseSelection(table["where"])
	return s
}

// formatEntries formats names and selections as a list. A single selection stands alone.
func formatEntries(links []string) string {
	entries := make([]string, len(links))
	for i, entry := range links {
		s := SelectionIn(entry)
		if s == nil {
			entries[i] = Quote(entry)
			continue
		}
		entries[i] = s.Entry()
		if len(links) == 1 {
			return entries[i]
		}
	}
	return "[" + strings.Join(entries, ", ") + "]"
}
