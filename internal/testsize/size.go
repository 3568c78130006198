package testsize

import "testing"

// Pick returns the value for this size of tests.
func Pick[T any](quick, full T) T {
	if Full {
		return full
	}
	return quick
}

// FullOnly skips a long test, or a long row of a table, without the tag full.
func FullOnly(t testing.TB) {
	if !Full {
		t.Skip("long; run with -tags full")
	}
}
