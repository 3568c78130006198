package tally

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"meshsim/internal/output/human"
)

// Untried names the nodes and links that no generated fault took down for long, although the fault model allows it.
type Untried struct {
	MinNS    int64    `json:"min_ns"` // the shortest outage that counts
	Nodes    []string `json:"nodes"`
	Links    []string `json:"links"`
	AllNodes int      `json:"all_nodes"`        // that the model may take down
	AllLinks int      `json:"all_links"`        // likewise, in the mesh of any seed
	Varies   bool     `json:"varies,omitempty"` // the seeds have different links
}

// Tried says of each node or link, by name, whether it was down for long.
type Tried map[string]bool

// Merge adds the parts of another seed.
func (t Tried) Merge(other Tried) {
	for name, tried := range other {
		t[name] = t[name] || tried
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

// Describe counts the parts in one line, or returns "" if there are none.
func (u Untried) Describe() string {
	var counts []string
	if len(u.Nodes) > 0 {
		counts = append(counts, human.Count(int64(len(u.Nodes)))+" of "+human.Plural(int64(u.AllNodes), "node", "nodes"))
	}
	if len(u.Links) > 0 {
		counts = append(counts, human.Count(int64(len(u.Links)))+" of "+human.Plural(int64(u.AllLinks), "link", "links"))
	}
	if len(u.Links) > 0 && u.Varies {
		counts = append(counts, "counted over the different meshes of all seeds")
	}
	if counts == nil {
		return ""
	}
	return fmt.Sprintf("never down for %v or longer: %s", time.Duration(u.MinNS), strings.Join(counts, ", "))
}
