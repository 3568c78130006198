package graphview

import (
	"meshsim/netmodel/graph"
	"meshsim/report/draw"
	"meshsim/scenarios/run"
	"meshsim/scenarios/topology"
)

// View is the result of the command, and its JSON document.
type View struct {
	Scenario      string `json:"scenario"`
	Seed          uint64 `json:"seed"`
	At            *int64 `json:"at_ns,omitempty"`          // with --at
	IgnoresFaults bool   `json:"ignores_faults,omitempty"` // the scenario has faults, which the links at that time omit
	*graph.Summary

	Moving    int        `json:"moving_nodes,omitempty"` // in a field
	Positions []Position `json:"positions,omitempty"`    // in a field, at At or at the start
	Radio     *Channel   `json:"radio,omitempty"`

	Pair  *graph.Pair          `json:"pair,omitempty"`  // with --from and --to
	Added []topology.AddedLink `json:"added,omitempty"` // with --add
	Resilience

	WeakestNeeded *LossyLink          `json:"weakest_needed_link,omitempty"`
	WithoutWeak   *WithoutWeakBackups `json:"without_weak_backups,omitempty"`

	Trust    *run.TrustRanks `json:"trust,omitempty"` // with --by-trust
	TrustMap *TrustMap       `json:"-"`               // if that is drawn as SVG

	Graph  *graph.Graph `json:"-"`
	Field  *draw.Field  `json:"-"` // nil for other topologies
	Random bool         `json:"-"` // the seed decides on the links

	Title     string  `json:"-"` // of pictures; "" for Scenario
	MaxMetres float64 `json:"-"` // with --max-length
}

// Resilience holds the answers to the flags about failures.
type Resilience struct {
	Cut         *graph.Loss        `json:"cut,omitempty"`                   // with --cut
	Failures    []graph.Failure    `json:"failures,omitzero"`               // with --rank
	NeededHops  int                `json:"needed_hops,omitempty"`           // with Failures: the hop limit that routes need without any
	Cutoffs     *Cutoffs           `json:"cutoffs,omitempty"`               // instead, with --rank --to and no --from
	Suggestions []graph.Suggestion `json:"suggestions,omitzero"`            // with --suggest
	NoLinkHelps bool               `json:"no_further_link_helps,omitempty"` // there are fewer suggestions than requested
}
