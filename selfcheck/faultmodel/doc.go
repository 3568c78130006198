// Package faultmodel computes from a scenario when its nodes are down or paused, and when its links
// are down, cut, held or changed. It checks that the run reports each of these changes on time, and
// no other, so that oracles need not trust the run's own account of its faults.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// Begin with New in schedule.go.
package faultmodel
