// Package load reads scenarios: from files, readers, traces and the built-in library.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// Begin with Load in load.go. received.go has the rules for files that come from other
// people, embedded.go their size limit, library.go the built-in scenarios, and foreign.go
// the hints for files of other formats that users try to run.
package load
