package netfile

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
)

// attribute is one name with its value.
type attribute struct {
	name  string
	value any // a string, a Bare word, or nil for what is no scalar
	line  int
}

// builder puts a Network together for any of the readers.
type builder struct {
	rules      Rules
	network    Network
	full       bool           // enough problems, or a bound was passed: nothing more is read
	wrong      bool           // a problem that is no warning was found
	byName     map[string]int // ids that were met, to names
	names      []name
	edges      edges
	directed   bool      // edges that do not say go one way
	endNames   [2]string // of edges, in messages
	implied    bool      // an edge makes the nodes that it names
	listed     bool      // those that it makes are worth a note: the file has a list of nodes
	counted    bool      // edges may name nodes by their position in the list
	tabular    bool      // the edges are rows of a table, so a,b and b,a are the two directions of one link
	records    bool      // likewise for a bare JSON list of links
	timeTitles []string  // the headers of the table's time and date columns
	asymmetric bool      // some row gives its two directions different values
	oneWayETX  bool      // as in batman-adv, whose metric leaves out the acknowledgement
	babelCosts bool      // the attribute cost is Babel's metric
	decimal    Decimal   // how numbers are written
	at         place     // what is read, for the keys of problems

	shares       []*shareColumn
	shareNames   map[string]*shareColumn  // by the names of attributes
	evidence     map[string]*unitEvidence // likewise
	firstNumbers int                      // that countBare has recorded
	guesses      guesses
	syntax       syntax
	previews     bool // this is the first reading, which endPreview may stop
	restarts     bool // endPreview has stopped it

	labelColumns     map[string]*labelColumn // by name
	hasSampleNumbers bool                    // a column numbers the measurements
	hasThroughput    bool                    // the bandwidths are measured
	isJSON           bool                    // or YAML

	halves    map[half][]int // to indexes in edges
	hasIDs    bool           // some of those have an id
	hasMedia  bool           // some have a known medium
	meanings  meanings
	rates     bareRates
	levels    map[int32]levelSum  // by index in network.Links
	losses    map[int32]levelSum  // likewise
	means     map[int32]linkMeans // likewise
	twins     map[int32]*twins    // likewise, for the first link of a direction that has several entries
	borrowed  []bool              // likewise: the values are those of the opposite direction
	isReverse []bool              // likewise: it runs from the second end of its first entry
	notes     Notes

	dead  []deadDirection
	wires map[[2]int]bool // the pairs with a tunnel or cable; false if it loses everything

	plane               []planePoint
	located, impossible int // nodes with a latitude and longitude, and those that can't be
}

// name is an id that was met: of a node, or in an edge.
type name struct {
	id   string
	text string // as the file spells it, if that differs
	node int    // in network.Nodes; −1 while it is not declared
	line int    // where it was met first
	told bool   // that it collides with another
}

// spelling returns the name as the file has it.
func (n *name) spelling() string { return cmp.Or(n.text, n.id) }

// place is an entry of a list of the file. A file may be one line, so that the line
// tells nothing.
type place struct {
	list  string // "" outside of any
	index int
}

// key is the place of an attribute of the entry, or of the entry itself.
func (p place) key(attribute string) string {
	switch {
	case p.list == "":
		return attribute
	case attribute == "":
		return fmt.Sprintf("%s[%d]", p.list, p.index)
	}
	return fmt.Sprintf("%s[%d].%s", p.list, p.index, attribute)
}

func newBuilder(rules Rules) *builder {
	b := &builder{rules: rules, byName: map[string]int{}, wires: map[[2]int]bool{}, endNames: [2]string{"source", "target"}}
	b.rules.summary, b.losses = cmp.Or(rules.summary, &summary{}), map[int32]levelSum{}
	b.means, b.twins = map[int32]linkMeans{}, map[int32]*twins{}
	b.shareNames = map[string]*shareColumn{}
	b.labelColumns = map[string]*labelColumn{}
	b.evidence = map[string]*unitEvidence{}
	b.meanings.ranks = [2]map[string]int{{}, {}}
	b.meanings.Assumptions = &b.rules.Assume
	b.meanings.known, b.meanings.keys, b.levels = [2]map[string]meaning{{}, {}}, map[string]keyColumn{}, map[int32]levelSum{}
	return b
}

// problem reports what is wrong.
func (b *builder) problem(line int, key string, value any, format string, args ...any) {
	b.wrong = true
	b.report(b.keyed(diagnostic.Diagnostic{Line: line, Key: key, RawValue: value, Message: fmt.Sprintf(format, args...)}))
}

func (b *builder) report(p diagnostic.Diagnostic) {
	if !b.full && !b.rules.Report(p) {
		b.full = true
	}
}

// stop is a problem after which nothing more is read.
func (b *builder) stop(line int, format string, args ...any) {
	if !b.full {
		b.problem(line, "", nil, format, args...)
	}
	b.full = true
}

// limit is stop for more than a file may hold.
func (b *builder) limit(line int, what string, most int) {
	b.at = place{}
	b.stop(line, "has more than %d %s; allowed: at most %d", most, what, most)
}

// id is the node id that a value stands for, or "" after a problem.
func (b *builder) id(a attribute) (id, text string) {
	text, ok := a.text()
	if !ok {
		b.problem(a.line, a.name, nil, "is not a string or a number; allowed: a node id")
		return "", ""
	}
	id, _ = NodeID(text)
	if problem := b.rules.CheckID(id); problem != "" {
		b.problem(a.line, a.name, a.value, "%s", problem)
		return "", ""
	}
	return id, text
}

