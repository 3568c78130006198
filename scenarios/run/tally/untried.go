package tally

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"meshsim/internal/text/human"
)

// Untried names the nodes and links that no generated fault took down for long, although the fault model allows it.
type Untried struct {
	MinNS    int64    `json:"min_ns"` // the shortest outage that counts
	Nodes    []string `json:"nodes"`
	Links    []string `json:"links"`
	AllNodes int      `json:"all_nodes"`        // that the model may take down
	AllLinks int      `json:"all_links"`        // likewise, in the mesh of any seed
	Varies   bool     `json:"varies,omitempty"` // the seeds have different links

	// NoDetour are the links that permanent_cut always skipped, because they have no reliable detour.
	NoDetour []string `json:"no_detour,omitempty"`

	IsDeadInterval bool `json:"-"` // MinNS is the time after which the built-in routing gives up on a neighbour

	// FaultTime is the time available for faults if that is too short for the routing's timers, and otherwise 0.
	FaultTime time.Duration `json:"-"`

	reach Reach
}

// Reach says how the generated faults of one or more seeds treated each node and link.
type Reach struct {
	Long      Parts // those that the model may take down, and whether they were down for long
	Permanent Parts // those of a sort that may fail for good, and whether they did
	Spared    Parts // those that only fuzz.spare keeps out of Long

	Detours Tried // the links of Permanent, and whether they have a reliable detour

	CustomRouting bool // users' code routes, with timers of its own
}

// Parts holds one fact about nodes and links.
type Parts struct{ Nodes, Links Tried }

func (p *Parts) merge(other Parts) {
	p.Nodes.merge(other.Nodes)
	p.Links.merge(other.Links)
}

// Tried says of each node or link, by name, whether it was down.
type Tried map[string]bool

func (t *Tried) merge(other Tried) {
	if *t == nil {
		*t = Tried{}
	}
	for name, tried := range other {
		(*t)[name] = (*t)[name] || tried
	}
}

// Missed returns the sorted names of the parts that were not tried.
func (t Tried) Missed() []string {
	names := []string{}
	for name, tried := range t {
		if !tried {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// Add includes the reach of a seed.
func (u *Untried) Add(seed Reach) {
	known := len(u.reach.Long.Links)
	u.reach.Long.merge(seed.Long)
	u.reach.Permanent.merge(seed.Permanent)
	u.reach.Spared.merge(seed.Spared)
	u.reach.Detours.merge(seed.Detours)
	u.reach.CustomRouting = u.reach.CustomRouting || seed.CustomRouting
	if fewest := min(known, len(seed.Long.Links)); fewest > 0 && fewest < len(u.reach.Long.Links) {
		u.Varies = true
	}
}

// Finish sets the names and totals after the last seed.
func (u *Untried) Finish() {
	long, spared := u.reach.Long, u.reach.Spared
	u.Nodes, u.AllNodes = long.Nodes.Missed(), len(long.Nodes)
	u.Links, u.AllLinks = long.Links.Missed(), len(long.Links)
	if missed := u.reach.Detours.Missed(); len(missed) > 0 {
		u.NoDetour = missed
	}

	// Seeds with random adversaries may spare different parts.
	for name := range long.Nodes {
		delete(spared.Nodes, name)
	}
	for name := range long.Links {
		delete(spared.Links, name)
	}
}

// maxNamed limits the names in the text of a Caveat.
const maxNamed = 5

// Caveat is a line about untried parts, with their names.
type Caveat struct {
	Text         string
	Nodes, Links []string
}

// Caveats describes the parts that were never down for long, those that never stayed down, and the spared ones.
func (u Untried) Caveats() (all []Caveat) {
	if text := u.Describe(); text != "" {
		all = append(all, Caveat{text, u.Nodes, u.Links})
	}
	permanent, spared := u.reach.Permanent, u.reach.Spared
	if u.NoDetour != nil {
		all = append(all, Caveat{"permanent_cut skips links without a backup path: " + human.List(u.NoDetour, maxNamed), nil, u.NoDetour})
	}
	nodes := permanent.Nodes.Missed()
	links := slices.DeleteFunc(permanent.Links.Missed(), func(name string) bool { return slices.Contains(u.NoDetour, name) })
	if text := u.fractions(len(nodes), len(permanent.Nodes), len(links), len(permanent.Links)); text != "" {
		all = append(all, Caveat{text + " never failed permanently", nodes, links})
	}
	var counts []string
	if n := len(spared.Nodes); n > 0 {
		counts = append(counts, human.Plural(int64(n), "node", "nodes"))
	}
	if n := len(spared.Links); n > 0 {
		counts = append(counts, human.Plural(int64(n), "link", "links"))
	}
	if counts != nil {
		text := "left out by fuzz.spare: " + strings.Join(counts, " and ")
		all = append(all, Caveat{text, spared.Nodes.Missed(), spared.Links.Missed()})
	}
	return all
}

// Describe counts the parts that were never down for long in one line, or returns "" if there are none.
func (u Untried) Describe() string {
	text := u.fractions(len(u.Nodes), u.AllNodes, len(u.Links), u.AllLinks)
	if text == "" {
		return ""
	}
	if u.IsDeadInterval && !u.reach.CustomRouting {
		return fmt.Sprintf("%s never stayed down for the %v that the routing may need to notice", text, time.Duration(u.MinNS))
	}
	return fmt.Sprintf("%s never stayed down for %v or longer", text, time.Duration(u.MinNS))
}

// Advice says how to try the parts that were never down for long, or returns "" if there are none.
func (u Untried) Advice() string {
	switch {
	case len(u.Nodes)+len(u.Links) == 0:
		return ""
	case u.FaultTime == 0 || u.reach.CustomRouting:
		return "add seeds with --runs, or test each failure with [each_failure] (see docs/networks/test-failover.md)"
	}
	return fmt.Sprintf("few outages last that long, since all must fit into %v; "+
		"raise fuzz.heal_by and duration, or lower routing.dead_interval", u.FaultTime)
}

func (u Untried) fractions(nodes, allNodes, links, allLinks int) string {
	var counts []string
	if nodes > 0 {
		counts = append(counts, human.Count(int64(nodes))+" of "+human.Plural(int64(allNodes), "node", "nodes"))
	}
	if links > 0 {
		counts = append(counts, human.Count(int64(links))+" of "+human.Plural(int64(allLinks), "link", "links"))
	}
	if links > 0 && u.Varies {
		counts[len(counts)-1] += " (counted over the different meshes of all seeds)"
	}
	return strings.Join(counts, " and ")
}
