package main

import (
	"fmt"
	"slices"

	"meshsim/scenarios/world"
)

// A mistake is a bug that a scenario can turn on. The first three cause loops, and the last delays messages.
type mistake string

const (
	rebootForgets mistake = "reboot_forgets" // a restart loses the sequence numbers of other nodes
	noIncrement   mistake = "no_increment"   // a broken route keeps its sequence number
	rerrCopies    mistake = "rerr_copies"    // a route error overwrites a newer sequence number
	dropRREP      mistake = "drop_rrep"      // a relay drops a reply that doesn't improve its own route
)

var mistakes = []mistake{rebootForgets, noIncrement, rerrCopies, dropRREP}

// readMistake returns params.mistake, which is empty for the correct protocol.
func readMistake(p world.Params) (mistake, error) {
	var params struct{ Mistake mistake }
	if err := p.Decode(&params); err != nil {
		return "", err
	}
	if params.Mistake != "" && !slices.Contains(mistakes, params.Mistake) {
		return "", fmt.Errorf("unknown mistake %q; choose one of %q", params.Mistake, mistakes)
	}
	return params.Mistake, nil
}
