package draw

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"meshsim/netmodel"
)

// Picture is a graph with the properties that drawings and files show.
type Picture struct {
	Title   string
	Caption string // one line below the title
	Nodes   []Node
	Links   []Link // one per direction, sorted by From, then To

	Field *Field        // nil if the nodes have no positions to scale
	At    time.Duration // the time at which the nodes of a field are shown

	Proposals []Proposal // only SVG and GeoJSON show them
	Ramp      *Ramp      // nil unless nodes have a Value

	// Legend explains the Symbols of the nodes. If it is set, SVG shows those and the Labels of
	// links instead of groups, cut points and latencies.
	Legend []Symbol
}

// Symbol is a way to draw a node, and its meaning.
type Symbol struct {
	Text string
	SVG  func(x, y, radius float64) string
}

// Proposal is a link that does not exist yet.
type Proposal struct {
	A, B   int     // indices in Nodes
	Metres float64 // 0 if the length is unknown
}

// Node is one node.
type Node struct {
	ID    string
	Label string // shown instead of the id; "" for none
	Kind  string
	Role  string // of a radio; "" for none
	Place netmodel.Place

	Address      string
	Capabilities []string

	Group int  // nodes of a group have the same colour
	Cut   bool // articulation point: its loss splits the graph

	Value    *float64           // of a candidate site, which Picture.Ramp colours
	Measures map[string]float64 // for GeoJSON
	Symbols  []Symbol           // drawn on top of each other; see Picture.Legend
	Note     string             // follows the name in SVG
}

func (n *Node) isRouter() bool {
	return n.Kind == "router" || strings.HasPrefix(n.Role, "router") || n.Role == "repeater"
}

// Link is one direction of a link.
type Link struct {
	From, To  int // indices in Nodes
	Latency   time.Duration
	Bandwidth int64  // bit/s; 0: unlimited
	Loss      string // as in a scenario; "" for none
	Bridge    bool   // its loss splits the graph

	IsUntimed bool // Latency is only a default, so files omit it

	Radio bool     // a radio link, to which Latency and Bandwidth don't apply
	Level *float64 // of a radio link, in dBm; nil if it is unknown

	Added  bool // to the scenario's links
	Routes *int // that use it in either direction, for GeoJSON; nil if unknown

	Down  bool   // cut by a fault; only SVG shows it
	Label string // see Picture.Legend

	Stroke *Stroke // if set, SVG draws the link with it, whatever else applies
}

// Stroke is a way to draw a link, and its meaning.
type Stroke struct {
	Text, Colour string
	Width        float64
	Dashes       string // as in stroke-dasharray; "" for a solid line
}

func (s *Stroke) style() string {
	return fmt.Sprintf(` stroke="%s" stroke-width="%g" stroke-dasharray="%s"`, s.Colour, s.Width, cmp.Or(s.Dashes, "none"))
}

// edge is the link between two nodes, in one direction or both.
type edge struct {
	a, b      int // a < b
	forward   *Link
	backward  *Link
	symmetric bool // the same in both directions
}

// edges joins the two directions of each link, sorted by both ends.
func (p *Picture) edges() []edge {
	places := map[[2]int]int{}
	var all []edge
	for i := range p.Links {
		l := &p.Links[i]
		ends := [2]int{min(l.From, l.To), max(l.From, l.To)}
		at, known := places[ends]
		if !known {
			at = len(all)
			places[ends] = at
			all = append(all, edge{a: ends[0], b: ends[1]})
		}
		if l.From < l.To {
			all[at].forward = l
		} else {
			all[at].backward = l
		}
	}
	for i := range all {
		e := &all[i]
		if e.forward != nil && e.backward != nil {
			e.symmetric = e.forward.equal(e.backward)
		}
	}
	slices.SortFunc(all, func(x, y edge) int { return slices.Compare([]int{x.a, x.b}, []int{y.a, y.b}) })
	return all
}

// equal reports whether two links have the same properties.
func (l *Link) equal(other *Link) bool {
	sameLevel := l.Level == other.Level || l.Level != nil && other.Level != nil && *l.Level == *other.Level
	sameLatency := l.Latency == other.Latency && l.IsUntimed == other.IsUntimed
	sameMedium := l.Radio == other.Radio && sameLevel
	return sameLatency && sameMedium && l.Bandwidth == other.Bandwidth && l.Loss == other.Loss
}

// fileLinks returns the edges of a graph file. If every link is the same in both directions, the graph
// needs no arrows and has only one of them.
func (p *Picture) fileLinks() (links []*Link, directed bool) {
	edges := p.edges()
	directed = slices.ContainsFunc(edges, func(e edge) bool { return !e.symmetric })
	for _, e := range edges {
		if e.forward != nil {
			links = append(links, e.forward)
		}
		if e.backward != nil && directed {
			links = append(links, e.backward)
		}
	}
	return links, directed
}

// down reports whether a fault cuts the edge in either direction.
func (e edge) down() bool {
	return e.forward != nil && e.forward.Down || e.backward != nil && e.backward.Down
}

// anyLink returns a direction of the edge that exists.
func (e *edge) anyLink() *Link { return cmp.Or(e.forward, e.backward) }

// property is an attribute of a node or link in a file.
type property struct{ name, kind, value string } // kind as in GraphML: string long double

// properties returns the attributes of a node.
func (p *Picture) properties(node int) []property {
	n := &p.Nodes[node]
	var all []property
	if n.Label != "" {
		all = append(all, property{"label", "string", n.Label})
	}
	if n.Kind != "" {
		all = append(all, property{"kind", "string", n.Kind})
	}
	if p.Field != nil && n.Place.Kind != netmodel.OnEarth {
		x, y := p.Field.At(node, p.At)
		return append(all, property{"x", "double", strconv.FormatFloat(x, 'f', -1, 64)}, property{"y", "double", strconv.FormatFloat(y, 'f', -1, 64)})
	}
	switch x, y := n.Place.X, n.Place.Y; n.Place.Kind {
	case netmodel.OnEarth:
		all = append(all, property{"lat", "double", decimal(y, 1e7)}, property{"lon", "double", decimal(x, 1e7)})
	case netmodel.InSquare:
		all = append(all, property{"x", "double", decimal(x, 1<<32)}, property{"y", "double", decimal(y, 1<<32)})
	}
	return all
}

func (l *Link) properties() (all []property) {
	if l.Radio {
		all = append(all, property{"medium", "string", "radio"})
	} else if !l.IsUntimed {
		all = append(all, property{"latency_ns", "long", strconv.FormatInt(int64(l.Latency), 10)})
	}
	if l.Level != nil {
		all = append(all, property{"level_dbm", "double", strconv.FormatFloat(*l.Level, 'f', -1, 64)})
	}
	if l.Bandwidth > 0 {
		all = append(all, property{"bandwidth", "long", strconv.FormatInt(l.Bandwidth, 10)})
	}
	if l.Loss != "" {
		all = append(all, property{"loss", "string", l.Loss})
	}
	return all
}

// units are attributes that all links of a file have: a bare bandwidth may be Mbit/s
// elsewhere.
func (p *Picture) units() []property {
	if slices.ContainsFunc(p.Links, func(l Link) bool { return l.Bandwidth > 0 }) {
		return []property{{"bandwidth_unit", "string", "bit/s"}}
	}
	return nil
}

func decimal(n int64, unit float64) string {
	return strconv.FormatFloat(float64(n)/unit, 'g', -1, 64)
}