// meet numbers a name; −1 after a problem.
func (b *builder) meet(a attribute) int {
	id, text := b.id(a)
	if id == "" {
		return -1
	}
	i, known := b.byName[id]
	if !known {
		id = strings.Clone(id) // else it would hold the whole file
		b.byName[id] = len(b.names)
		met := name{id: id, node: -1, line: a.line}
		if text != id {
			met.text = strings.Clone(text)
		}
		b.names = append(b.names, met)
		return len(b.names) - 1
	}
	old := &b.names[i]
	if other := old.spelling(); text == other || slices.Equal(strings.Fields(text), strings.Fields(other)) { // blanks are of many kinds
		return i
	}
	if !old.told {
		old.told = true
		b.problem(a.line, a.name, a.value, "%s", collision(id, text, old.spelling(), old.line))
	}
	return -1
}

// collision says that two names of a file stand for one id.
func collision(id, text, other string, line int) string {
	if isBareNumber(text) || isBareNumber(other) {
		return Collision(id, isBareNumber(text), line)
	}
	return fmt.Sprintf("would get the same id as %q on line %d; names must differ in their printable characters", other, line)
}

// declare makes a node of a name that is none yet.
func (b *builder) declare(i, line int) (node int) {
	n := &b.names[i]
	if n.node < 0 {
		n.node = len(b.network.Nodes)
		b.network.Nodes = append(b.network.Nodes, Node{ID: n.id})
		if len(b.network.Nodes) > b.rules.MaxNodes {
			b.limit(line, "nodes", b.rules.MaxNodes)
		}
	}
	return n.node
}

// node adds a node of a format that declares each once.
func (b *builder) node(id attribute, attributes []attribute) {
	i := b.meet(id)
	if i < 0 {
		return
	}
	if b.names[i].node >= 0 {
		b.problem(id.line, id.name, id.value, "is already the id of another node; ids must be unique")
		return
	}
	b.describe(b.declare(i, id.line), attributes)
}

// edge adds a link between two named nodes.
func (b *builder) edge(source, target attribute, line int, w way, attributes []attribute) {
	from, to := b.meet(source), b.meet(target)
	there, back := b.weigh(attributes)
	if from < 0 || to < 0 || b.full {
		return
	}
	b.link([2]int{from, to}, line, b.wayOf(attributes, w), there, back)
}

// finish makes links of the edges, and tells the notes.
func (b *builder) finish() {
	if b.full {
		return
	}
	b.network.Levels = b.meanings.levels
	b.places()
	b.settle()
	b.byPosition()
	b.pairHalves()
	b.refuseOppositeNames()
	b.join()
	b.at = place{}
	if len(b.network.Nodes) == 0 && !b.wrong {
		b.problem(1, "", nil, NoNodes)
	}
	if b.implied && !b.listed && !b.full {
		b.noteAlike()
	}
	for _, p := range b.notes.All() {
		b.report(p)
	}
}

// byPosition finds out whether edges name their ends by position in the list of nodes,
// as d3 and old versions of networkx do: all are numbers below the length of the list,
// and not all are ids.
func (b *builder) byPosition() {
	nodes := len(b.network.Nodes)
	if !b.counted || nodes == 0 || b.edges.count == 0 {
		return
	}
	positions := make([]int, len(b.names)) // from 1
	strange := false
	for e := range b.edges.all() {
		for _, end := range e.ends {
			n := &b.names[end]
			strange = strange || n.node < 0
			if positions[end] > 0 {
				continue
			}
			position, ok := natural(n.spelling())
			if !ok || position >= nodes {
				return
			}
			positions[end] = position + 1
		}
	}
	if !strange {
		return
	}
	of := make([]int, nodes) // names by node
	for i := range b.names {
		if b.names[i].node >= 0 {
			of[b.names[i].node] = i
		}
	}
	first := 0
	for e := range b.edges.all() {
		first = cmp.Or(first, int(e.line))
		for k, end := range e.ends {
			e.ends[k] = int32(of[positions[end]-1])
		}
	}
	b.notes.Add("positions", 1, diagnostic.Diagnostic{Mistake: "indexes", Line: first, Message: "assuming that links refer to nodes by their index in the node list, starting at 0"})
}

// natural reads a small number without sign.
func natural(text string) (n int, ok bool) {
	if text == "" || len(text) > 9 {
		return 0, false
	}
	for _, c := range []byte(text) {
		if c < '0' || c > '9' {
			return 0, false
		}
		n = 10*n + int(c-'0')
	}
	return n, true
}

// known lists some nodes that a wrong name may stand for.
func (b *builder) known() []string {
	const most = 1000
	var ids []string
	for _, n := range b.network.Nodes[:min(len(b.network.Nodes), most)] {
		ids = append(ids, n.ID)
	}
	return ids
}

// indexOf finds an attribute by its exact name.
func indexOf(attributes []attribute, name string) int {
	return slices.IndexFunc(attributes, func(a attribute) bool { return a.name == name })
}

// exactly finds the attribute of a name.
func exactly(attributes []attribute, name string) (attribute, bool) {
	i := indexOf(attributes, name)
	if i < 0 {
		return attribute{}, false
	}
	return attributes[i], true
}

func isEnd(name string) bool { return name == "id" || name == "source" || name == "target" }
