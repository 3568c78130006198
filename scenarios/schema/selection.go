package schema

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
)

// Selection stands for the links or nodes whose rows in the topology's tables have all these values, by column. An empty
// Selection stands for all, and nil means that none is given. In TOML it is a table such as { Medium = "lte" }.
type Selection map[string]string

const wantSelection = `columns and their values such as { Medium = "lte" }, or {} for all`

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

func isWhere(raw any) bool {
	table, _ := raw.(map[string]any)
	return table["where"] != nil
}

// parseWhere reads { where = … } as an entry of a list of links or nodes, which is the same text.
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

// Entry returns the selection as an entry of a list of links or nodes.
func (s Selection) Entry() string { return wherePrefix + s.String() + " }" }

// SelectionIn returns the selection that an entry of a list stands for, or nil if it is anything else.
func SelectionIn(entry string) Selection {
	if !strings.HasPrefix(entry, wherePrefix) {
		return nil
	}
	table, _ := ParseTOMLValue(entry).(map[string]any)
	s, _ := parseSelection(table["where"])
	return s
}

// formatEntries formats names and tables as a list. A single table stands alone.
func formatEntries(list []string) string {
	entries := make([]string, len(list))
	for i, entry := range list {
		entries[i] = formatEntry(entry)
	}
	if len(list) == 1 && entries[0][0] == '{' {
		return entries[0]
	}
	return "[" + strings.Join(entries, ", ") + "]"
}

func formatEntry(entry string) string {
	if s := SelectionIn(entry); s != nil {
		return s.Entry()
	}
	if random, at := FindRandom([]string{entry}); at == 0 {
		return random.String()
	}
	return Quote(entry)
}

// formatList is formatEntries with brackets even around a single table.
func formatList(list []string) string {
	if len(list) == 1 {
		return "[" + formatEntry(list[0]) + "]"
	}
	return formatEntries(list)
}
