package schema

import (
	"fmt"
	"slices"
	"strings"
)

// Fuzz is the table [fuzz]: the fault model for generated faults. It does not affect a run.
type Fuzz struct {
	Kinds     []string `toml:"kinds" zero:"kept" doc:"kinds of faults to generate: crash_keep_state, crash_lose_state, pause, partition_twoway, partition_oneway, link_down, delay, loss, clock_jump. crash and partition each select both of their variants; default: all"`
	MaxDown   int64    `toml:"max_down" min:"1" max:"1000000" doc:"maximum number of nodes that are crashed, paused or not yet started at the same time, counting the scenario's own faults; default: the largest minority, and at least 1"`
	Spare     []string `toml:"spare" text:"nodes" doc:"nodes that generated faults don't target. Their links are affected only by partitions that cut off other nodes"`
	HealBy    Duration `toml:"heal_by" min:"1ns" max:"8760h" doc:"time by which all generated faults have ended; default: 60 % of the way through the measured window. If it is set, shrinking keeps the fault model and the recovery time from heal_by to the end of the run"`
	KeepNodes bool     `toml:"keep_nodes" default:"false" doc:"shrinking removes no nodes or links, as quorum protocols require"`
}

// fuzzKinds are the kinds of generated faults.
var fuzzKinds = []string{
	"crash_keep_state", "crash_lose_state", "pause", "partition_twoway", "partition_oneway",
	"link_down", "delay", "loss", "clock_jump",
}

// fuzzGroups select all kinds whose names begin with them.
var fuzzGroups = []string{"crash", "partition"}

// FuzzKinds returns the kinds of generated faults that the names select, or all if there are no names.
func FuzzKinds(names []string) ([]string, error) {
	allowed := slices.Concat(fuzzGroups, fuzzKinds)
	for _, name := range names {
		if !slices.Contains(allowed, name) {
			return nil, fmt.Errorf("has the unknown kind %q; allowed: %s%s", name, strings.Join(allowed, " "), Suggest(name, allowed))
		}
	}
	return slices.DeleteFunc(slices.Clone(fuzzKinds), func(kind string) bool {
		return len(names) > 0 && !slices.ContainsFunc(names, func(name string) bool { return strings.HasPrefix(kind, name) })
	}), nil
}
