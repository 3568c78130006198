package netfile

import (
	"path"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/netmodel"
	"meshsim/sim"
)

// Format is a kind of network file.
type Format string

// The formats, by the names that FormatOf and a user know.
const (
	GML     Format = "gml"     // Himsolt, GML: a portable graph file format, 1997
	GraphML Format = "graphml" // graphml.graphdrawing.org
	DOT     Format = "dot"     // graphviz.org/doc/info/lang.html
	CSV     Format = "csv"     // a table of links, or a matrix
	JSON    Format = "json"    // several shapes: see jsonShapes
	YAML    Format = "yaml"    // the same in YAML
	Log     Format = "log"     // what tools print: see logs

	Rocketfuel Format = "intra"  // latencies.intra and weights.intra of the Rocketfuel project
	SNDlib     Format = "sndlib" // the native format of sndlib.zib.de

	Movements Format = "movements" // any of several; read by ParseMovement, and refused by Parse
)

// format is a row of the table of formats: to add one is a row here and a file.
type format struct {
	Format
	name       string
	extensions string
	read       func(b *builder, text string)
}

var formats []format

func init() { // the readers refer to the table
	formats = []format{
		{GML, "GML", "gml", parseGML},
		{GraphML, "GraphML", "graphml", parseGraphML},
		{DOT, "DOT", "dot gv", parseDOT},
		{CSV, "CSV", "csv tsv edges edgelist", parseCSV},
		{JSON, "JSON", "json cyjs geojson", parseJSON},
		{YAML, "YAML", "yaml yml", parseYAML},
		{Rocketfuel, "Rocketfuel", "intra", parseRocketfuel},
		{SNDlib, "SNDlib", "sndlib", parseSNDlib},
		{Movements, "a movement file", "movements ns_movements tcl gpx one if wml glomo_mobility glomo_nodes", refuseMovement},
		{Log, "a log of ping, mtr or babeld", "txt log xml", parseLog},
	}
}

// maxDepth bounds how deep blocks, elements, subgraphs and lists may nest.
const maxDepth = 64

// FormatOf is the format that an extension such as ".gml" stands for.
func FormatOf(extension string) (Format, bool) {
	name := strings.ToLower(strings.TrimPrefix(extension, "."))
	for _, f := range formats {
		if slices.Contains(strings.Fields(f.extensions), name) {
			return f.Format, true
		}
	}
	return "", false
}

// Extensions are those of all formats, each with its point.
func Extensions() (all []string) {
	for _, f := range formats {
		for e := range strings.FieldsSeq(f.extensions) {
			all = append(all, "."+e)
		}
	}
	return all
}

// FormatNames are the extensions without their points, and the names of formats.
func FormatNames() (all []string) {
	for _, f := range formats {
		all = append(all, strings.Fields(f.extensions)...)
		if !slices.Contains(all, string(f.Format)) {
			all = append(all, string(f.Format))
		}
	}
	return all
}

// FormatList names the formats in a sentence: "GML, GraphML, …".
func FormatList() string {
	names := make([]string, len(formats))
	for i, f := range formats {
		names[i] = f.name
	}
	return strings.Join(names[:len(names)-1], ", ") + " or " + names[len(names)-1]
}

// IsNetworkFile reports whether a file's name has one of the extensions.
func IsNetworkFile(name string) bool {
	_, ok := FormatOf(Extension(name))
	return ok
}

