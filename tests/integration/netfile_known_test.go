package integration

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"pgregory.net/rapid"
)

// This file draws true networks, and writes them as people and tools do. netfile_laws_test.go reads them back.

// hop is one direction of a link.
type hop struct{ latencyMS, lossPercent, bandwidthMbps float64 }

// hops is a network, by the names of each direction's ends. It omits the directions that lose everything.
type hops map[[2]string]hop

// matches compares two networks. It allows for the rounding of a quality from 0 to 255.
func (h hops) matches(other hops) bool {
	return maps.EqualFunc(h, other, func(a, b hop) bool {
		hasSameSpeed := a.latencyMS == b.latencyMS && a.bandwidthMbps == b.bandwidthMbps
		return hasSameSpeed && math.Abs(a.lossPercent-b.lossPercent) < 0.2
	})
}

// linkRecord is one row, edge or object of a file.
type linkRecord struct {
	hop
	from, to, medium string
}

func (r linkRecord) isDead() bool { return r.lossPercent == 100 }

func (r linkRecord) opposite() linkRecord { return linkRecord{r.hop, r.to, r.from, r.medium} }

// knownFile is a file that describes a true network.
type knownFile struct {
	truth        hops
	format       linkFormat
	records      []linkRecord
	columns      []linkColumn
	title        string // stands above the header of a CSV file
	endHeaders   string // of a CSV file; "" for source,target
	perDirection bool   // each record describes one direction
	hasBackup    bool   // one pair of nodes has a second, slower link
	saysBothWays bool   // the file states that each record describes both directions
}

// knownFiles draws a network. Its file has no format yet, and no column for the loss.
var knownFiles = rapid.Custom(func(t *rapid.T) knownFile {
	f := knownFile{truth: hops{}, columns: []linkColumn{latencyColumns[0], bandwidthColumns[0]}}
	losses := drawRange(t, "losses", [][]float64{
		{0, 2, 5, 12, 30, 46, 65, 80}, // mixed
		{0, 0.5, 1},                   // all good
		{62, 65, 79, 86, 95},          // all weak
		{40, 62, 79, 86},              // mostly weak
	})
	latencies := drawRange(t, "latencies", [][]float64{{1, 2, 7, 15, 40}, {0.25, 0.5, 1}, {120, 280, 550}})
	bandwidths := drawRange(t, "bandwidths", [][]float64{{6, 54, 300, 1000}, {0.0096, 0.064, 0.25}, {2500, 10000}})
	medium := rapid.SampledFrom([]string{"", "fiber", "wifi"}).Draw(t, "medium")
	f.perDirection = rapid.Bool().Draw(t, "one record per direction")
	isAsymmetric := f.perDirection && rapid.Bool().Draw(t, "asymmetric")
	hasDeadLink := rapid.Bool().Draw(t, "has a dead link")

	names := []string{"gate", "mill", "barn", "well", "hall", "farm"}[:rapid.IntRange(3, 6).Draw(t, "nodes")]
	for i, name := range names {
		r := linkRecord{from: name, to: names[(i+1)%len(names)], medium: medium}
		r.hop = hop{latencies.Draw(t, "latency"), losses.Draw(t, "loss"), bandwidths.Draw(t, "bandwidth")}
		if hasDeadLink && i == len(names)-1 {
			r.lossPercent = 100
		}
		back := r.opposite()
		if isAsymmetric && !r.isDead() {
			back.lossPercent = losses.Draw(t, "loss back")
		}
		if !r.isDead() {
			f.truth[[2]string{r.from, r.to}] = r.hop
			f.truth[[2]string{r.to, r.from}] = back.hop
		}
		f.records = append(f.records, r)
		if f.perDirection {
			f.records = append(f.records, back)
		}
	}
	if medium != "" {
		f.columns = append(f.columns, mediumColumn)
	}
	return f
})

// drawRange chooses the values that one network has, because the reader guesses units from their range.
func drawRange(t *rapid.T, label string, ranges [][]float64) *rapid.Generator[float64] {
	return rapid.SampledFrom(rapid.SampledFrom(ranges).Draw(t, label))
}

// withBackups returns the file, and its variants with a slower link beside the first.
func (f knownFile) withBackups() []knownFile {
	variants := []knownFile{f}
	main := f.records[0]
	for _, medium := range []string{"satellite", "vpn", main.medium} {
		there := linkRecord{hop{600, main.lossPercent, main.bandwidthMbps}, main.from, main.to, medium}
		back := there.opposite()
		backups := [][]linkRecord{{there}, {back}}
		if f.perDirection {
			backups = [][]linkRecord{{there, back}}
		}
		for _, backup := range backups {
			variant := f
			variant.records = slices.Concat(f.records, backup)
			variant.hasBackup = true
			variants = append(variants, variant)
		}
	}
	return variants
}

// drawKnownFile draws a network, perhaps with a backup, and a format.
func drawKnownFile(t *rapid.T) knownFile {
	variants := knownFiles.Draw(t, "network").withBackups()
	return rapid.SampledFrom(variants).Draw(t, "backup").as(rapid.SampledFrom(linkFormats).Draw(t, "format"))
}

func (f knownFile) with(columns ...linkColumn) knownFile {
	f.columns = slices.Concat(f.columns, columns)
	return f
}

