package schema

// topologyKinds is the table of topologies.
var topologyKinds = tableOf([]rowOf[TopologyKind]{
	{"line", "nodes in a row, n0 – n1 – …", Line{}},
	{"ring", "a line whose ends are linked", Ring{}},
	{"star", "a hub, n0, linked to every other node", Star{}},
	{"full", "every node linked to every other", Full{}},
	{"grid", "a grid in which each node is linked to its horizontal and vertical neighbours; nodes are numbered row by row from n0", Grid{}},
	{"torus", "a grid whose rows and columns wrap around", Torus{}},
	{"tree", "a tree with a fixed branching factor, filled level by level from n0", Tree{}},
	{"random", "each pair of nodes is linked with probability p (Erdős–Rényi)", Random{}},
	{"geometric", "nodes are placed at random in the unit square, and linked if they are at most radius apart", Geometric{}},
	{"small_world", "a ring in which each node is linked to its k nearest neighbours, with some links rewired at random (Watts–Strogatz)", SmallWorld{}},
	{"scale_free", "preferential attachment: nodes join one by one and favour nodes with many links (Barabási–Albert)", ScaleFree{}},
	{"links", "only the links listed in [[links]]", OwnLinks{}},
	{"file", "nodes and links from a file: GML, GraphML, DOT, JSON, YAML, ping or mtr output, or CSV with the columns source and target and any of latency, loss, bandwidth, queue and direction", LinkFile{}},
	{"contacts", "links that exist only during the contacts listed in a file: CSV with the columns source, target, start and end and any of latency, loss, bandwidth, queue and direction; `TIME CONN A B up|down` events of the ONE simulator; `t i j` lists of 20 s contacts; or an ION or HDTN contact plan", ContactPlan{}},
	{"field", "nodes on a plane, which are linked while they are at most range apart; [[mobility]] moves them (see docs/networks/mobility-and-dtn.md)", FieldTopology{}},
})

// Line links n0 to n1 to n2 and so on.
type Line struct {
	Nodes int64 `toml:"nodes" required:"true" min:"1" max:"1000000" doc:"number of nodes"`
}

// Ring is a line whose ends are linked.
type Ring struct {
	Nodes int64 `toml:"nodes" required:"true" min:"3" max:"1000000" doc:"number of nodes"`
}

// Full links every node to every other.
type Full struct {
	Nodes int64 `toml:"nodes" required:"true" min:"1" max:"2500" doc:"number of nodes"`
}

// Star links n0, the hub, to every other node.
type Star struct {
	Nodes int64 `toml:"nodes" required:"true" min:"1" max:"1000000" doc:"number of nodes, including the hub"`
}

// Grid has Rows × Columns nodes, each linked to those beside, above and below it.
type Grid struct {
	Rows    int64 `toml:"rows" required:"true" min:"1" max:"1000000" doc:"number of rows; rows × columns must be at most 1,000,000"`
	Columns int64 `toml:"columns" required:"true" min:"1" max:"1000000" doc:"number of columns"`
}

// Torus is a Grid with the ends of each row and of each column linked.
type Torus struct {
	Rows    int64 `toml:"rows" required:"true" min:"3" max:"1000000" doc:"number of rows; rows × columns must be at most 1,000,000"`
	Columns int64 `toml:"columns" required:"true" min:"3" max:"1000000" doc:"number of columns"`
}

// Tree gives every node Branching children, level by level until there are Nodes.
type Tree struct {
	Nodes     int64 `toml:"nodes" required:"true" min:"1" max:"1000000" doc:"number of nodes"`
	Branching int64 `toml:"branching" required:"true" min:"1" max:"100000" doc:"number of children per node"`
}

// Random links each pair of nodes with probability P.
type Random struct {
	Nodes     int64       `toml:"nodes" required:"true" min:"1" max:"100000" doc:"number of nodes"`
	P         Probability `toml:"p" required:"true" zero:"kept" doc:"probability of each link"`
	Connected *bool       `toml:"connected" doc:"regenerate the graph until it is connected; default: true"`
}

