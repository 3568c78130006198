package fixes

import (
	"regexp"
	"strings"
)

// keys lists keys or whole tables without their indexes, separated by spaces. An entry may end in =VALUE.
type keys string

const (
	// assumptions are the simulator's: no deployment can change them.
	assumptions keys = `mesh trust.settle routing.silent_breaks
		radio.collisions radio.capture radio.lock radio.noise radio.exponent radio.loss_1m radio.shadowing`

	// flowSettings are keys of the traffic that tune how it is carried. The others are the workload.
	flowSettings keys = `traffic.max_hops`

	// mtus depend on hardware, so tuning a protocol to cope with them is the better fix.
	mtus keys = `link.mtu links.mtu`

	// services start or replace a protocol, which changes the question.
	services keys = `routing.strategy routing.periodic session.enabled handshake.auto trust.model`
)

var index = regexp.MustCompile(`\[\d+\]`)

func (k keys) has(key string) bool {
	return isUnder(index.ReplaceAllString(key, ""), strings.Fields(string(k))...)
}

// isEnvironment reports whether a key belongs to links or nodes, as opposed to a protocol.
func isEnvironment(key string) bool { return isUnder(key, "link", "links", "node", "node_defaults") }

// isSwitch reports whether a key starts a protocol, and so matters even if that is not in use.
func isSwitch(key string) bool { return isUnder(key, "session.enabled", "handshake.auto") }

func isCoordinate(key string) bool {
	return isUnder(key, "node") && isUnder(fieldOf(key), "x", "y", "lat", "lon")
}
