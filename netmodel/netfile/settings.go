package netfile

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"meshsim/internal/diagnostic"
)

// Keys are the keys of a scenario's table, such as [[node]], that columns of the same names set.
type Keys struct {
	Names []string
	// Check returns the text of a cell as the key takes it, or the reason why it doesn't.
	Check func(key, text string) (value, problem string)
}

// Setting is the value of one of Keys.
type Setting struct{ Key, Value string }

// Settings are in the order of their columns.
type Settings []Setting

// Get returns the value of a key, or "".
func (s Settings) Get(key string) string {
	for _, setting := range s {
		if setting.Key == key {
			return setting.Value
		}
	}
	return ""
}

// keyAliases are further names of keys.
var keyAliases = map[string]string{
	"txpower": "power", "transmitpower": "power", "antennagain": "gain", "antenna": "gain", "hoplimit": "max_hops",
	"devicerole": "role", "noderole": "role",
}

// roleAliases maps the other roles of Meshtastic to those that relay alike.
var roleAliases = map[string]string{
	"clientmute": "mute", "routerlate": "router_late", "routerclient": "router", "repeater": "router",
	"clientbase": "client", "clienthidden": "client", "tracker": "client", "sensor": "client",
	"tak": "client", "taktracker": "client", "lostandfound": "client",
}

var keyUnit = regexp.MustCompile(`(?i)^(?:in)?(db[mi]?|m?w|k?m|[nuµm]?s|min|h|ppm|[km]?i?b|bytes|[kmg]?(?:bps|bits)|percent)$`)

// keyColumn is an attribute that sets a key. The zero value sets none.
type keyColumn struct {
	*Keys
	key, unit string
	relays    bool // it is Meshtastic's hop limit, which counts relays rather than links
}

// find returns the key that a header sets.
func (k *Keys) find(header string) keyColumn {
	const longest = 60
	if k == nil || len(header) > longest {
		return keyColumn{}
	}
	words := wordsOf(header)
	for n := len(words); n > 0; n-- {
		name, rest := strings.ToLower(strings.Join(words[:n], "")), strings.Join(words[n:], "")
		unit := keyUnit.FindStringSubmatch(rest)
		i := slices.IndexFunc(k.Names, func(key string) bool { return key == keyAliases[name] || spelled(key) == name })
		if i >= 0 && unit != nil {
			return keyColumn{Keys: k, key: k.Names[i], unit: strings.NewReplacer("percent", "%", "bits", "bit/s", "bytes", "B").Replace(unit[1])}
		} else if i >= 0 && rest == "" {
			return keyColumn{Keys: k, key: k.Names[i], relays: name == "hoplimit"}
		}
	}
	return keyColumn{}
}

// set adds the value of a cell to s. The first value of a key counts.
func (c keyColumn) set(s *Settings, a attribute, decimal Decimal, note func(diagnostic.Diagnostic)) {
	text := strings.Join(strings.Fields(decimal.plain(ascii(a))), " ")
	if IsNothing(text) {
		return
	}
	if whole, ok := wholeNumber(text); ok && whole != text {
		if _, problem := c.Check(c.key, text+c.unit); problem != "" || c.relays {
			text = whole
		}
	}
	if n, err := strconv.Atoi(text); err == nil && c.relays {
		text = strconv.Itoa(n + 1)
	} else if isNumber(text) {
		text += c.unit
	} else if c.key == "role" {
		text = cmp.Or(roleAliases[spelled(text)], text)
	}
	value, problem := c.Check(c.key, text)
	const strongest = 40 // dBm, or 10 W
	if v, err := strconv.ParseFloat(text, 64); err == nil && c.key == "power" && v > strongest {
		problem = "has no unit, and is too high for dBm; add the unit, as in the header Power (mW)"
	}
	switch before := s.Get(c.key); {
	case problem != "":
		note(a.unreadable("bad_value", problem))
	case before == "":
		*s = append(*s, Setting{c.key, value})
	case before != value:
		note(a.unreadable("conflict", "differs from an earlier value"))
	}
}

// AddKeys appends the remaining columns that set keys to Columns, and reports whether there are any.
func (t *Table) AddKeys(keys *Keys, assume *Assumptions) bool {
	for place, header := range t.Header {
		if c := keys.find(assume.renamed(header)); c.key != "" && !slices.Contains(t.Places, place) {
			t.Columns, t.Places, t.keys = append(t.Columns, Column{Name: header}), append(t.Places, place), append(t.keys, c)
		}
	}
	return len(t.keys) > 0
}

// Set adds a row's values in the columns of AddKeys to s. It passes the bad ones to note.
func (t *Table) Set(s *Settings, row Row, note func(diagnostic.Diagnostic)) {
	for i, c := range t.keys {
		column := len(t.Columns) - len(t.keys) + i
		c.set(s, attribute{t.Columns[column].Name, t.cell(row, column), row.Line}, t.Decimal, note)
	}
}
