package calendar

import (
	"strings"
	"time"
)

const longestRun = 8760 * time.Hour

// EarliestUnixTime is the smallest number that is read as a Unix time. It is far beyond the end of the longest run.
const EarliestUnixTime = 3 * longestRun

// Timeline reads the dates, clock times or Unix times of a table.
type Timeline struct {
	Zero time.Time // the earliest one; clock times fall in the year 1

	// Since returns the time from Zero to a cell of a row.
	Since func(cells []string, column int) (time.Duration, error)
}

// knownZone is the location of a time zero whose file states its zone. Other times are in time.UTC only for lack of one.
var knownZone = time.FixedZone("UTC", 0)

// Unix returns the time zero of a file with Unix times.
func Unix(sinceEpoch time.Duration) time.Time { return time.Unix(0, int64(sinceEpoch)).In(knownZone) }

// IsZoned reports whether the file of a time zero states its time zone.
func IsZoned(zero time.Time) bool { return zero.Location() == knownZone }

// ParseBegins reads the assumption begins=DURATION, which is the time of the run at which a dated file begins.
func ParseBegins(word string) (begins time.Duration, ok bool) {
	name, value, _ := strings.Cut(word, "=")
	if !strings.EqualFold(strings.TrimSpace(name), "begins") {
		return 0, false
	}
	begins, err := time.ParseDuration(strings.TrimSpace(value))
	return begins, err == nil && 0 <= begins && begins <= longestRun
}

// Add returns the sum of two times of a run, or the end of the longest run if that is earlier.
func Add(a, b time.Duration) time.Duration { return a + min(b, longestRun-a) }