// Geometric links nodes in the unit square that are at most Radius apart.
type Geometric struct {
	Nodes     int64  `toml:"nodes" required:"true" min:"1" max:"1000000" doc:"number of nodes"`
	Radius    Length `toml:"radius" required:"true" min:"0.000000001" max:"2" doc:"maximum distance between linked nodes; the square has side 1"`
	Connected *bool  `toml:"connected" doc:"regenerate the graph until it is connected; default: true"`
}

// SmallWorld is a ring in which each node is linked to its K nearest neighbours, and each
// link is moved to a random node with probability Rewire.
type SmallWorld struct {
	Nodes     int64       `toml:"nodes" required:"true" min:"3" max:"1000000" doc:"number of nodes"`
	K         int64       `toml:"k" required:"true" min:"2" max:"100000" doc:"number of neighbours on the ring, half on each side; must be even and less than nodes"`
	Rewire    Probability `toml:"rewire" required:"true" zero:"kept" doc:"probability that the far end of a link is moved to a random node"`
	Connected *bool       `toml:"connected" doc:"regenerate the graph until it is connected; default: true"`
}

// ScaleFree adds nodes one by one, each with Attach links.
type ScaleFree struct {
	Nodes     int64 `toml:"nodes" required:"true" min:"2" max:"1000000" doc:"number of nodes"`
	Attach    int64 `toml:"attach" required:"true" min:"1" max:"100000" doc:"number of links that each new node adds; must be less than nodes, because the graph starts with this many unlinked nodes"`
	Connected *bool `toml:"connected" doc:"has no effect, because this kind is always connected"`
}

// OwnLinks has only the links that [[links]] entries list.
type OwnLinks struct {
	Nodes int64 `toml:"nodes" min:"1" max:"1000000" doc:"number of nodes, named n0, n1, …; default: the nodes in [[node]], or else those named in [[links]]"`

	FromMap bool `toml:"from_map" default:"false" doc:"the links were copied from a topology file with missing latencies, and these stay missing unless link.latency is set; scenario import and shrink write this key"`
}

// LinkFile reads nodes and links from a file. Package netfile documents what it supports
// of each format except CSV.
type LinkFile struct {
	Path   string   `toml:"path" required:"true" doc:"path of the file, relative to the scenario. The extension selects the format (see docs/networks/import-a-topology.md). A numeric id, such as 7, -1 or 1.5, gets the prefix n"`
	Assume []string `toml:"assume" doc:"how to interpret ambiguous parts of the file, as with --assume: \"latency=s\", \"loss=percent\", \"weight=latency_ms\", \"planned=down\" …"`
	Sites  string   `toml:"sites" doc:"path of a table of the nodes, with their positions, other keys of [[node]], or columns to select them by (see docs/networks/import-a-topology.md)"`
}

// ContactPlan reads from a file when each link exists.
type ContactPlan struct {
	Path   string   `toml:"path" required:"true" doc:"path of the contact plan, relative to the scenario; at most 524,288 links. A numeric id, such as 7, -1 or 1.5, gets the prefix n"`
	Assume []string `toml:"assume" doc:"as for kind = \"file\""`
	Sites  string   `toml:"sites" doc:"as for kind = \"file\""`
}

// FieldTopology places nodes on a plane, and links each pair while it is within Range.
type FieldTopology struct {
	Nodes int64    `toml:"nodes" min:"1" max:"1000000" doc:"number of nodes, of which at most 10,000 may move; default: the nodes in [[node]] and in movement files"`
	Area  Area     `toml:"area" needs:"random_positions" doc:"the rectangle, with a corner at x = y = 0, that contains all random positions; required if a node has no position, and for random_waypoint"`
	Range Distance `toml:"range" worse:"less" min:"0.001m" max:"1000000km" doc:"maximum distance between linked nodes; for radios, the distance that radio.power reaches without gain and shadowing. Required, unless radio.loss_1m is given"`
	Sites string   `toml:"sites" doc:"as for kind = \"file\""`

	OriginLat Degrees `toml:"origin_lat" min:"-90" max:"90" doc:"latitude at x = 0, y = 0; with origin_lon, it puts the field on Earth"`
	OriginLon Degrees `toml:"origin_lon" min:"-180" max:"180" doc:"longitude at x = 0, y = 0; if both are 0, the field has no origin"`
}
