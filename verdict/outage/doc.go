// Package outage describes the metric traffic.outage_ns: the longest time for which messages between two nodes
// didn't arrive.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// Package outagemeter measures it, and docs/spec/verdicts.md has the rules. The figure is a lower bound, so it can
// only prove a failure. A pass needs the upper bound in a [Reading].
package outage
