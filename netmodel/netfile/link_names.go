package netfile

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/netmodel/netfile/layout"
)

// This file decides whether two entries between the same nodes are one link or two.
// Names tell links apart, and measurements don't.

// role is what a column says about the identity of a link.
type role uint8

const (
	textRole   role = iota
	idRole          // it names the link
	rowIDRole       // likewise, but it may only number the rows of a table that has other ids, or measurements
	portRole        // it names the interface at one end
	numberRole      // it numbers or dates measurements
)

var (
	linkNameHeader = regexp.MustCompile(`^(key|(link|cable|line|circuit|edge)(id|no|nr|number|name)?)$`)
	sampleHeader   = regexp.MustCompile(`^((samples?|hour|measurement|trial|attempt|run|seq|sequence)(id|no|nr|number)?|` +
		`(measured|sampled|tested)(at|on))$`)

	// portNameHeader doesn't match a counter, such as port_errors.
	portNameHeader = regexp.MustCompile(`^(` + endWord + `)*(ports?|interface|iface|intf|ifname)(name|id|no|nr|number|` + endWord + `)*$`)
)

const endWord = `source|src|target|dst|dest|destination|from|to|local|remote|peer|neighbou?r|` +
	`head|tail|side|end|site|node|device|switch|router|[abz12]`

// maxInterfaceNumber separates the ports of devices from those of TCP and UDP, which change between measurements.
const maxInterfaceNumber = 1023

func roleOf(header string) role {
	switch name := spelled(header); {
	case name == "id":
		return rowIDRole
	case linkNameHeader.MatchString(name):
		return idRole
	case sampleHeader.MatchString(name):
		return numberRole
	case portNameHeader.MatchString(name):
		return portRole
	}
	return textRole
}

// portsAt returns the attributes for the ports at the two ends of a link, as far as it has any.
func portsAt(ports [2]string, line int) (attributes []attribute) {
	for i, name := range [2]string{"source_port", "target_port"} {
		if ports[i] != "" {
			attributes = append(attributes, attribute{name, ports[i], line})
		}
	}
	return attributes
}

// isLog reports whether the rows of a table are measurements, whose texts describe the moment and not the link.
func (b *builder) isLog() bool { return b.timed() || b.tabular && b.hasSampleNumbers }

// linkName is what tells one direction of a link from those of parallel links.
type linkName struct {
	ids, texts []string // sorted
	ports      []string // beginning with the sender's
	bandwidth  int64    // 0 if it is missing or measured
}

// nameOf returns the name of an entry, or of its reverse direction.
func (b *builder) nameOf(v *values, isReverse bool) (name linkName) {
	var ports Settings
	var rowIDs []string
	for _, cell := range v.labels.all() {
		value := layout.PlainName(cell.Value)
		switch c := b.labelColumns[cell.Key]; {
		case c.role == idRole:
			name.ids = append(name.ids, value)
		case c.role == rowIDRole:
			rowIDs = append(rowIDs, value)
		case c.role == portRole:
			if number, _ := natural(value); number <= maxInterfaceNumber {
				ports = append(ports, Setting{cell.Key, value})
			}
		case c.isLabel && !b.isLog() && !(c.isDecoration && IsQuantity(cell.Value)):
			name.texts = append(name.texts, strings.FieldsFunc(value, IsListSeparator)...)
		}
	}
	if name.ids == nil && !b.isLog() || !b.tabular {
		name.ids = append(name.ids, rowIDs...)
	}
	slices.SortFunc(ports, func(x, y Setting) int { return strings.Compare(x.Key, y.Key) })
	for _, port := range ports {
		name.ports = append(name.ports, port.Value)
	}
	if isReverse {
		slices.Reverse(name.ports)
	}
	if v.words != nil && v.words.Settings.Get("wired") == "true" {
		name.texts = append(name.texts, "wired")
	}
	if !b.isLog() && !b.hasThroughput {
		name.bandwidth = v.bandwidth
	}
	slices.Sort(name.ids)
	slices.Sort(name.texts)
	return name
}

