// Package trustlaws implements meshtest.CheckTrust, whose documentation lists the laws.
//
// [Check.Search] (check.go) generates a history (history.go, generate.go), and moves it to the edge of a block (edge.go).
// A game (game.go) shows it to two nodes (node.go), and compares them. Each node checks the laws that need no
// comparison: on levels (levels.go), on votes (votes.go), and the promise (promise.go). A history that breaks a law
// is shrunk (shrink.go) and described (report.go).
package trustlaws
