package units

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var spellings = map[*Dimension]map[string]int64{
	Time:      {"0": 0, " 5 ms ": 5e6, "1 Hr 30 mins": 5400e9, "4\u00a0min": 240e9, "1e-3s": 1e6, "−1m30s": -90e9, "1,000 d": 864e14},
	Ratio:     {"0.0": 0, "1.5 per cent": 15e6, "2‰": 2e6},
	Bytes:     {"1500 bytes": 1500, "2kiB": 2048, "1 kilobyte": 1000, "8 kbit": 1000},
	BitRate:   {"100Mb/s": 1e8, "1 mbps": 1e6, "1MB/s": 8e6, "1kb/s": 1000, "2 megabits per second": 2e6, "1Gbit": 1e9, "1B/s": 8},
	Distance:  {"2 Kilometres": 2e9, "-10 ft": -3_048_000},
	Speed:     {"1 m/sec": 3600e6, "5 kph": 5e9, "3 mph": 4_828_032_000, "1 mile per hour": 1_609_344_000, "1 knot": 1852e6},
	Frequency: {"10/sec": 864_000, "1 per hour": 24, "1 Hz": 86_400, "1pps": 86_400, "2 msgs/min": 2880},
	Packets:   {"100 packets": 100},
	Power:     {"+20 dbm": 20_000},
}

func TestSpellings(t *testing.T) {
	for d, values := range spellings {
		for text, want := range values {
			got, err := d.Parse(text)
			require.NoError(t, err, text)
			assert.Equal(t, want, got, text)
		}
	}
}

func TestRefusals(t *testing.T) {
	for d, values := range map[*Dimension]map[string]string{
		Time: {"1h 30": "no unit", "1M": "unknown unit", "1,500ms": `"1500ms" or "1.500ms"`,
			"1e999999s": "not a number", "1e30s": "too large"},
		Ratio: {"1": `"1%" or "100%"`, "0.015": `"0.015%" or "1.5%"`, "1,5%": "decimal comma"},
		Bytes: {"5kb": `"5kB" or "5kbit"`, "64K": `"64KB" or "64KiB"`, "3 bits": "unknown unit", "0.5B": "decimal places"},
		BitRate: {"10M": `"10Mbit/s" or "10MB/s"`, "1MB": "ambiguous", "1mb/s": "ambiguous",
			"1MBPS": "ambiguous", "1Mbit/h": "unknown unit"},
		Power: {"0": "no unit"},
	} {
		for text, want := range values {
			_, err := d.Parse(text)
			assert.ErrorContains(t, err, want, text)
		}
	}
}

func TestDecimalCommaInDays(t *testing.T) {
	_, err := Time.Parse("0,250 d")
	assert.ErrorContains(t, err, "0.250 d")
}

// FuzzParse compares the fast path with exact arithmetic, and times with Go's parser.
func FuzzParse(f *testing.F) {
	for _, values := range spellings {
		for text := range values {
			f.Add(text)
		}
	}
	f.Fuzz(func(t *testing.T, text string) {
		for _, d := range dimensions {
			got, err := d.Parse(text)
			exact, exactErr := d.Rat(text)
			require.Equal(t, exactErr == nil && exact.IsInt() && exact.Num().IsInt64(), err == nil)
			if err == nil {
				require.Equal(t, exact.Num().Int64(), got)
			}
		}
		if want, err := time.ParseDuration(text); err == nil && len(text) <= maxDigits {
			got, err := Time.Parse(text)
			require.True(t, err == nil || errors.Is(err, ErrTooFine), err)
			require.InDelta(t, 0, got-int64(want), float64(strings.Count(text, ".")), "Go truncates each term")
		}
	})
}
