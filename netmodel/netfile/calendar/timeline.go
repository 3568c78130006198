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
	Zero Zero

	// Since returns the time from Zero to a cell of a row.
	Since func(cells []string, column int) (time.Duration, error)
}

// Zero is the earliest time of a file. Clock times fall in the year 1.
type Zero struct {
	time.Time
	Zoned bool // the file states its time zone; otherwise Time is in UTC only for lack of one
}

// Unix returns the time zero of a file with Unix times.
func Unix(sinceEpoch time.Duration) Zero {
	return Zero{Time: time.Unix(0, int64(sinceEpoch)).UTC(), Zoned: true}
}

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
