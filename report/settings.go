package report

import (
	"strconv"
	"strings"
)

// setting is a key of a scenario by its path, with its value as TOML.
type setting struct{ path, value string }

// settings are those of a scenario as meshsim writes it: a key a line, lists of tables
// over several. Entries are called by their names, where they have one, so that another
// entry before them changes nothing.
func settings(toml string) []setting {
	var all []setting
	table, first := "", 0 // of the entry at hand: its path, and where its settings begin
	counts := map[string]int{}
	lines := strings.Split(toml, "\n")
	for i := 0; i < len(lines); i++ {
		line := lines[i]
		switch {
		case line == "" || line[0] == '#':
			continue
		case strings.HasPrefix(line, "[["):
			name := strings.Trim(line, "[]")
			table, first = name+"["+strconv.Itoa(counts[name])+"]", len(all)
			counts[name]++
			continue
		case line[0] == '[':
			table, first = strings.Trim(line, "[]"), len(all)
			continue
		}
		key, value, _ := strings.Cut(line, " = ")
		for value == "[" || strings.HasPrefix(value, "[\n") && lines[i] != "]" {
			if i++; i == len(lines) {
				break
			}
			value += "\n" + lines[i]
		}
		if name, err := strconv.Unquote(value); err == nil && (key == "name" || key == "id") && strings.HasSuffix(table, "]") && len(all) == first {
			table = table[:strings.LastIndexByte(table, '[')] + " “" + name + "”"
			all = append(all, setting{table, "present"})
			continue
		}
		if table == "record" || strings.HasPrefix(table, "record.") { // a failure file's result is no setting
			continue
		}
		path := key
		if table != "" {
			path = table + "." + key
		}
		all = append(all, setting{path, strings.Join(strings.Fields(value), " ")})
	}
	return all
}
