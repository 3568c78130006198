package netfile

import (
	"fmt"
	"slices"
	"strings"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/htmlindex"

	"meshsim/internal/diagnostic"
	"meshsim/netmodel/netfile/calendar"
	"meshsim/netmodel/netfile/layout"
)

// Assumptions are how a user has ambiguous parts of a file read.
type Assumptions struct {
	Encoding encoding.Encoding // of a text without a byte order mark; nil for UTF-8

	Columns  []string // of a table without a header
	Decimal  string   // "comma" or "point"; "" as the table looks
	Dates    string   // "dmy" or "mdy" for dates such as 01/02/2026; "excel" or "none" for numbers such as 46082.5; or ""
	layout   string   // "matrix" if the table is one, however implausible
	origin   string   // "position" if a node may be at latitude and longitude 0
	units    map[key]string
	measured map[string]string // units of measures, by their names
	used     map[string]bool   // the names of the assumptions that a reader has consulted
	names    map[string]string // attributes to read as others
	statuses layout.Statuses
}

const encodingNames = "utf-8, windows-1252, iso-8859-2, shift_jis and the other WHATWG encodings"

// choice is an assumption whose value is one of a few keywords.
type choice struct {
	name, subject string
	values        []string
	field         func(*Assumptions) *string
}

var choices = []choice{
	{"layout", "the layout", []string{"matrix"}, func(a *Assumptions) *string { return &a.layout }},
	{"decimal", "the decimal mark", []string{"comma", "point"}, func(a *Assumptions) *string { return &a.Decimal }},
	{"origin", "the place at 0, 0", []string{"position"}, func(a *Assumptions) *string { return &a.origin }},
	{"dates", "the date format", []string{"dmy", "mdy", "excel", "none"}, func(a *Assumptions) *string { return &a.Dates }},
}

// AssumptionForms lists the forms that ParseAssumptions accepts, for help texts and messages.
func AssumptionForms() string {
	forms := []string{"a unit (latency=ms, loss=percent, x=km)", "another name (weight=latency_ms, x=lon)", "columns=source,target,…", "encoding=NAME"}
	forms = append(forms, "STATUS=up|down", "begins=DURATION")
	for _, c := range choices {
		forms = append(forms, c.name+"="+strings.Join(c.values, "|"))
	}
	return strings.Join(forms, "; ")
}

// SetsAside reports whether an assumption such as start=comment discards a column.
func (a *Assumptions) SetsAside(header string) bool {
	other := a.renamed(header)
	return other != header && meaningOf(ofLink, other).key == descriptive
}

// Use notes that the assumption of a name, such as "dates", has a bearing on the file.
func (a *Assumptions) Use(name string) {
	if a.used != nil {
		a.used[name] = true
	}
}

// Used reports whether one of the words of ParseAssumptions has had a bearing on the file.
func (a *Assumptions) Used(word string) bool {
	if name, state := layout.StatusAssumption(word); state != layout.Unknown {
		return a.used[name]
	}
	name, _, _ := cutAssumption(word)
	return spelled(name) == "encoding" || a.used[spelled(name)] || a.used[a.unitName(spelled(name))]
}

// unitName returns the name under which the use of a quantity's unit is noted.
func (a *Assumptions) unitName(name string) string {
	for _, of := range []owner{ofLink, ofNode} {
		if k := dictionary[of][name]; a.units[k] != "" {
			return k.String()
		}
	}
	return name
}

// renamed returns the name under which a column is read.
func (a *Assumptions) renamed(header string) string {
	if len(a.names) == 0 || a.names[spelled(header)] == "" {
		return header
	}
	a.Use(spelled(header))
	return a.names[spelled(header)]
}

// namesValue reports whether a header is that of a link's quantity, such as its latency.
func (a *Assumptions) namesValue(header string) bool {
	return quantities[meaningOf(ofLink, a.renamed(header)).key].unit != nil
}

// unitFor returns the unit that the user gives a measure under one of its names, or 0.
func (a *Assumptions) unitFor(q quantity, names ...string) int64 {
	if names[len(names)-1] == "y" {
		names = append(names, "x") // one unit serves both
	}
	for _, name := range names {
		if size, known := q.unit(a.measured[name]); known {
			a.Use(name)
			return size
		}
	}
	return 0
}

