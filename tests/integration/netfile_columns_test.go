package integration

import (
	"math"
	"strconv"
)

// This file lists the ways in which a file may write each fact about a link.

// linkColumn is an attribute of all records.
type linkColumn struct {
	name string
	cell func(linkRecord) string
}

var lossColumns = []linkColumn{
	{"loss", lossOutOf(1)}, {"loss", lossOutOf(100)}, {"loss_pct", lossOutOf(100)},
	{"loss", withSuffix(lossOutOf(100), "%")},
	{"pdr", qualityOutOf(1)}, {"pdr", qualityOutOf(100)}, {"pdr_pct", qualityOutOf(100)},
	{"quality", qualityOutOf(1)}, {"quality", qualityOutOf(100)}, {"quality", qualityOutOf255},
	{"tq", qualityOutOf(1)}, {"tq", qualityOutOf255}, {"linkquality", qualityOutOf255},
	{"etx", etxOf},
}

// These columns state their units. knownFiles uses the first of each list.
var (
	latencyColumns = []linkColumn{
		{"latency_ms", latencyTimes(1)}, {"delay_us", latencyTimes(1e3)}, {"owd_s", latencyTimes(1e-3)},
		{"delay", withSuffix(latencyTimes(1), "ms")}, {"latency", withSuffix(latencyTimes(1e-3), " s")},
	}
	bandwidthColumns = []linkColumn{
		{"bandwidth_mbps", bandwidthTimes(1)}, {"rate_kbps", bandwidthTimes(1e3)},
		{"capacity_bps", bandwidthTimes(1e6)},
		{"speed", withSuffix(bandwidthTimes(1), "Mbit/s")}, {"bandwidth", withSuffix(bandwidthTimes(125), " kB/s")},
	}
)

// These columns need an assumption: their unit, or that a round trip is symmetric.
var (
	doubtfulLatencyColumns = []linkColumn{
		{"latency", latencyTimes(1)}, {"latency", latencyTimes(1e-3)}, {"delay", latencyTimes(1e3)},
		{"rtt", latencyTimes(2)}, {"rtt", latencyTimes(2e-3)}, {"rtt_ms", latencyTimes(2)},
	}
	doubtfulBandwidthColumns = []linkColumn{
		{"bandwidth", bandwidthTimes(1)}, {"bandwidth", bandwidthTimes(1e6)},
		{"capacity", bandwidthTimes(1)}, {"capacity", bandwidthTimes(1e6)},
	}
	kilobitColumn = linkColumn{"bandwidth", bandwidthTimes(1e3)}
)

// statusColumns say which links are dead.
var statusColumns = []linkColumn{
	{"status", statusAs("up", "down")}, {"Status", statusAs("Enabled", "Disabled")},
	{"status", statusAs("true", "false")}, {"status", statusAs("up(1)", "lowerLayerDown(7)")},
	{"STATUS", statusAs("connected", "admin down")}, {"status", statusAs("online", "timeout")},
}

// doubtfulStatusColumns have a word or a name whose meaning the user must confirm.
var doubtfulStatusColumns = []linkColumn{
	{"status", statusAs("1", "0")}, {"status", statusAs("active", "planned")}, {"oper_status", statusAs("up", "down")},
}

var (
	mediumColumn = linkColumn{"type", func(r linkRecord) string { return r.medium }}
	idColumn     = linkColumn{"id", func(r linkRecord) string { return r.from + "-" + r.to }}
)

// tableTitles are lines that people and programs put above a header.
var tableTitles = []string{
	"Links of the valley mesh\n", "Links of the valley mesh,,,\n,,,\n", "Survey, March 2026\n\n",
	"Source: field survey\n", "source,field survey\n", "Latency (ms); loss; bandwidth\n", "latency,ms\nloss,%\n",
	"Exported,2026-03-01,08:15\n", "From gate to mill\n", "gate,mill\n", "# survey of 3 March\n", "2026\n",
	"From,2026-03-01,To,2026-03-31\n", "\"Links, all sites\"\n", "Ends,,Measurements,,\n",
	"Source,Survey,Target,5 ms\n", "Start,End\n2026-03-01,2026-03-31\n",
}

// endHeaders name the ends of links in a table. The last pair is known only by its position.
var endHeaders = []string{
	"source,target", "from,to", "Site A,Site B", "Device A,Device B", "source,dest", "router,peer",
}

func decimal(x float64) string { return strconv.FormatFloat(math.Round(x*1e6)/1e6, 'f', -1, 64) }

func withSuffix(cell func(linkRecord) string, unit string) func(linkRecord) string {
	return func(r linkRecord) string { return cell(r) + unit }
}

func latencyTimes(factor float64) func(linkRecord) string {
	return func(r linkRecord) string { return decimal(factor * r.latencyMS) }
}

func bandwidthTimes(factor float64) func(linkRecord) string {
	return func(r linkRecord) string { return decimal(factor * r.bandwidthMbps) }
}

func statusAs(works, dead string) func(linkRecord) string {
	return func(r linkRecord) string {
		if r.isDead() {
			return dead
		}
		return works
	}
}

// orTimeout writes a column as a tool does that gets no answer over a dead link.
func orTimeout(c linkColumn) linkColumn {
	return linkColumn{c.name, func(r linkRecord) string { return statusAs(c.cell(r), "timeout")(r) }}
}

func lossOutOf(whole float64) func(linkRecord) string {
	return func(r linkRecord) string { return decimal(whole * r.lossPercent / 100) }
}

// staleLossColumn still has a dead link's loss from the time when it worked, so only another column shows its state.
var staleLossColumn = linkColumn{"loss_pct", func(r linkRecord) string {
	return statusAs(decimal(r.lossPercent), "1")(r)
}}

func qualityOutOf(whole float64) func(linkRecord) string {
	return func(r linkRecord) string { return decimal(whole * (1 - r.lossPercent/100)) }
}

func qualityOutOf255(r linkRecord) string { return decimal(math.Round(255 * (1 - r.lossPercent/100))) }

func etxOf(r linkRecord) string {
	if r.isDead() {
		return "INFINITE"
	}
	delivered := 1 - r.lossPercent/100
	return decimal(1 / (delivered * delivered))
}
