// Package bugs contains deliberate bugs that the project's own tests must find, such
// as off-by-one errors, lost records and shared randomness.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// bugs.go has the table of all bugs. Their code is in tests/planted, which inserts it into
// copies of the source files and builds those with the tag planted. In such a build (on.go), the
// environment variable PLANTED_BUG names the active bug. To try one:
//
//	go run ./tests/planted/plants --only hop_limit   # find, shrink and explain it; without --only, all bugs
//	PLANTED_BUG=hop_limit go run ./tests/planted run ./cmd/meshsim fuzz
//
// The first command fails if the fuzzer misses a bug.
package bugs
