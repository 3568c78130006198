package sweep

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"meshsim/internal/text/human"
	"meshsim/internal/text/scale"
)

// words turns the name of a key or metric into words.
func words(name string) string { return strings.NewReplacer(".", " ", "_", " ").Replace(name) }

func capitalized(text string) string {
	return strings.ToUpper(text[:min(1, len(text))]) + text[min(1, len(text)):]
}

// unit returns the unit of an axis that ends at a value.
func (m metric) unit(top float64) scale.Unit {
	switch {
	case isTime(m.name):
		return scale.TimeUnit(top)
	case m.boolean || isShare(m.name):
		return scale.Unit{Name: "%", Size: 0.01}
	}
	names := []string{"", "", "millions", "billions"}
	if strings.HasSuffix(m.name, "bytes") || strings.HasPrefix(m.name, "control_bytes.") {
		names = []string{"B", "kB", "MB", "GB"}
	}
	if top >= 1e5 { // longer numbers don't fit beside the axis
		names[1] = cmp.Or(names[1], "thousands")
	}
	for power, name := range slices.Backward(names) {
		if size := math.Pow10(3 * power); name != "" && top >= size {
			return scale.Unit{Name: name, Size: size}
		}
	}
	return scale.Unit{Name: names[0], Size: 1}
}

// tickText formats a round number.
func tickText(v float64) string {
	if v != 0 && (math.Abs(v) < 1e-5 || math.Abs(v) >= 1e7) {
		return strconv.FormatFloat(v, 'g', -1, 64)
	}
	whole, fraction, isFraction := strings.Cut(decimal(v), ".")
	if isFraction {
		fraction = "." + fraction
	}
	return human.Thousands(whole) + fraction
}
