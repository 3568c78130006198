package graphview

import (
	"cmp"
	"fmt"
	"slices"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/report/draw"
	"meshsim/scenarios"
	"meshsim/scenarios/topology"
)

// Picture returns the graph with cut points, bridges, and communities as colours, or else with
// the view's trust map or cutoffs.
func (v *View) Picture(mesh *scenarios.Mesh) *draw.Picture {
	p := &draw.Picture{Title: v.title(), Caption: v.caption(), Field: v.Field, At: v.time()}
	group := map[string]int{}
	if v.Communities != nil {
		for i, ids := range v.Communities.Groups {
			for _, id := range ids {
				group[id] = i
			}
		}
	}
	bridge := map[[2]string]bool{}
	for _, b := range v.Bridges {
		bridge[[2]string{b[0], b[1]}], bridge[[2]string{b[1], b[0]}] = true, true
	}
	for _, n := range mesh.Nodes {
		p.Nodes = append(p.Nodes, draw.Node{
			ID: n.ID, Label: n.Label, Kind: n.Kind, Place: n.Place, Group: group[n.ID], Cut: slices.Contains(v.ArticulationPoints, n.ID),
			Address: n.Address, Capabilities: n.Capabilities, Role: n.Role,
		})
	}
	radios := v.Radio.byEnds()
	untimed := mesh.MissingLatencies()
	for i, l := range v.Graph.Links() {
		ends := [2]string{p.Nodes[l.From].ID, p.Nodes[l.To].ID}
		link := draw.Link{From: l.From, To: l.To, Latency: l.Latency, Bandwidth: l.Bandwidth, Loss: mesh.Links[i].LossText(), Bridge: bridge[ends]}
		direction := topology.Ends{From: mesh.Links[i].From, To: mesh.Links[i].To}
		_, link.IsUntimed = slices.BinarySearchFunc(untimed, direction, topology.CompareEnds)
		if heard := radios[ends]; heard != nil {
			link.Radio, link.Level = true, heard.Level
		}
		p.Links = append(p.Links, link)
	}
	v.annotate(p)
	if v.TrustMap != nil {
		v.TrustMap.paint(p)
	} else if v.Cutoffs != nil {
		v.Cutoffs.paint(p)
	}
	return p
}

// annotate adds the measures of nodes and links, the added links and the suggested ones.
func (v *View) annotate(p *draw.Picture) {
	index := map[string]int{}
	for i, n := range p.Nodes {
		index[n.ID] = i
	}
	for _, c := range v.Centrality {
		measures := map[string]float64{"degree": float64(c.Degree), "pagerank": c.PageRank}
		if c.Betweenness != nil && c.Closeness != nil {
			measures["betweenness"], measures["closeness"] = *c.Betweenness, *c.Closeness
		}
		p.Nodes[index[c.Node]].Measures = measures
	}
	ends := func(a, b int) [2]int { return [2]int{min(a, b), max(a, b)} }
	routes, added := map[[2]int]int{}, map[[2]int]bool{}
	for _, l := range v.LinkLoads {
		routes[ends(index[l.Link[0]], index[l.Link[1]])] += l.Routes
	}
	for _, l := range v.Added {
		added[ends(index[l.Between[0]], index[l.Between[1]])] = true
	}
	for i := range p.Links {
		l := &p.Links[i]
		if l.Added = added[ends(l.From, l.To)]; v.LinkLoads != nil {
			l.Routes = new(routes[ends(l.From, l.To)])
		}
	}
	for _, s := range v.Suggestions {
		proposal := draw.Proposal{A: index[s.Between[0]], B: index[s.Between[1]]}
		if s.LengthKM != nil {
			proposal.Metres = 1000 * *s.LengthKM
		}
		p.Proposals = append(p.Proposals, proposal)
	}
}

// title names the graph, with the time and the seed if the links depend on them.
func (v *View) title() string {
	title := cmp.Or(v.Title, v.Scenario)
	if v.At != nil {
		title += v.when()
	}
	if v.mergesTimes() {
		title += " (all links that are ever up, positions at 0s)"
	}
	for _, l := range v.Added {
		title += " + " + l.String()
	}
	if v.Random {
		title += fmt.Sprintf(", seed %d", v.Seed)
	}
	return title
}

func (v *View) caption() string {
	text := console.Plural(int64(v.Nodes), "node") + ", " + console.Plural(int64(v.Links), "link")
	if v.Components > 1 {
		text += fmt.Sprintf(" in %d components", v.Components)
	}
	if v.Diameter != nil && v.MeanHops != nil && v.Links > 0 {
		text += fmt.Sprintf(", diameter %d, %.2f hops on average", *v.Diameter, *v.MeanHops)
	}
	if v.Radio != nil && v.Radio.Range != nil {
		text += ", range " + draw.Distance(*v.Radio.Range)
	}
	return text
}
