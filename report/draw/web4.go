package draw

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"strconv"
)

// web4Node is a node of a Web4 graph.
type web4Node struct {
	ID           string            `json:"id"`
	Kind         string            `json:"kind"`
	Address      string            `json:"address"`
	Capabilities []string          `json:"capabilities"`
	Metadata     map[string]string `json:"metadata,omitempty"`
}

// web4Edge is a directed edge of a Web4 graph.
type web4Edge struct {
	ID       string            `json:"id"`
	Source   string            `json:"source"`
	Target   string            `json:"target"`
	Relation string            `json:"relation"`
	Weight   float64           `json:"weight"`
	State    string            `json:"state"`
	Metadata map[string]string `json:"metadata"`
}

// Web4 writes the graph as JSON for Web4 programs: each direction of a link is an edge
// with the relation "routes".
func (p *Picture) Web4(w io.Writer) error {
	out := bufio.NewWriter(w)
	line := func(i, n int, v any) {
		text, _ := json.Marshal(v) // texts and numbers
		fmt.Fprintf(out, "  %s%s\n", text, map[bool]string{true: ","}[i < n-1])
	}
	fmt.Fprintln(out, `{"nodes":[`)
	for i := range p.Nodes {
		n := &p.Nodes[i]
		line(i, len(p.Nodes), web4Node{n.ID, n.Kind, n.Address, append([]string{}, n.Capabilities...), metadata(p.properties(i))})
	}
	fmt.Fprintln(out, `],"edges":[`)
	units := p.units()
	for i := range p.Links {
		l := &p.Links[i]
		about := l.properties()
		if l.Bandwidth > 0 {
			about = append(about, units...)
		}
		from, to := p.Nodes[l.From].ID, p.Nodes[l.To].ID
		line(i, len(p.Links), web4Edge{strconv.Itoa(i), from, to, "routes", 1, "active", metadata(about)})
	}
	fmt.Fprintln(out, `]}`)
	return out.Flush()
}

// metadata returns properties that have no member of their own.
func metadata(all []property) map[string]string {
	m := map[string]string{}
	for _, p := range all {
		if p.name != "kind" {
			m[p.name] = p.value
		}
	}
	return m
}

// Peers writes a line for each node: its id and address.
func (p *Picture) Peers(w io.Writer) error {
	out := bufio.NewWriter(w)
	for i := range p.Nodes {
		fmt.Fprintf(out, "%s -> %s\n", p.Nodes[i].ID, p.Nodes[i].Address)
	}
	return out.Flush()
}
