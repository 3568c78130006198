package sweep

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"meshsim/internal/output/human"
	"meshsim/internal/output/scale"
)

// statistics are the last parts of metric names that lead a title.
var statistics = map[string]string{"mean": "mean", "min": "minimum", "max": "maximum", "sum": "total", "p50": "p50", "p95": "p95", "p99": "p99"}

// titles replaces the words of a name where they would be unclear.
var titles = map[string]string{
	"traffic.sent": "messages sent", "traffic.delivered": "deliveries", "traffic.expected": "expected deliveries",
	"traffic.lost": "lost deliveries", "traffic.late": "late deliveries", "traffic.hops": "hop count",
	"links.bytes": "traffic on links", "control.bytes": "control traffic", "data.bytes": "data traffic",
	"links.transmissions": "transmissions", "store.overhead_ratio": "overhead ratio", "radio.duty": "duty cycle", "passed": "runs that passed",
}

var trafficPart = regexp.MustCompile(`^traffic\.(?:(flow)s|(class)es)\.([^.]+)(\..*)$`)

// title returns a name for people: "Mean latency" for traffic.latency_ns.mean.
func (m metric) title() string {
	name, part := m.name, ""
	if match := trafficPart.FindStringSubmatch(name); match != nil {
		name, part = "traffic"+match[4], " of "+match[1]+match[2]+" "+match[3]
	}
	group, last := splitName(name)
	statistic, isStatistic := statistics[last]
	if isStatistic && group != "" {
		name, statistic = group, statistic+" "
	} else {
		statistic = ""
	}
	subject, known := titles[name]
	if !known {
		subject = words(strings.ReplaceAll(strings.TrimPrefix(name, "traffic."), "_ns", ""))
	}
	if strings.HasPrefix(statistic, "p") {
		return statistic + subject + part
	}
	return capitalized(statistic + subject + part)
}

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
