package schema

// topologyKinds is the table of topologies.
var topologyKinds = tableOf([]rowOf[TopologyKind]{
	{"line", "nodes in a row, n0 – n1 – …", Line{}},
	{"ring", "a line whose ends are linked", Ring{}},
	{"star", "a hub, n0, linked to every other node", Star{}},
	{"full", "every node linked to every other", Full{}},
	{"grid", "rows and columns, each node linked to those beside, above and below it; numbered row by row from n0", Grid{}},
	{"torus", "a grid with the ends of each row and of each column linked", Torus{}},
	{"tree", "every node with the same number of children, filled level by level from n0", Tree{}},
	{"random", "each pair of nodes linked with probability p", Random{}},
	{"geometric", "nodes at random places in the unit square, linked when at most radius apart", Geometric{}},
	{"small_world", "a ring of k nearest neighbours, with some links leading elsewhere (Watts–Strogatz)", SmallWorld{}},
	{"scale_free", "nodes join one by one and prefer those with many links (Barabási–Albert)", ScaleFree{}},
	{"links", "only the links listed in [[links]]", OwnLinks{}},
	{"file", "nodes and links from a file: GML, GraphML, DOT, JSON, YAML, logs of ping and mtr, or CSV with the header source,target and any of latency,loss,bandwidth,queue,direction", LinkFile{}},
	{"contacts", "links that exist only during contacts, read from a file: CSV with the header source,target,start,end and any of latency,loss,bandwidth,queue,direction; events `TIME CONN A B up|down` of the ONE simulator; contact lists `t i j` of 20 s each; contact plans of ION and HDTN", ContactPlan{}},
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
	Nodes int64 `toml:"nodes" required:"true" min:"1" max:"1000000" doc:"number of nodes, the hub included"`
}

// Grid has Rows × Columns nodes, each linked to those beside, above and below it.
type Grid struct {
	Rows    int64 `toml:"rows" required:"true" min:"1" max:"1000000" doc:"number of rows; rows × columns, the number of nodes, is at most 1000000"`
	Columns int64 `toml:"columns" required:"true" min:"1" max:"1000000" doc:"number of columns"`
}

// Torus is a Grid with the ends of each row and of each column linked.
type Torus struct {
	Rows    int64 `toml:"rows" required:"true" min:"3" max:"1000000" doc:"number of rows; rows × columns, the number of nodes, is at most 1000000"`
	Columns int64 `toml:"columns" required:"true" min:"3" max:"1000000" doc:"number of columns"`
}

// Tree gives every node Branching children, level by level until there are Nodes.
type Tree struct {
	Nodes     int64 `toml:"nodes" required:"true" min:"1" max:"1000000" doc:"number of nodes"`
	Branching int64 `toml:"branching" required:"true" min:"1" max:"100000" doc:"children per node, as long as there are nodes left"`
}

// Random links each pair of nodes with probability P.
type Random struct {
	Nodes     int64       `toml:"nodes" required:"true" min:"1" max:"100000" doc:"number of nodes"`
	P         Probability `toml:"p" required:"true" zero:"kept" doc:"probability of each link"`
	Connected *bool       `toml:"connected" doc:"redraw until all nodes are connected; absent: true"`
}

// Geometric links nodes in the unit square that are at most Radius apart.
type Geometric struct {
	Nodes     int64  `toml:"nodes" required:"true" min:"1" max:"1000000" doc:"number of nodes"`
	Radius    Length `toml:"radius" required:"true" min:"0.000000001" max:"2" doc:"distance up to which nodes are linked; the side of the square is 1"`
	Connected *bool  `toml:"connected" doc:"redraw until all nodes are connected; absent: true"`
}

// SmallWorld is a ring in which each node is linked to its K nearest neighbours, and each
// link is moved to a random node with probability Rewire.
type SmallWorld struct {
	Nodes     int64       `toml:"nodes" required:"true" min:"3" max:"1000000" doc:"number of nodes"`
	K         int64       `toml:"k" required:"true" min:"2" max:"100000" doc:"neighbours on the ring, half on each side; even, and fewer than the nodes"`
	Rewire    Probability `toml:"rewire" required:"true" zero:"kept" doc:"probability that the far end of a link moves to a random node"`
	Connected *bool       `toml:"connected" doc:"redraw until all nodes are connected; absent: true"`
}

// ScaleFree adds nodes one by one, each with Attach links.
type ScaleFree struct {
	Nodes     int64 `toml:"nodes" required:"true" min:"2" max:"1000000" doc:"number of nodes"`
	Attach    int64 `toml:"attach" required:"true" min:"1" max:"100000" doc:"links of each node that joins; the graph starts with as many nodes without links, so it must be smaller than nodes"`
	Connected *bool `toml:"connected" doc:"as for other random kinds; this one is always connected"`
}

// OwnLinks has only the links that [[links]] entries list.
type OwnLinks struct {
	Nodes int64 `toml:"nodes" min:"1" max:"1000000" doc:"number of nodes n0, n1, …; absent: the nodes of [[node]], or else those named in [[links]]"`
}

// LinkFile reads nodes and links from a file. Package netfile documents what it supports
// of each format except CSV.
type LinkFile struct {
	Path   string   `toml:"path" required:"true" doc:"file, relative to the scenario; its extension says its format, see docs/networks.md; an id that is a bare number, such as 7, -1 or 1.5, gets the prefix n"`
	Assume []string `toml:"assume" doc:"how ambiguous parts of the file are read, like --assume: \"latency=s\", \"loss=percent\", \"weight=latency_ms\" …"`
}

// ContactPlan reads from a file when each link exists.
type ContactPlan struct {
	Path   string   `toml:"path" required:"true" doc:"contact plan, relative to the scenario; at most 524288 links; an id that is a bare number, such as 7, -1 or 1.5, gets the prefix n"`
	Assume []string `toml:"assume" doc:"as in kind file"`
}
