package schema

import "reflect"

// probablyPercent is the largest number that somebody may have written as a percentage:
// Ratio(5) is no 5 %, but five billionths.
const probablyPercent = 100

func isTinyRatio(v reflect.Value) bool {
	isRatio := v.Type() == reflect.TypeFor[Ratio]() || v.Type() == reflect.TypeFor[Probability]()
	return isRatio && v.Uint() > 0 && v.Uint() <= probablyPercent
}

// warnOfLiteral warns of what a Go literal says differently than a text: it takes numbers
// without a unit, and knows no absent key.
func warnOfLiteral(r *Report, table, key string, v reflect.Value) {
	switch v.Type() {
	case reflect.TypeFor[Ratio](), reflect.TypeFor[Probability]():
		if q := Ratio(v.Uint()); isTinyRatio(v) {
			r.Lint("almost_zero", JoinKey(table, key), q, "is almost zero, because a Ratio is in billionths; for %d%% write sim.Percent(%d)", q, q)
		}
	case reflect.TypeFor[BurstLoss]():
		if q, _ := reflect.TypeAssert[BurstLoss](v); q.P > 0 && q.Good == 0 && q.Bad == 0 {
			r.Lint("no_bad_state", JoinKey(table, key), q, "loses no packets, because Bad defaults to 100%% only in TOML, not in a Go literal; write Bad: sim.One")
		}
	case reflect.TypeFor[int64]():
		if key == "clarity" && v.Int() == 0 {
			r.Lint("zero_clarity", JoinKey(table, key), v.Int(),
				"makes the node defer, because Clarity defaults to 100 only in TOML, not in a Go literal; write 100 for a clear mind")
		}
	}
}
