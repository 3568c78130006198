package verdicts

import (
	"fmt"
	"strings"
)

// shape is a network in which n0 sends messages. The dead end "spur" is next to n0.
type shape struct {
	name   string
	links  string // such as "n0-n1 n1-n2"; none in a field
	tracks string // the movement file of a field
	tables string // further TOML
	path   string // a path from n0 to the destination, for static routes
	cut    string // links that separate the two; the first end of each is a relay on the side of n0
	near   string // the nodes on the side of n0

	preset  string // the radio on which it runs, besides fast wires; "" for all media
	ferries bool   // the path never exists at one time, so its route need not be up
}

const lineLinks = "n0-n1 n1-n2 n2-n3 n0-spur"

var shapes = []shape{
	{name: "line", links: lineLinks, path: "n0 n1 n2 n3", cut: "n1-n2", near: "n0 n1 spur"},
	{name: "sessions", preset: "ieee802154", links: lineLinks, path: "n0 n1 n2 n3", cut: "n1-n2", near: "n0 n1 spur",
		tables: `session = { enabled = true, heartbeat = "30s", heartbeat_timeout = "100s" }`},
	{name: "ring", preset: "ieee802154", links: lineLinks + " n0-n5 n5-n4 n4-n3", path: "n0 n1 n2 n3", cut: "n1-n2 n5-n4", near: "n0 n1 n5 spur"},
	{name: "tree", preset: "short_fast", links: lineLinks + " n1-n4 n2-n5 n0-n6", path: "n0 n1 n2 n3", cut: "n1-n2", near: "n0 n1 n4 n6 spur"},
	{name: "diamond", preset: "long_turbo", links: "n0-n1 n1-n3 n0-n2 n2-n3 n0-spur", path: "n0 n1 n3", cut: "n1-n3", near: "n0 n1 spur",
		tables: `node = [{ id = "n0" }, { id = "n1" }, { id = "n2", role = "mute" }, { id = "n3" }, { id = "spur" }]`},
	{name: "moving", preset: "ieee802154", path: "n0 n1 n2 n3", cut: "n1-n2", near: "n0 n1 spur", // n2 is out of range while the fault begins
		tracks: "0,spur,-80,0\n0,n0,0,0\n0,n1,80,-20\n720,n1,80,20\n0,n3,240,0\n0,n2,160,0\n180,n2,160,0\n200,n2,160,200\n230,n2,160,200\n250,n2,160,0\n720,n2,160,20\n"},
	{name: "ferry", preset: "short_turbo", path: "n0 n1 n2", cut: "n1-n2", near: "n0 n1 spur", ferries: true,
		tracks: "0,spur,-80,0\n0,n0,0,0\n0,n2,400,0\n" + shuttle("n1", 80, 320)},
}

// shuttle returns the track of a node that changes between two places every 30 s.
func shuttle(node string, x ...int) (rows string) {
	for leg := range 24 {
		rows += fmt.Sprintf("%d,%s,%d,0\n%d,%[2]s,%[3]d,0\n", 30*leg, node, x[leg%2], 30*leg+25)
	}
	return rows
}

func (s shape) destination() string { return s.path[strings.LastIndex(s.path, " ")+1:] }

// network returns the shape as TOML.
func (s shape) network() string {
	if s.tracks != "" {
		return "topology = { kind = \"field\", range = \"100m\" }\nmobility = [{ kind = \"file\", path = \"tracks.csv\" }]\n" + s.tables
	}
	return "topology = { kind = \"links\" }\nlinks = " + eachLink(s.links, `{ between = ["%s", "%s"] }`) + "\n" + s.tables
}

// routes returns the table for static routing, in both directions of the path.
func (s shape) routes() string {
	table, path := "node,destination,next\n", strings.Fields(s.path)
	for i := range len(path) - 1 {
		table += fmt.Sprintf("%s,%s,%s\n%[3]s,n0,%[1]s\n", path[i], s.destination(), path[i+1])
	}
	return table
}

// expand replaces the placeholders in the keys of a blocker.
func (s shape) expand(keys string) string {
	return strings.NewReplacer(
		"$near", `["`+strings.ReplaceAll(s.near, " ", `", "`)+`"]`,
		"$relays", eachLink(s.cut, `"%[1]s"`),
		"$links", eachLink(s.cut, `"%s-%s"`),
		"$returns", eachLink(s.cut, `"%[2]s->%[1]s"`),
		"$nodeOutages", eachLink(s.cut, `{ node = "%[1]s", at = "4m" }`),
		"$linkOutages", eachLink(s.cut, `{ link = "%s-%s", at = "4m" }`),
	).Replace(keys)
}

// eachLink returns a TOML list with the two ends of each link in a format.
func eachLink(links, format string) string {
	var items []string
	for _, link := range strings.Fields(links) {
		from, to, _ := strings.Cut(link, "-")
		items = append(items, fmt.Sprintf(format, from, to))
	}
	return "[" + strings.Join(items, ", ") + "]"
}

// medium is what the links are made of.
type medium struct{ name, table string }

// media returns fast and slow wires, and all radio presets.
func media() []medium {
	all := []medium{{"wire", ""}, {"slow wire", `link = { latency = "20ms", bandwidth = "1Mbit/s" }`}}
	// The other presets differ only in their numbers, and the slowest lose frames even on a line.
	const presets = "short_turbo short_fast short_slow medium_fast medium_slow long_turbo long_fast long_moderate long_slow ieee802154"
	for preset := range strings.FieldsSeq(presets) {
		all = append(all, medium{preset, fmt.Sprintf("radio = { preset = %q }", preset)})
	}
	return all
}