func (a *Assumptions) allowsOrigin() bool {
	a.Use("origin")
	return a.origin != ""
}

// ParseAssumptions reads words such as loss=percent. problem is that of word i.
// Columns may also be renamed to keys, which may be nil.
func ParseAssumptions(words []string, keys *Keys) (a Assumptions, i int, problem string) {
	a.units, a.names, a.measured, a.used = map[key]string{}, map[string]string{}, map[string]string{}, map[string]bool{}
	a.statuses = layout.AssumedStatuses(words)
	for i, word := range words {
		if _, state := layout.StatusAssumption(word); state != layout.Unknown {
			continue
		}
		name, value, ok := cutAssumption(word)
		name, value = strings.TrimSpace(name), strings.TrimSpace(value)
		if !ok || name == "" || value == "" {
			return a, i, "is not a valid assumption; allowed: " + AssumptionForms()
		}
		switch strings.ToLower(name) {
		case "encoding":
			if a.Encoding, _ = htmlindex.Get(value); a.Encoding == nil {
				return a, i, fmt.Sprintf("%q is not a known encoding; allowed: %s", value, encodingNames)
			}
			continue
		case "columns":
			a.Columns = strings.FieldsFunc(value, func(r rune) bool { return r == ';' || r == ',' || r == '|' })
			continue
		}
		if _, ok := calendar.ParseBegins(word); ok { // package topology applies it
			continue
		}
		renamesColumn := isEnd(value) // as in Origin=source
		if k := slices.IndexFunc(choices, func(c choice) bool { return strings.EqualFold(c.name, name) }); k >= 0 && !renamesColumn {
			c := choices[k]
			if !slices.Contains(c.values, value) {
				return a, i, fmt.Sprintf("has %q for %s; allowed: %s", value, c.subject, strings.Join(c.values, " "))
			}
			*c.field(&a) = value
			continue
		}
		if a.takeUnit(spelled(name), value) {
			continue
		}
		if meaningOf(ofLink, value).key == unknown && meaningOf(ofNode, value).key == unknown && !isColumn(value) && keys.find(value).key == "" {
			return a, i, fmt.Sprintf("has %q, which is neither a unit of %s nor a known attribute; allowed: %s", value, name, AssumptionForms())
		}
		a.names[spelled(name)] = value
	}
	return a, 0, ""
}

// cutAssumption splits NAME=MEANING. The header of an end may itself contain an equals sign.
func cutAssumption(word string) (name, meaning string, ok bool) {
	if column, end, found := strings.CutLast(word, "="); found && isEnd(end) {
		return column, end, true
	}
	return strings.Cut(word, "=")
}

// isColumn reports whether a header is that of a measure, a name or an end of a link.
func isColumn(header string) bool {
	columns := append(endColumns(endWords[0]), planeColumns...)
	for name := range measures {
		columns = append(columns, Column{Name: name})
	}
	found, _ := places(append(columns, Column{Name: "destination"}, Column{Name: "status"}), []string{header}, &Assumptions{})
	return slices.Contains(found, 0)
}

// takeUnit reports whether a value is a unit of the quantity of that name, and keeps it.
func (a *Assumptions) takeUnit(name, value string) bool {
	q, measured := measures[name]
	if slices.Contains(TimeNames, name) {
		q, measured = timeQuantity, true
	}
	if measured {
		if _, known := q.unit(value); known {
			a.measured[name] = value
			return true
		}
	}
	for _, of := range []owner{ofLink, ofNode} {
		k := dictionary[of][name]
		if q, measured := quantities[k]; measured {
			if _, known := q.unit(value); known || k == latency && value == "rtt" {
				a.units[k] = value
				return true
			}
		}
	}
	return false
}

// of is the meaning of an attribute under these assumptions.
func (a *Assumptions) of(of owner, name string) meaning {
	m := meaningOf(of, name)
	if as := meaningOf(of, a.names[spelled(name)]); as.key != unknown {
		a.Use(spelled(name))
		m = as
	}
	if a.units[m.key] != "" {
		a.Use(m.key.String())
	}
	if unit := a.units[m.key]; unit != "" && m.unit == 0 {
		if unit == "rtt" {
			return meaning{key: roundTrip, unit: 1e6, side: m.side}
		}
		m.unit, _ = quantities[m.key].unit(unit)
	}
	return m
}