// sharesIDs reports whether both have ids, which then decide alone.
func (n linkName) sharesIDs(other linkName) bool { return n.ids != nil && other.ids != nil }

// isSame reports whether two entries of one direction are the same link.
func (n linkName) isSame(other linkName) bool {
	if n.sharesIDs(other) {
		return slices.Equal(n.ids, other.ids)
	}
	sameBandwidth := n.bandwidth == other.bandwidth || n.bandwidth == 0 || other.bandwidth == 0
	return sameBandwidth && n.fitsPorts(other) && slices.Equal(n.texts, other.texts)
}

// fitsOpposite reports whether an entry and the reverse of an opposite one may be one link. Its directions often differ
// in their bandwidths, and only one may have a remark.
func (n linkName) fitsOpposite(other linkName) bool {
	if n.sharesIDs(other) {
		return slices.Equal(n.ids, other.ids)
	}
	return n.fitsPorts(other) && eitherIncludes(n.texts, other.texts)
}

// fitsPorts allows one entry to omit a port.
func (n linkName) fitsPorts(other linkName) bool {
	if len(n.ports) == len(other.ports) {
		return slices.Equal(n.ports, other.ports)
	}
	return eitherIncludes(n.ports, other.ports)
}

func eitherIncludes(x, y []string) bool {
	includes := func(all, some []string) bool {
		return !slices.ContainsFunc(some, func(value string) bool { return !slices.Contains(all, value) })
	}
	return includes(x, y) || includes(y, x)
}

// refuseOppositeNames refuses a row whose name fits no opposite row, since they may be one link or two.
// That is no question in a table that has a row for each direction, or for radios, which are never parallel.
func (b *builder) refuseOppositeNames() {
	if !b.tabular && !b.records || b.network.Levels {
		return
	}
	hasNames := len(b.labelColumns) > 0
	for e := range b.edges.all() {
		hasNames = hasNames || e.there.isWire()
	}
	rows := map[[2]int32][]*edge{}
	for e := range b.edges.all() {
		if hasNames && e.way == asGraph && e.there.works() && len(rows[e.ends]) < maxParallel {
			rows[e.ends] = append(rows[e.ends], e)
		}
	}
	var doubtful []*edge
	mixed := map[[2]int32]bool{} // the pairs that look like a wire and its backup
	for e := range b.edges.all() {
		opposites := rows[reversed(e.ends)]
		if len(opposites) == 0 || !slices.Contains(rows[e.ends], e) || !rows[e.ends][0].follows(opposites[0]) {
			continue
		}
		name := b.nameOf(&e.there, false)
		isOtherLink := func(opposite *edge) bool { // a wire and its backup
			return e.there.isWire() != opposite.there.isWire() && !e.there.sameNumbers(&opposite.there) && !b.rules.SeparateMedia
		}
		isExplained := func(opposite *edge) bool {
			isOtherMedium := b.rules.SeparateMedia && opposite.there.wired != e.there.wired // see isSuperseded
			isRadio := b.rules.Radios && !(b.rules.SeparateMedia && e.there.wired)
			return isOtherMedium || isRadio || !isOtherLink(opposite) && name.fitsOpposite(b.nameOf(&opposite.there, true))
		}
		if !slices.ContainsFunc(opposites, isExplained) {
			doubtful = append(doubtful, e)
			if isOtherLink(opposites[0]) {
				mixed[[2]int32{min(e.ends[0], e.ends[1]), max(e.ends[0], e.ends[1])}] = true
			}
		}
	}
	if len(doubtful) == 0 || b.listsBothDirections(len(mixed)) {
		return
	}
	const doubt = "has another name than the opposite entry; "
	const advice = "in a column direction, write both if they are two links, or forward if they are the two directions of one"
	for _, e := range doubtful {
		b.at = place{b.network.Edges, int(e.entry)}
		b.note(diagnostic.Diagnostic{Mistake: "two_media", Line: int(e.line),
			Message: doubt + "assuming one link (" + advice + ")", Refusal: doubt + advice})
	}
}

func (e *edge) follows(other *edge) bool {
	return cmp.Or(e.line-other.line, e.entry-other.entry) > 0
}
