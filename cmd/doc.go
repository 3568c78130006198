// Package cmd holds the command line.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
//	meshsim       the command, which only calls cli
//	meshsim/cli   the subcommands, which users can also build with their own nodes
//
// Start with meshsim/cli/root.go, which registers the subcommands. They only parse flags and print: the work
// is done in packages such as [meshsim/scenarios], [meshsim/scenarios/campaign] and [meshsim/explain].
package cmd
