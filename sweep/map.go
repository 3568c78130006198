package sweep

import (
	"bytes"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"meshsim/internal/outfile"
	"meshsim/internal/text/human"
	"meshsim/netmodel"
	"meshsim/report/draw"
	"meshsim/scenarios/topology"
)

// siteMap is the ground of a sweep that moves one node. The plan's file has it, since a merge doesn't
// load the scenario.
type siteMap struct {
	Node   string           `json:"node"`
	Others []mapNode        `json:"others"`
	Links  [][2]int         `json:"links"`  // between the others
	Places []netmodel.Place `json:"places"` // of the node, by point
}

type mapNode struct {
	ID, Kind, Role string
	Place          netmodel.Place
}

// Above these limits, a map would hide its sites.
const (
	maxMapNodes = 2000
	maxMapLinks = 1000
)

// newSiteMap returns nil unless the keys move exactly one node among others with fixed positions.
func (p *Plan) newSiteMap() *siteMap {
	entry := -1
	for _, key := range p.Keys {
		if moved := movedEntry(key); moved >= 0 && entry >= 0 && moved != entry {
			return nil
		} else if moved >= 0 {
			entry = moved
		}
	}
	if entry < 0 || len(p.Points[0].scenario.Mobility) > 0 {
		return nil
	}
	m := &siteMap{Node: p.Points[0].scenario.AsWritten().Nodes[entry].ID}
	for i := range p.Points {
		mesh, err := topology.New(p.Points[i].scenario)
		if err != nil || len(mesh.Nodes) > maxMapNodes {
			return nil
		}
		moved, _ := mesh.Lookup(m.Node)
		if m.Places = append(m.Places, mesh.Nodes[moved].Place); i > 0 {
			continue
		}
		index := map[int]int{}
		for id, n := range mesh.Nodes {
			if id != int(moved) && n.Place.Kind == m.Places[0].Kind && !p.Points[0].scenario.Topology.Random() {
				index[id], m.Others = len(m.Others), append(m.Others, mapNode{n.ID, n.Kind, n.Role, n.Place})
			}
		}
		for _, l := range mesh.Links {
			from, fromShown := index[int(l.From)]
			if to, toShown := index[int(l.To)]; fromShown && toShown && len(mesh.Links) <= maxMapLinks {
				m.Links = append(m.Links, [2]int{from, to})
			}
		}
	}
	return m
}

// fits reports whether a map from a file is consistent with a number of points.
func (m *siteMap) fits(points int) bool {
	return len(m.Places) == points && !slices.ContainsFunc(m.Links, func(l [2]int) bool { return min(l[0], l[1]) < 0 || max(l[0], l[1]) >= len(m.Others) })
}

// maps draws a metric at the sites, once for each combination of the keys that don't move the node.
func (r *Results) maps(m metric) (all []*draw.Picture) {
	ground, others := r.Plan.ground, axes{}
	if ground == nil {
		return nil
	}
	for k, key := range r.Plan.Keys {
		if movedEntry(key) < 0 {
			others.panels = append(others.panels, k)
		}
	}
	means, ramp := make([]float64, len(r.Points)), &draw.Ramp{Low: math.Inf(1), High: math.Inf(-1), Format: m.format}
	for i := range means {
		if means[i] = m.summarize(r.Points[i].Runs, Confidence).Mean; !math.IsNaN(means[i]) {
			ramp.Low, ramp.High = min(ramp.Low, means[i]), max(ramp.High, means[i])
		}
	}
	if ramp.Low > ramp.High { // no run has a value
		return nil
	}
	groups, titles := r.panelsOf(others)
	for g, points := range groups {
		p := ground.picture()
		p.Title, p.Ramp = m.title()+" by the site of "+ground.Node, ramp
		p.Caption = fmt.Sprintf("%s, means of seeds %v", r.Plan.Scenario, r.Plan.Seeds)
		if titles[g] != "" {
			p.Caption += ", " + titles[g]
		}
		for _, i := range points {
			p.Nodes = append(p.Nodes, r.candidate(m, i, means[i]))
		}
		p.Field = draw.FixedField(p.Nodes)
		all = append(all, p)
	}
	return all
}

func (m *siteMap) picture() *draw.Picture {
	p := &draw.Picture{}
	for _, n := range m.Others {
		p.Nodes = append(p.Nodes, draw.Node{ID: n.ID, Kind: n.Kind, Role: n.Role, Place: n.Place})
	}
	for _, l := range m.Links {
		p.Links = append(p.Links, draw.Link{From: l[0], To: l[1]})
	}
	return p
}

// candidate returns the node that stands for a point on a map.
func (r *Results) candidate(m metric, point int, mean float64) draw.Node {
	values := r.Points[point].Values
	n := draw.Node{ID: settingsText(r.Plan.Keys, values) + ": " + r.Estimate(point, m.name), Place: r.Plan.ground.Places[point], Value: &mean}
	if n.Label = m.format(mean); strings.HasSuffix(n.Label, "%") { // the labels of a grid are close together
		n.Label = human.Percent(mean, 'f', 0) + " %"
	}
	if k := slices.IndexFunc(r.Plan.Keys, siteKey.MatchString); k >= 0 {
		n.Label = plainText(values[k]) + " " + n.Label
		n.ID = n.Label // a drawing shows the id instead of a long label
	}
	return n
}

var (
	siteKey = regexp.MustCompile(`^node\[\d+\]\.site$`)
	mapFile = regexp.MustCompile(`\.map\d*\.svg$`)
)

// writeMaps writes the maps of the headline metrics as METRIC.map.svg, METRIC.map2.svg and so on.
// It returns those that show a difference.
func (r *Results) writeMaps(folder string) (svgs [][]byte, err error) {
	for _, name := range r.Headline() {
		for i, p := range r.maps(r.Plan.metric(name)) {
			suffix := ".map"
			if i > 0 {
				suffix += fmt.Sprint(i + 1)
			}
			var svg bytes.Buffer
			if err := p.SVG(&svg); err != nil {
				return nil, err
			}
			if err := outfile.WriteRegular(plotPath(folder, name+suffix), svg.Bytes()); err != nil {
				return nil, err
			}
			if !r.isFlat(name) {
				svgs = append(svgs, svg.Bytes())
			}
		}
	}
	return svgs, nil
}

// mapPaths lists the maps in a folder.
func mapPaths(folder string) (paths []string) {
	entries, _ := os.ReadDir(filepath.Join(folder, plotsName)) // a new folder has none
	for _, e := range entries {
		if mapFile.MatchString(e.Name()) {
			paths = append(paths, filepath.Join(folder, plotsName, e.Name()))
		}
	}
	return paths
}
