package fixes

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAWeakerSafeguardSaysWhatItGivesUp(t *testing.T) {
	const beta, limited = "trust.model = 'beta'", "routing.rate_limit = '10/s'"
	tested := map[string]bool{}
	for _, row := range []struct{ text, key, value, want string }{
		{"", "trust.timestamp_window", "'20m'", "accepts replayed messages for 1200s"},
		{"", "trust.timestamp_window", "'5s'", ""},
		{"trust.quorum = 4", "trust.quorum", "2", "fewer colluding liars"},
		{"", "trust.quorum", "3", ""},
		{"trust = { warnings = 'first_hand', warners = 4 }", "trust.warners", "2", "fewer false accusations"},
		{beta, "trust.threshold", "'55%'", "more false statements"},
		{beta, "trust.tolerance", "1", "fewer mistakes"},
		{beta, "trust.tolerance", "8", "more lies"},
		{"trust.min_age = '5s'", "trust.min_age", "'0s'", "count sooner"},
		{"trust.decay = '1s'", "trust.decay", "'4s'", "silent peer"},
		{"", "trust.decay", "'4s'", ""},
		{"trust.strikes = 3", "trust.strike_expire", "'4s'", "strikes expire"},
		{"", "trust.strikes", "3", "blocked after 3 mistakes"},
		{"", "trust.strikes", "1", "blocked after 1 mistake"},
		{"trust.strikes = 3", "trust.strikes", "0", "more lies"},
		{limited, "routing.rate_limit", "'40/s'", "more packets"},
		{limited, "routing.rate_burst", "80", "longer bursts"},
		{"", "routing.rate_limit", "'40/s'", ""},
	} {
		risks := stubSearch(t, row.text, "trust.converged", alwaysFails).GivesUp(tune(row.key, row.value))
		if row.want == "" {
			assert.Empty(t, risks, row)
		} else if assert.Len(t, risks, 1, row) {
			assert.Contains(t, risks[0], row.want)
			tested[row.key] = true
		}
	}
	assert.Len(t, tested, len(safeguards), "each safeguard needs a row")
}
