// Package internal holds the small packages that all others may use. They import nothing
// of the module outside it, except clock and sim.
//
//	protocol/   facts on which nodes and observers must agree, such as message types and routing strategies
//	text/       words for people: quantities, suggestions, shell quoting, terminal text
//	diagnostic  the one type for errors, warnings and notes
//	minheap     a priority queue
//	outfile     writes files atomically
//	usercode    tells users' code from built-in code
//	testcache   tells Go's test cache what a test depends on
//	waitsum     sums of waits
//
// Start with protocol/strategy and protocol/msgtype, the tables that most features extend.
package internal
