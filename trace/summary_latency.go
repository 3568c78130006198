package trace

// LatencySummary describes a distribution of times.
//
// A case that has not finished yet is censored: its time is unknown, but at least its age.
// Count, Sum, Min and Mean cover the finished cases. The percentiles and Max cover all cases,
// and rank the censored ones last, so that they don't improve when slow cases never finish.
//
// Percentiles are nearest-rank. Each is a time that occurred, at most 1/1024 above the exact
// one, unless it falls on a censored case; see Known.
type LatencySummary struct {
	Count int64 `json:"count"`
	Sum   int64 `json:"sum"` // saturates at 2⁶³ − 1; Mean stays exact
	Min   int64 `json:"min"`
	Mean  int64 `json:"mean"` // rounded down
	P50   int64 `json:"p50"`
	P95   int64 `json:"p95"`
	P99   int64 `json:"p99"`
	Max   int64 `json:"max"`

	Censored     int64 `json:"censored"`
	CensoredMean int64 `json:"censored_mean"` // mean age of the censored cases
}

// Known reports whether a percentile, or with 100 the maximum, falls on a finished case.
// Otherwise its value is only a lower bound: the age of a censored case, or the longest
// finished time if that is longer.
func (s LatencySummary) Known(percent int64) bool {
	return NearestRank(s.Count+s.Censored, percent) <= s.Count
}

// NearestRank returns the rank, from 1, of a percentile among n values.
func NearestRank(n, percent int64) int64 { return n/100*percent + (n%100*percent+99)/100 }
