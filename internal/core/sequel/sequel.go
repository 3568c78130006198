// Package sequel lets a campaign continue a finished run as a longer one, instead of simulating their common part twice.
// The longer run, the sequel, has a warm-up that ends with the first run.
//
// The package exists so that packages run and world need no exported name for this.
package sequel

// Run is set by package run, which this package can't import. Its type is
//
//	func(s, longer *schema.Scenario, o build.Options) (r *run.Result, resume func() (*run.Result, error), err error)
//
// It runs s like run.Run. resume returns the result of longer, or is nil if the two runs could differ.
var Run any

// Planner prepares a world for a sequel, before the first event. It ignores the nodes and sources of the configuration.
// While it calls watch, the world has the sequel's metrics. A world embeds it.
type Planner[Config any] func(c Config, watch func()) Planned

// Planned is a sequel that waits for the first run to finish.
type Planned interface {
	// Possible reports whether the finished run has kept the sequel's records.
	Possible() bool
	// Begin turns the world into that of the sequel.
	Begin()
}

func (p Planner[Config]) planner() Planner[Config] { return p }

// PlannerOf returns the Planner that a world embeds.
func PlannerOf[Config any](world interface{ planner() Planner[Config] }) Planner[Config] {
	return world.planner()
}

// WarmUpReader reports whether an expectation examines the run even before its own time begins. A set of expectations embeds it.
type WarmUpReader func() bool

func (f WarmUpReader) readsWarmUp() bool { return f != nil && f() }

// ReadsWarmUp calls the WarmUpReader that a set embeds.
func ReadsWarmUp(set interface{ readsWarmUp() bool }) bool { return set.readsWarmUp() }
