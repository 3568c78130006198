// Package testhook lets tests call unexported variants of a run. An export_test.go in package run
// would make Go compile that package and its importers a second time.
package testhook

// Package run sets both to functions of the same type as run.Run, which this package can't import.
var (
	// RunAsIfLong skips the start in which route checks ask all nodes.
	RunAsIfLong any
	// RunExhaustively searches every route and fills every metric at every instant.
	RunExhaustively any
)