// bareRates are the rates without a unit, which only the whole file tells apart.
type bareRates struct {
	bareNumbers
	slowest int64
}

func (r *bareRates) inBits() bool { return r.slowest > slow }

// bareNumbers are the first of a sort and their number.
type bareNumbers struct {
	first    diagnostic.Diagnostic
	position int // of the first, in the order of the file
	count    int
}

// countBare adds an attribute to some bare numbers.
func (b *builder) countBare(n *bareNumbers, a attribute) {
	n.count++
	if n.count == 1 {
		b.firstNumbers++
		n.position = b.firstNumbers
		n.first = b.keyed(a.remark("no_unit", ""))
	}
}

// include adds other numbers to n, which must not be empty.
func (n *bareNumbers) include(other bareNumbers) {
	if other.count > 0 && other.position < n.position {
		n.first, n.position = other.first, other.position
	}
	n.count += other.count
}

// Bare rates up to slow are taken for Mbit/s, and so are all others of their file up to
// fast: no link of a mesh carries less than 1 kbit/s.
const slow, fast = 1000, 1_000_000

// mega is the size of Mbit/s.
const mega = 1_000_000

// bareUnit is the warning about numbers without a unit. It has a guess if the data decide the unit, and a refusal
// if another unit is plausible too.
type bareUnit struct{ guess, message, refusal string }

var (
	bareMega = bareUnit{"mbit/s", "has no unit; assuming Mbit/s (--assume bandwidth=bit/s overrides this)", rateRefusal(bandwidth)}
	bareBits = bareUnit{"bit/s", "has no unit; assuming bit/s (--assume bandwidth=kbit/s overrides this)", rateRefusal(bandwidth)}
)

func rateRefusal(k key) string {
	return fmt.Sprintf("has no unit, so it may be in bit/s, kbit/s or Mbit/s; add the unit to the name, as in %[1]s_mbps "+
		"(--assume %[1]s=bit/s, --assume %[1]s=kbit/s or --assume %[1]s=Mbit/s states it too)",
		k.String()) // a direct call initializes the words first
}

// settle notes the scales of bare losses and qualities, and reads bare rates as Mbit/s when the slowest is too slow
// for any link. That reading is noted, but for rates so high that they can only be bit/s.
func (b *builder) settle() {
	b.tellScales(quality)
	b.tellScales(loss)
	switch {
	case b.confirmedRates() >= b.rates.count:
	case !b.rates.inBits():
		b.assumed(b.rates.bareNumbers, bareMega)
	case b.rates.slowest < fast:
		b.assumed(b.rates.bareNumbers, bareBits)
	}
	if !b.rates.inBits() {
		return
	}
	for e := range b.edges.all() {
		for _, v := range [2]*values{&e.there, e.back} {
			if v != nil && v.bare&HasBandwidth != 0 {
				v.bandwidth = (v.bandwidth + mega/2) / mega
			}
		}
	}
}

// assumed notes how bare numbers were read.
func (b *builder) assumed(n bareNumbers, unit bareUnit) {
	if n.count == 0 {
		return
	}
	n.first.Message = unit.message
	n.first.Guess = unit.guess
	n.first.Refusal = unit.refusal
	b.notes.Add(unit.message, n.count, n.first)
}

// meanings remembers those of the names that a file uses.
type meanings struct {
	*Assumptions
	known   [2]map[string]meaning
	keys    map[string]keyColumn // of links
	ranks   [2]map[string]int
	sources [descriptive + 1]int // the number of names that links have for each result of measuredAs
	levels  bool                 // one of the names is that of a path loss or level
}

// linkKey returns the key of [[links]] that an attribute sets.
func (b *builder) linkKey(name string) keyColumn {
	c, known := b.meanings.keys[name]
	if !known {
		c = b.rules.LinkKeys.find(b.rules.Assume.renamed(name))
		b.meanings.keys[strings.Clone(name)] = c
	}
	return c
}

func (m *meanings) find(of owner, name string) meaning {
	found, known := m.known[of][name]
	if !known {
		found = m.of(of, name)
		m.levels = m.levels || found.key == pathLoss || found.key == rssi
		m.known[of][strings.Clone(name)] = found
		if of == ofLink {
			m.sources[found.key.measuredAs()]++
		}
	}
	return found
}
