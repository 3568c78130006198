package testsize

import (
	"hash/crc32"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
)

// Full reports whether tests are built with the tag full. It is read from the binary, because a
// build constraint would make Go compile every test a second time.
var Full = hasTag("full")

// AllExamples reports whether the long tests take all their examples. With the tags full and brief, they run
// with the quick number of examples.
var AllExamples = Full && !hasTag("brief")

func hasTag(tag string) bool {
	info, ok := debug.ReadBuildInfo()
	return ok && slices.ContainsFunc(info.Settings, func(s debug.BuildSetting) bool {
		return s.Key == "-tags" && slices.Contains(strings.Split(s.Value, ","), tag)
	})
}

// Pick returns the value for this size of tests.
func Pick[T any](quick, full T) T {
	if AllExamples {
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

// OneIn is ExtraExample for all rows of a large table but about one in n. A row's name decides whether it runs.
func OneIn(t testing.TB, n uint32) {
	if crc32.ChecksumIEEE([]byte(t.Name()))%n != 0 {
		ExtraExample(t)
	}
}

// ExtraExample skips a row of a table, unless the tests take all their examples.
func ExtraExample(t testing.TB) {
	if !AllExamples {
		t.Skip("long; run with -tags full, and without the tag brief")
	}
}
