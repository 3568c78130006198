package mesh

// Knowledge is the state of a node's routing protocol, for inspection.
type Knowledge struct {
	Seqno       uint64        `json:"seqno"` // link_state: of its latest advert; distance_vector: its own as a destination
	Adjacencies []Adjacency   `json:"adjacencies"`
	Adverts     []KnownAdvert `json:"adverts,omitempty"` // link_state: the latest of each origin
	Routes      []KnownRoute  `json:"routes,omitempty"`  // distance_vector: one for each destination that ever had a route
	Flows       []KnownFlow   `json:"flows,omitempty"`   // adaptive
}

// KnownFlow holds a node's estimates for the packets from one origin to one destination.
type KnownFlow struct {
	Origin      string     `json:"origin"`
	Destination string     `json:"destination"`
	Estimates   []Estimate `json:"estimates"` // one for each neighbour
}

// Estimate is a neighbour's record for a flow.
type Estimate struct {
	Neighbour      string  `json:"neighbour"`
	Usable         bool    `json:"usable"`         // it isn't blocked, and the link is up
	Reliability    float64 `json:"reliability"`    // from 0 to 1
	Sufficient     bool    `json:"sufficient"`     // the node never floods while it can use this neighbour
	Acknowledged   int64   `json:"acknowledged"`   // packets sent to it
	Unacknowledged int64   `json:"unacknowledged"` // packets sent to it that timed out
}

// Adjacency is the state of a neighbour.
type Adjacency struct {
	Neighbour string `json:"neighbour"`
	CostNS    int64  `json:"cost_ns"`  // of the link
	Heard     bool   `json:"heard"`    // its hellos arrive
	Adjacent  bool   `json:"adjacent"` // both hear each other, and the link is used
}

// KnownAdvert is an advert as a node knows it.
type KnownAdvert struct {
	Origin string `json:"origin"`
	Seqno  uint64 `json:"seqno"`
	AgeNS  int64  `json:"age_ns"` // in whole hello intervals
	Links  []Cost `json:"links"`
}

// Cost is the cost of the link to a node.
type Cost struct {
	To     string `json:"to"`
	CostNS int64  `json:"cost_ns"`
}

// KnownRoute is the route to a destination.
type KnownRoute struct {
	Destination string   `json:"destination"`
	Next        string   `json:"next"` // "": no route
	MetricNS    int64    `json:"metric_ns"`
	Seqno       uint64   `json:"seqno"`
	Feasible    Feasible `json:"feasible"`
}

// Feasible is the feasibility distance: only a better one may become the route.
type Feasible struct {
	MetricNS int64  `json:"metric_ns"`
	Seqno    uint64 `json:"seqno"`
}

// learner is a routing protocol that can report its state.
type learner interface{ Knowledge() *Knowledge }

// Knowledge returns the state of the node's routing protocol, or nil if it has none.
func (r *Router) Knowledge() *Knowledge {
	for _, p := range r.protocols.all {
		if l, ok := p.(learner); ok {
			return l.Knowledge()
		}
	}
	return nil
}
