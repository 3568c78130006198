package metricdef

import (
	"regexp"
	"strings"
)

// statistics are the last parts of metric names that lead a title.
var statistics = map[string]string{
	"mean": "mean", "min": "minimum", "max": "maximum", "sum": "total", "p50": "p50", "p95": "p95", "p99": "p99",
}

// titles replaces the words of a name where they would be unclear.
var titles = map[string]string{
	"traffic.sent": "messages sent", "traffic.delivered": "deliveries", "traffic.expected": "expected deliveries",
	"traffic.lost": "lost deliveries", "traffic.late": "late deliveries", "traffic.hops": "hop count",
	"links.bytes": "traffic on links", "control.bytes": "control traffic", "data.bytes": "data traffic",
	"links.transmissions": "transmissions", "store.overhead_ratio": "overhead ratio", "radio.duty": "duty cycle",
	"traffic.in_flight": "messages in flight at the end", "drops.collision": "collisions", "links.drops": "packets lost on links",
	"sessions.retransmits": "segments retransmitted", "claims.false_accepted": "false claims accepted", "passed": "runs that passed",
	"trust.levels.trusted": "trusted pairs at the end", "trust.levels.blocked": "blocked pairs at the end",
	"trust.distrust_ns": "time to block a liar",
}

var namedPart = regexp.MustCompile(`^traffic\.(?:(flow)s|(class)es)\.([^.]+)(\..*)$`)

// Title returns a name for people: "Mean latency" for traffic.latency_ns.mean.
func Title(name string) string {
	part := ""
	if match := namedPart.FindStringSubmatch(name); match != nil {
		name, part = "traffic"+match[4], " of "+match[1]+match[2]+" "+match[3]
	}
	dot := strings.LastIndexByte(name, '.')
	group, last := name[:max(dot, 0)], name[dot+1:]
	statistic, isStatistic := statistics[last]
	if isStatistic && group != "" {
		name, statistic = group, statistic+" "
	} else {
		statistic = ""
	}
	subject, known := titles[name]
	if !known {
		subject = strings.NewReplacer("_ns", "", ".", " ", "_", " ").Replace(strings.TrimPrefix(name, "traffic."))
	}
	title := statistic + subject + part
	if title == "" || strings.HasPrefix(statistic, "p") {
		return title
	}
	return strings.ToUpper(title[:1]) + title[1:]
}