// Extension returns the extension that tells a file's format: the one before .gz, if it has that.
func Extension(name string) string {
	return path.Ext(strings.TrimSuffix(strings.ToLower(strings.ReplaceAll(name, `\`, "/")), ".gz"))
}

// Network is what a file holds.
type Network struct {
	Nodes []Node // in the order of the file
	Links []Link // no direction twice, none from a node to itself
	Edges string // what the file calls an entry that gives links, or ""

	// Parallel has all entries of the pairs of nodes that have several links, including those that are in Links.
	Parallel []ParallelLink

	Levels bool // it has an attribute for path losses or levels, even if no link has a value

	Rows *LinkRows // nil without Rules.KeepRows, or if the file is no table of links

	LabelColumns []string // the attributes of links that hold text, in the order of their first text

	Dead    map[[2]int]bool   // the directions that were measured as dead, and so are not in Links
	Aliases map[string]string // node ids by the nodes' other addresses

	summary *summary
}

// Node is one node.
type Node struct {
	ID               string // that NodeID makes of the file's
	Label            string // "" when it has none
	Place            netmodel.Place
	Uplink, Downlink int64    // bit/s; 0 when it has none
	Settings         Settings // of Rules.NodeKeys

	// Of a Web4 graph; otherwise zero.
	Kind, Address string
	Capabilities  []string
}

// Link is one direction of a link, between positions of Network.Nodes. A value
// that the file does not give is not Known.
type Link struct {
	From, To  int
	Line      int // that gave it
	Entry     int // of Network.Edges that gave it
	Known     Values
	Loss      sim.Ratio
	Latency   int64     // ns, from 0 to Rules.MaxLatency
	Bandwidth int64     // bit/s, from 1 to Rules.MaxBandwidth
	Own       *OwnWords // nil: none
	Labels    *Settings // the cells of all its entries in LabelColumns, and in other unread columns; nil if it has none

	Level    int64 // in thousandths: dB of HasPathLoss, or dBm of HasRSSI
	Mirrored bool  // Level, or its absence, is that of the opposite direction
	Wired    bool  // its type is that of a tunnel or cable
}

// ParallelLink is one direction of one of several links between two nodes.
type ParallelLink struct {
	Link
	Number int // from 1, in the order of the file; both directions of a link have the same

	IsInLinks bool   // Network.Links has it for its direction
	Missing   Values // that its row of a table leaves empty, although a parallel row has them
}

// OwnWords are values of a link in the language of scenarios, or "".
type OwnWords struct {
	Latency string // that varies, and whose mean is Latency of the Link
	Queue   string

	Settings Settings // of Rules.LinkKeys
}

// Key names a value of a link in messages.
func (n *Network) Key(l *Link, value string) string { return place{n.Edges, l.Entry}.key(value) }

// Values is a set of values of a link.
type Values uint8

// The values that a file may give.
const (
	HasLatency Values = 1 << iota
	HasLoss
	HasBandwidth
	HasPathLoss
	HasRSSI // the level that was measured at the receiver
)

// Bare is a value that stood without quotes.
type Bare string

// Rules bound what Parse accepts.
type Rules struct {
	CheckID      func(id string) (problem string)     // "" for a good id
	Suggest      func(id string, ids []string) string // words that follow on an unknown id
	MaxNodes     int
	MaxLinks     int   // entries, or pairs of them, before any are merged
	Latency      int64 // ns, of links without; the quickest of parallel links stays
	MaxLatency   int64 // ns
	MaxBandwidth int64 // bit/s
	ZeroLatency  bool  // a latency of 0 stays 0, instead of becoming 1 ns

	// SeparateMedia is set if tunnels and cables become wires beside radio links. Their values are then never combined.
	SeparateMedia bool

	// Radios is set if the links are radio links, apart from the wires of SeparateMedia. Those are never parallel.
	Radios bool

	// KeepRows asks for Network.Rows.
	KeepRows bool

	// Lenient turns the refusal of an implausible layout into a warning.
	Lenient bool

	// NamedLatencies is set if the file's name has the word "latencies". Nothing else tells
	// Rocketfuel's latencies from its weights.
	NamedLatencies bool

	// Assume is how the user has ambiguous numbers read.
	Assume Assumptions

	// Distribution is the mean of a latency that is written as in a scenario, such as
	// { uniform = { … } }, and CheckQueue says what is wrong with a queue; nil refuses
	// all.
	Distribution func(text string) (mean int64, problem string)
	CheckQueue   func(text string) (problem string)

	// NodeKeys and LinkKeys are the keys that further columns may set; nil: none.
	NodeKeys, LinkKeys *Keys

	// For positions and movement. All are optional.
	Linked         map[string]bool // the ids by which links refer to the nodes
	Members        *Members        // gets the rows of a table of sites
	AllowsUnplaced bool            // such a table needs no coordinates
	Origin         netmodel.Place  // on Earth: the centre of the projection of tracks; default: the first position
	Range          int64           // µm within which nodes will be linked
	Absences       bool            // nodes will be absent before their first records

	// Report takes each problem as it is found; false ends the reading.
	Report func(diagnostic.Diagnostic) bool

	// Label is a label as it is kept, and what is to be said of that, or ""; nil
	// keeps all.
	Label func(text string) (label, problem string)

	summary *summary // is filled in by the readers
}

func (r *Rules) checkQueue(text string) string {
	if r.CheckQueue == nil {
		return "is not known"
	}
	return r.CheckQueue(text)
}

// NoNodes is the message on a network without nodes.
const NoNodes = "has no nodes; allowed: at least one"

// Parse reads the Text of a file. What has a problem is left out of the network, so that the
// rest can be checked; problems come in the order in which they are found.
func Parse(as Format, text string, rules Rules) *Network {
	b := newBuilder(rules)
	if b.checkNotEmpty(text) {
		if k := recognise(text); k != nil && len(rules.Assume.Columns) == 0 && !rules.Lenient {
			b.stop(1, "%s", k.refusalAs(as))
		} else {
			b = b.readSettled(as, text)
		}
		b.finish()
	}
	b.summarizeAttributes()
	network := b.network
	network.summary = b.rules.summary
	return &network // not a part of b, which would stay
}

// checkNotEmpty reports an empty text, and then returns false.
func (b *builder) checkNotEmpty(text string) bool {
	if strings.TrimSpace(text) == "" {
		b.problem(1, "", nil, "is empty; allowed: a network with at least one node")
	}
	return !b.wrong
}

// read passes a text to the format's reader.
func (f Format) read(b *builder, text string) {
	i := slices.IndexFunc(formats, func(row format) bool { return row.Format == f })
	if i < 0 {
		panic("netfile: format " + string(f))
	}
	formats[i].read(b, text)
}
