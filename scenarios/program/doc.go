// Package program lets a program in any language be a node, or run above one. It sends the
// program one question at a time, as a line of JSON, and virtual time stands still until
// the answer comes. So a run with programs is as exact as one without, if the programs
// answer the same questions alike.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// Begin with Set, all programs of a run, and Host, one program in all its lives.
//
//	set.go          starts and ends all programs of a run
//	host.go         asks one program, and records its answers
//	question.go     the lines that a program gets
//	answer.go       what a program may answer; resolve.go checks it against the mesh
//	node.go, app.go the two modes: mesh.Node, and mesh.Protocol above the built-in node
//	recording.go    recorded answers, which replace the programs in a replay
//	process*.go     the process of one life
//	watchdog.go     its time limits
//	pairing.go      checks that each question gets exactly one line
//	conformance.go  what `meshsim external check` asks; conformance_cases.go, its table
//
// This is the only package of a run that has processes, goroutines and a wall clock: to
// notice that a program hangs.
//
// docs/spec/nodes.md specifies the requests and responses, a program's environment, and WebSockets.
package program
