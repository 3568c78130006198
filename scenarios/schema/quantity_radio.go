package schema

import (
	"cmp"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"meshsim/internal/text/units"
	"meshsim/netmodel/radio"
)

// Decibels is a gain or a loss in thousandths of a dB. In TOML it is a string such as "6dB" or
// "-1.5dB". Further digits are rounded.
type Decibels int64

// Power is a power in thousandths of a dBm. In TOML it is a string such as "20dBm". Further digits
// are rounded.
type Power int64

// Hertz is the bandwidth of a LoRa channel. In TOML it is a string such as "250kHz".
type Hertz int64

// Units of radios, as in 20 * DBm.
const (
	DB  = Decibels(radio.DB)
	DBm = Power(radio.DB)
	KHz = Hertz(1000)
)

// Limit is a positive number, or 0 for no limit. In TOML it is an integer or "unlimited".
type Limit int64

// Window is the narrowest and the widest back-off window, in slots. In TOML it is a list of two
// integers, or one integer for both.
type Window struct{ Min, Max int64 }

// DecibelRange is a list [min, max] of decibels.
type DecibelRange struct{ Min, Max Decibels }

const (
	maxLimit    = 1_000_000
	maxWindow   = 1 << 16
	maxDecibels = 100 * DB // of an SNR
)

// parseLevel returns a parser for gains or powers.
func parseLevel[T ~int64](d *units.Dimension) func(string) (T, error) {
	return func(text string) (T, error) {
		level, err := d.Rat(text)
		if other, ok := errors.AsType[units.UnitError](err); ok && other.Name != "" {
			return 0, fmt.Errorf("has the unit %q instead of %s", Shorten(other.Name), d.Symbols)
		}
		if err != nil {
			return 0, err
		}
		v, _, err := parseScaled(level.RatString(), 1)
		return T(v), err
	}
}

func formatLevel(v int64) string { return strings.TrimSuffix(signedDecimal(v, int64(radio.DB)), ".0") }

func (d Decibels) String() string { return formatLevel(int64(d)) + "dB" }
func (p Power) String() string    { return formatLevel(int64(p)) + "dBm" }
func (h Hertz) String() string    { return decimal(int64(h), int64(KHz)) + "kHz" }

func parseHertz(text string) (Hertz, error) {
	v, err := parseWithUnit(text, units.Hertz)
	if v == 15_600 { // as data sheets and Meshtastic write it
		v = 15_625
	}
	return Hertz(v), cmp.Or(err, Hertz(v).check())
}

func (h Hertz) check() error {
	if h != 15_625 && h != 31_250 && h != 62_500 && h != 125*KHz && h != 250*KHz && h != 500*KHz {
		return errors.New("is not a supported bandwidth")
	}
	return nil
}

func parseLimit(raw any) (Limit, error) {
	if text, _ := raw.(string); sameName(text, unlimited) {
		return 0, nil
	}
	n, err := native[int64](raw)
	if err == nil && (n < 1 || n > maxLimit) {
		err = advisef("is out of range; allowed: 1 … %d, or %q", maxLimit, unlimited)
	}
	return Limit(n), err
}

func (l Limit) check() error { return checkRange(int64(l), int64(l), 0, maxLimit, formatInt) }

func formatLimit(l Limit) string {
	if l == 0 {
		return Quote(unlimited)
	}
	return formatInt(int64(l))
}

func formatInt(v int64) string { return strconv.FormatInt(v, 10) }

func parseWindow(raw any) (Window, error) {
	low, high, err := parsePairOf(raw, native[int64])
	w := Window{low, high}
	return w, cmp.Or(err, w.check())
}

func (w Window) check() error { return checkRange(w.Min, w.Max, 1, maxWindow, formatInt) }

func formatWindow(w Window) string { return fmt.Sprintf("[%d, %d]", w.Min, w.Max) }

func parseDecibelRange(raw any) (DecibelRange, error) {
	low, high, err := parsePair(raw, parseLevel[Decibels](units.Gain))
	r := DecibelRange{low, high}
	return r, cmp.Or(err, r.check())
}

func (r DecibelRange) check() error {
	if r.Min == r.Max {
		return errors.New("is not a range")
	}
	return checkRange(r.Min, r.Max, -maxDecibels, maxDecibels, Decibels.String)
}

func formatDecibelRange(r DecibelRange) string { return formatPair(r.Min, r.Max, Decibels.String) }
