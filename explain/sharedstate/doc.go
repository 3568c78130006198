// Package sharedstate recognises hosts whose package-level state makes a second run differ from the first.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
package sharedstate
