package observe

import (
	"iter"
	"time"

	"meshsim/clock"
	"meshsim/internal/protocol/forwarding"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/forecast"
)

// MetricsConfig configures the metrics of a run. All fields are set.
type MetricsConfig struct {
	Nodes int // number of nodes in the run

	// Dishonest are the nodes whose trust levels, claims and records don't count.
	Dishonest []sim.NodeID

	// Stopped are those of them that a failure may keep from acting. The metrics of detection leave each one out until it lies.
	Stopped []sim.NodeID

	// CutOff reports whether two honest nodes are connected, but only through dishonest ones.
	// It may be nil if none are.
	CutOff func(a, b sim.NodeID) bool

	// Graph returns the forwarding graph, which gives each missed delivery its own cause. If it is
	// nil, all missed deliveries of a message are lost to its last drop.
	Graph func() *forwarding.Graph

	// Contacts yields the contacts of the links that are not always in contact, each with the
	// link's sender and receiver. It is nil if there are none.
	Contacts iter.Seq2[[2]sim.NodeID, Interval]

	// Outages has the outages in the profiles of links. It is nil if there are none.
	Outages LinkOutages

	Floods bool // nodes flood unicast messages too

	// PlansWithinLimit means that the hop limit may rule out a route without causing a drop.
	PlansWithinLimit bool

	Anchors Anchors       // peers trusted from the start
	Liars   []Liar        // the dishonest nodes whose discovery is measured
	Settle  time.Duration // trust has not converged unless it was unchanged for this long at the end

	// Grace is the age beyond which an unfinished handshake, proposal, claim or record
	// transfer is overdue.
	Grace time.Duration

	// From and To bound the window of the traffic metrics, both inclusive: warmup, and
	// duration − drain. The window is empty if To is before From. From also applies to the
	// counters of the protocols.
	From, To clock.Time

	// Classes lists the traffic that is also counted per class. Other traffic has no
	// class.
	Classes []FlowClass

	// Entries lists the traffic entries whose messages count. Others get an entry when
	// their first message is sent.
	Entries []TrafficEntry

	// HopLimit has what traffic.out_of_hops needs to know about the other traffic entries, and about faults.
	HopLimit HopLimitFacts

	// Records is the number of shared memory records that a node keeps.
	Records int64

	// Stores describes the nodes' stores. It is nil if they have none.
	Stores *StoreConfig

	// Radio describes the shared channel. It is nil if no node has a radio.
	Radio *RadioConfig

	// Field is nil unless the topology is a field.
	Field *FieldConfig

	// Header returns the number of bytes that the link between two nodes adds to an
	// envelope.
	Header func(from, to sim.NodeID) int64

	// Unverifiable reports whether no message can change a node's level for a peer that it is probing.
	// Convergence doesn't wait for such a pair. It may be nil.
	Unverifiable func(node, peer sim.NodeID) bool

	// Forecast predicts what the remaining traffic would do to trust. It may be nil.
	Forecast func(forecast.State) forecast.Outlook

	// RestartsEnd means that no fault keeps erasing the state of nodes. Trust that is lost in
	// several restarts then doesn't count as oscillating.
	RestartsEnd bool
}

// StoreConfig has the limits of the nodes' stores.
type StoreConfig struct {
	Sizes    []StoreSize   // by node
	Lifetime time.Duration // of a message; 0: unlimited
	Copies   int64         // of a message, under spray_and_wait; 0: unlimited
}

// StoreSize is the capacity of a store, or the part of it that is used.
type StoreSize struct{ Messages, Bytes int64 }

// FlowClass assigns a flow to a class.
type FlowClass struct {
	Flow  trace.Flow
	Class string
}