// replacing swaps a column for others.
func (f knownFile) replacing(old linkColumn, columns ...linkColumn) knownFile {
	f.columns = slices.DeleteFunc(slices.Clone(f.columns), func(c linkColumn) bool { return c.name == old.name })
	return f.with(columns...)
}

// as gives the file a format. In a table, a,b and b,a are one link by convention, so a backup needs a column direction there.
func (f knownFile) as(format linkFormat) knownFile {
	main, last := f.records[0], f.records[len(f.records)-1]
	isReversed := f.hasBackup && !f.perDirection && last.from == main.to
	f.format = format
	f.saysBothWays = format.isTable && isReversed
	return f
}

func (f knownFile) shuffled(t *rapid.T) knownFile {
	f.records = rapid.Permutation(f.records).Draw(t, "records")
	f.columns = rapid.Permutation(f.columns).Draw(t, "columns")
	return f
}

func (f knownFile) reversed() knownFile {
	f.records = slices.Clone(f.records)
	f.columns = slices.Clone(f.columns)
	slices.Reverse(f.records)
	slices.Reverse(f.columns)
	return f
}

// linkFormat has the templates of a format. knownFile.String replaces the words in capitals.
type linkFormat struct {
	extension                string
	file, node, record, cell string
	key                      string // declares a column
	separator                string // between nodes, and between records
	undirected, directed     string
	bothWays                 string // replaces undirected if the file says so
	isTable                  bool
}

var linkFormats = []linkFormat{
	{
		extension: "csv", file: "ENDSKEYS\nRECORDS\n", separator: "\n", isTable: true,
		key: ",NAME", record: "FROM,TOCELLS", cell: ",TEXT",
	},
	{
		extension: "json", file: "[RECORDS]", separator: ",\n", isTable: true,
		record: `{"source": "FROM", "target": "TO"CELLS}`, cell: `, "NAME": VALUE`,
	},
	{
		extension: "json", file: `{KIND"nodes": [NODES], "links": [RECORDS]}`, separator: ",\n",
		bothWays: `"directed": false, `,
		node:     `{"id": "NAME"}`, record: `{"source": "FROM", "target": "TO"CELLS}`, cell: `, "NAME": VALUE`,
	},
	{
		extension: "yaml", file: "KINDlinks:\nRECORDS\n", bothWays: "directed: false\n", separator: "\n",
		record: "- source: FROM\n  target: TOCELLS", cell: "\n  NAME: TEXT",
	},
	{
		extension: "graphml", file: "<graphml>KEYS<graph edgedefault=\"KIND\">\nNODES\nRECORDS\n</graph></graphml>",
		separator:  "\n",
		undirected: "undirected", directed: "directed", key: `<key id="NAME" for="edge" attr.name="NAME"/>`,
		node: `<node id="NAME"/>`, record: `<edge source="FROM" target="TO">CELLS</edge>`,
		cell: `<data key="NAME">TEXT</data>`,
	},
	{
		extension: "gml", file: "graph [ KIND\nNODES\nRECORDS\n]", directed: "directed 1", separator: "\n",
		node: `node [ id "NAME" ]`, record: `edge [ source "FROM" target "TO"CELLS ]`, cell: " NAME VALUE",
	},
	{
		extension: "dot", file: "KIND {\nRECORDS\n}", undirected: "graph", directed: "digraph", separator: "\n",
		record: "FROM ARROW TO [CELLS ]", cell: " NAME=VALUE",
	},
}

func substitute(template string, pairs ...string) string {
	for pair := range slices.Chunk(pairs, 2) {
		template = strings.ReplaceAll(template, pair[0], pair[1])
	}
	return template
}

// String returns the contents of the file.
func (f knownFile) String() string {
	format := f.format
	kind, arrow := format.undirected, "--"
	switch {
	case f.perDirection:
		kind, arrow = format.directed, "->"
	case f.saysBothWays && format.isTable:
		f = f.with(linkColumn{"direction", func(linkRecord) string { return "both" }})
	case f.saysBothWays:
		kind = cmp.Or(format.bothWays, kind)
	}
	var keys, nodes, records []string
	for _, c := range f.columns {
		keys = append(keys, substitute(format.key, "NAME", c.name))
	}
	for _, r := range f.records {
		var cells strings.Builder
		for _, c := range f.columns {
			text := c.cell(r)
			value := text
			if _, err := strconv.ParseFloat(text, 64); err != nil {
				value = strconv.Quote(text)
			}
			cells.WriteString(substitute(format.cell, "NAME", c.name, "TEXT", text, "VALUE", value))
		}
		record := substitute(format.record, "FROM", r.from, "TO", r.to, "ARROW", arrow, "CELLS", cells.String())
		records = append(records, record)
		nodes = append(nodes, substitute(format.node, "NAME", r.from))
	}
	slices.Sort(nodes)
	return f.title + substitute(format.file, "ENDS", cmp.Or(f.endHeaders, "source,target"),
		"KIND", kind, "KEYS", strings.Join(keys, ""),
		"NODES", strings.Join(slices.Compact(nodes), format.separator),
		"RECORDS", strings.Join(records, format.separator))
}

// GoString lets rapid print a network without its functions.
func (f knownFile) GoString() string { return fmt.Sprint(f.records) }
