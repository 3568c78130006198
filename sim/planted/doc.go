// Package planted contains deliberate bugs that the project's own tests must find, such
// as off-by-one errors, lost records and shared randomness.
// Most users don't need this package; docs/go.md lists the ones that they need.
//
// Each bug has one hook in the code that it breaks:
//
//	if planted.Bug == planted.HopLimit {
//		limit++
//	}
//
// Without the build tag planted (off.go), Bug is a constant and the compiler removes the
// hook. With the tag (on.go), the environment variable MESHSIM_PLANTED names the active
// bug. planted.go has the table of all bugs; a new one needs a constant and a row there.
//
// Hooks are conditions on a constant because patch files would go stale, and replaceable
// functions would add the cost of a call. To try one bug:
//
//	go run ./scenarios/campaign/plants --only hop_limit   # find, shrink and explain it
//	MESHSIM_PLANTED=hop_limit go run -tags planted ./cmd/meshsim fuzz
package planted
