package graphview

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"text/tabwriter"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/internal/text/human"
	"meshsim/netmodel/graph"
	"meshsim/report/draw"
)

// maxNames is how many names of a list are shown.
const maxNames = 8

// ShortList lists names in natural order, and abridges a long list.
func ShortList(names []string) string {
	if len(names) == 0 {
		return "none"
	}
	names = slices.SortedFunc(slices.Values(names), draw.Natural)
	return strings.Join(console.Abridged(names, maxNames), ", ")
}

// pathText formats a path; of a long one only both ends.
func pathText(path []string) string {
	if len(path) > maxNames {
		path = slices.Concat(path[:4], []string{"…"}, path[len(path)-3:])
	}
	return strings.Join(path, " → ")
}

// linkNames formats links, as "a–b" if both directions are in the list.
func linkNames(links [][]string) []string {
	known := map[[2]string]bool{}
	for _, l := range links {
		known[[2]string(l)] = true
	}
	names := []string{}
	for _, l := range links {
		switch {
		case !known[[2]string{l[1], l[0]}]:
			names = append(names, l[0]+"→"+l[1])
		case !slices.Contains(names, l[1]+"–"+l[0]):
			names = append(names, l[0]+"–"+l[1])
		}
	}
	return names
}

func linkPairs(links [][]string) []string {
	names := make([]string, len(links))
	for i, ends := range links {
		names[i] = strings.Join(ends, "–")
	}
	return names
}

// sizes formats the sizes of groups: "5 + 3 + 3 nodes".
func sizes(groups []int) string {
	words := make([]string, len(groups))
	for i, n := range groups {
		words[i] = strconv.Itoa(n)
	}
	if len(groups) == 1 {
		return console.Plural(int64(groups[0]), "node")
	}
	return strings.Join(console.Abridged(words, maxNames), " + ") + " nodes"
}

type printer struct {
	*console.Printer
	name   func(id string) string
	radios bool // the mesh has radio links
}

// Print prints the measures of a graph: only the first line if out is quiet, with tables if
// verbose. name describes the node with an id.
func (v *View) Print(out *console.Printer, name func(id string) string, verbose bool) {
	p, quiet := &printer{out, name, v.Radio != nil && len(v.Radio.Links) > 0}, out.Quiet
	whole := "connected"
	if v.Components > 1 {
		whole = fmt.Sprintf("%d components (%s)", v.Components, sizes(v.ComponentSizes))
	}
	oneWay := ""
	if v.OneWayLinks > 0 {
		oneWay = fmt.Sprintf(" (%s one way)", human.Count(int64(v.OneWayLinks)))
	}
	title := v.Scenario
	if v.At != nil {
		title += v.when()
	}
	p.Line("%s: %s, %s%s, %s", title, console.Plural(int64(v.Nodes), "node"), console.Plural(int64(v.Links), "link"), oneWay, whole)
	if !quiet {
		for _, l := range v.Added {
			what := l.String()
			if v.Radio != nil {
				what += " as a wire"
			}
			p.Row("added", "%s, latency %v", what, console.Short(l.LatencyNS))
		}
		if v.Field != nil {
			p.field(v, verbose)
		}
		if v.Radio != nil {
			p.channel(v.Radio)
		}
		if v.mergesTimes() {
			p.Rows("note", "the figures cover all links that are ever up, so real paths can be longer or missing",
				"use --at TIME for one moment")
		}
		p.distances(v)
		p.weakPoints(v)
		p.centrality(v)
		for _, s := range v.Skipped {
			p.Row("omitted", "%s: %s; --all computes it", s.Measure, s.Why)
		}
	}
	if v.Trust != nil {
		p.Line("\n  %s:", p.Wording("by who trusts whom", "ranked by trust"))
		PrintTrust(out, v.Trust)
	}
	if v.Pair != nil {
		p.pair(v.Pair, v.Cut, quiet)
	}
	if v.Cut != nil {
		p.loss(v.Cut, quiet)
	}
	if len(v.Failures) > 0 {
		p.failures(v.Failures, v.NeededHops, quiet, verbose)
	}
	if v.Cutoffs != nil {
		v.Cutoffs.Print(out, verbose)
	}
	if v.Suggestions != nil {
		p.suggestions(v, quiet)
	}
	if verbose {
		p.topologyTables(v)
	}
}

// distances prints how far apart nodes are.
func (p *printer) distances(v *View) {
	p.Row("degree", "min %d, mean %.2f, max %d", v.Degree.Min, v.Degree.Mean, v.Degree.Max)
	if v.MeanHops != nil {
		p.Row("hops", "mean %.2f, diameter %d", *v.MeanHops, *v.Diameter)
	}
	if r := v.SlowestRoute; r != nil {
		p.Row("latency", "mean %v, max %v: %s", console.Short(*v.MeanLatencyNS), console.Short(r.LatencyNS), pathText(r.Path))
		if p.radios {
			p.Row("", "a radio link counts as the air time of a full frame, without back-off or queueing")
		}
	}
	if v.PairsWithoutRoute != nil && *v.PairsWithoutRoute > 0 {
		all := int64(v.Nodes) * int64(v.Nodes-1)
		p.Row("no route", "%s of %s ordered pairs%s", human.Count(*v.PairsWithoutRoute), human.Count(all), console.Percent(*v.PairsWithoutRoute, all))
	}
}

// weakPoints prints the nodes and links that hold the graph together.
func (p *printer) weakPoints(v *View) {
	p.weakLinks(v)
	p.Row("cut points", "%s", failurePoints(v.ArticulationPoints))
	p.Row("bridges", "%s", failurePoints(linkPairs(v.Bridges)))
	if v.AlgebraicConnectivity != nil {
		p.Row("robustness", "algebraic connectivity %.4g", *v.AlgebraicConnectivity)
	}
}

// failurePoints lists cut points or bridges, and explains both terms.
func failurePoints(names []string) string {
	switch len(names) {
	case 0:
		return "none"
	case 1:
		return names[0] + " (single point of failure)"
	}
	return ShortList(names) + " (single points of failure)"
}

// centrality prints central nodes, the busiest link and communities.
func (p *printer) centrality(v *View) {
	if len(v.Centrality) > 2 && v.Centrality[0].Betweenness != nil {
		others := float64(v.Nodes-1) * float64(v.Nodes-2)
		central := slices.Clone(v.Centrality)
		slices.SortStableFunc(central, func(a, b graph.Centrality) int { return cmp.Compare(*b.Betweenness, *a.Betweenness) })
		var names []string
		for _, c := range central[:min(3, len(central))] {
			if *c.Betweenness > 0 {
				names = append(names, fmt.Sprintf("%s %.0f %%", c.Node, 100**c.Betweenness/others))
			}
		}
		if len(names) > 0 {
			p.Row("betweenness", "%s of shortest paths between other nodes", strings.Join(names, ", "))
		}
	}
	if len(v.PageRanks) > 2 {
		p.Row("PageRank", "%s", RanksText(v.PageRanks, 3, 0))
	}
	if len(v.LinkLoads) > 0 {
		busiest := v.LinkLoads[0]
		routes := int64(v.Nodes)*int64(v.Nodes-1) - *v.PairsWithoutRoute
		p.Row("busiest", "%s, on %s of %s routes%s", strings.Join(busiest.Link, "–"), human.Count(int64(busiest.Routes)), human.Count(routes), console.Percent(int64(busiest.Routes), routes))
	}
	if c := v.Communities; c != nil {
		var groups []int
		for _, g := range c.Groups {
			groups = append(groups, len(g))
		}
		p.Row("communities", "%d (%s), modularity %.2f", len(groups), sizes(groups), c.Modularity)
	}
}

// RanksText lists the highest and the lowest ranks.
func RanksText(ranks []graph.Rank, highest, lowest int) string {
	if len(ranks) == 0 || ranks[0].Value == ranks[len(ranks)-1].Value {
		return "all equal"
	}
	words := make([]string, len(ranks))
	for i, r := range ranks {
		words[i] = fmt.Sprintf("%s %.4f", r.Node, r.Value)
	}
	if len(words) <= highest+lowest {
		return strings.Join(words, ", ")
	}
	text := strings.Join(words[:highest], ", ")
	if lowest > 0 {
		text += " … " + strings.Join(words[len(words)-lowest:], ", ")
	}
	return text
}

// pair prints the paths between two nodes; only the best one if quiet.
func (p *printer) pair(x *graph.Pair, cut *graph.Loss, quiet bool) {
	if !quiet {
		p.Line("")
	}
	ends := "from " + x.Source + " to " + x.Destination
	if !quiet {
		ends = "from " + p.name(x.Source) + " to " + p.name(x.Destination)
	}
	if cut != nil {
		ends += " without " + lostParts(cut)
	}
	if len(x.Paths) == 0 {
		p.Line("%s there is no path", ends)
		return
	}
	best := &x.Paths[0]
	if quiet {
		p.Line("%s: %v, %s", ends, console.Short(best.LatencyNS), console.Plural(int64(len(best.Path)-1), "hop"))
		return
	}
	p.Line("%s:", ends)
	for i, r := range x.Paths {
		p.Row(fmt.Sprintf("%d.", i+1), "%v, %s: %s", console.Short(r.LatencyNS), console.Plural(int64(len(r.Path)-1), "hop"), strings.Join(r.Path, " → "))
	}
	if x.LeftOut != "" {
		p.Row("omitted", "%s; --all finds them", x.LeftOut)
	}
	p.Row("disjoint", "%s; minimum cut: %s", console.Plural(x.Disjoint, "link-disjoint path"), ShortList(linkNames(x.MinCut)))
	switch {
	case p.radios && x.Bandwidth == nil:
		p.Row("bandwidth", "not computed for radio links, which share one channel")
	case p.radios:
		p.Row("bandwidth", "at most %s, the limit of %s; radio links may allow less", bitRate(*x.Bandwidth), ShortList(linkNames(x.Bottleneck)))
	case x.Bandwidth == nil:
		p.Row("bandwidth", "unlimited")
	default:
		p.Row("bandwidth", "%s over all paths combined, limited by %s", bitRate(*x.Bandwidth), ShortList(linkNames(x.Bottleneck)))
	}
}

// lostParts names the nodes and links that are removed.
func lostParts(l *graph.Loss) string {
	return ShortList(append(slices.Clone(l.LostNodes), linkNames(l.LostLinks)...))
}

// loss prints the effect of a loss; one line if quiet.
func (p *printer) loss(l *graph.Loss, quiet bool) {
	if quiet {
		p.Line("without %s: %s, %s cut", lostParts(l), console.Plural(int64(l.Components), "component"), console.Plural(int64(l.PairsCut), "pair"))
		return
	}
	p.Line("")
	p.Line("without %s:", lostParts(l))
	var parts []int
	for _, part := range l.Parts {
		parts = append(parts, len(part))
	}
	if len(parts) == 0 {
		p.Row("components", "0 (was %d): no nodes remain", l.ComponentsBefore)
		return
	}
	p.Row("components", "%d (was %d): %s", l.Components, l.ComponentsBefore, sizes(parts))
	for _, part := range l.Parts[min(1, len(l.Parts)):min(maxNames, len(l.Parts))] {
		p.Row("", "separated: %s", ShortList(part))
	}
	p.Row("pairs", "%s disconnected, %s rerouted, %s unchanged", human.Count(int64(l.PairsCut)), human.Count(int64(l.PairsRerouted)), human.Count(int64(l.PairsKept-l.PairsRerouted)))
	if len(l.LostNodes) > 0 {
		p.Row("", "%s more start or end at a removed node", human.Count(int64(l.PairsOfLost)))
	}
	if l.PairsKept > 0 {
		p.Row("route hops", "mean %.2f (was %.2f) for pairs that still have a route", l.MeanHops, l.MeanHopsBefore)
		p.Row("latency", "mean %v (was %v)", console.Short(l.MeanLatencyNS), console.Short(l.MeanLatencyNSBefore))
	}
	if d := l.WorstDetour; d != nil {
		p.Row("worst case", "%v (was %v): %s", console.Short(d.LatencyNS), console.Short(d.LatencyNSBefore), pathText(d.Path))
	}
	p.loadChanges(l.Loads)
}

// loadChanges prints the links that take over the load of what is lost.
func (p *printer) loadChanges(loads []graph.Load) {
	label := "load"
	for _, l := range loads[:min(3, len(loads))] {
		p.Row(label, "%s carries %s (was %s)", strings.Join(l.Link, "–"), console.Plural(int64(l.Routes), "route"), human.Count(int64(l.Before)))
		label = ""
	}
}

// topologyTables prints the tables of -v.
func (p *printer) topologyTables(v *View) {
	if p.Err != nil {
		return
	}
	group := map[string]int{}
	if v.Communities != nil {
		for i, g := range v.Communities.Groups {
			for _, name := range g {
				group[name] = i + 1
			}
		}
	}
	t := p.Columns(tabwriter.AlignRight)
	fmt.Fprintf(t, "\n  node\tdegree\tbetweenness\tcloseness\tPageRank\tcommunity\t\n")
	for _, c := range v.Centrality {
		fmt.Fprintf(t, "  %s\t%d\t%s\t%s\t%.5f\t%s\t\n", c.Node, c.Degree, cell(c.Betweenness, 2), cell(c.Closeness, 4), c.PageRank, groupCell(group[c.Node]))
	}
	if v.Field != nil {
		p.positionTable(t, v)
	}
	p.linkTable(t, v)
	p.Err = t.Flush()
	if len(v.Routes) > 0 {
		p.Line("\n  %10s  %4s  route", "latency", "hops")
	}
	for _, r := range v.Routes[:min(maxRouteLines, len(v.Routes))] {
		p.Line("  %10v  %4d  %s", console.Short(r.LatencyNS), len(r.Path)-1, pathText(r.Path))
	}
	if more := len(v.Routes) - maxRouteLines; more > 0 {
		p.Line("  … and %s; --json %s", console.Plural(int64(more), "more route"), p.Wording("has all", "lists them all"))
	}
}

// maxRouteLines bounds the table of routes.
const maxRouteLines = 1000

// linkTable prints a line for each direction of a link.
func (p *printer) linkTable(t io.Writer, v *View) {
	loads := map[[2]string]int{}
	for _, l := range v.LinkLoads {
		loads[[2]string(l.Link)] = l.Routes
	}
	routes := func(from, to string) string {
		if v.LinkLoads == nil {
			return "–"
		}
		return human.Count(int64(loads[[2]string{from, to}] + loads[[2]string{to, from}])) // only one of them is a key
	}
	if p.radios {
		if p.radioTable(t, v.Radio, routes); len(v.Radio.Wires) == 0 {
			return
		}
	}
	radios := v.Radio.byEnds()
	fmt.Fprintf(t, "\n  link\tlatency\tbandwidth\troutes %s\t\n", p.Wording("either way", "(both directions)"))
	for _, l := range v.Graph.Links() {
		from, to := v.Graph.Name(l.From), v.Graph.Name(l.To)
		if radios[[2]string{from, to}] != nil {
			continue
		}
		bandwidth := "unlimited"
		if l.Bandwidth > 0 {
			bandwidth = bitRate(l.Bandwidth)
		}
		fmt.Fprintf(t, "  %s → %s\t%v\t%s\t%s\t\n", from, to, console.Short(int64(l.Latency)), bandwidth, routes(from, to))
	}
}

// cell formats a number that may be missing.
func cell(x *float64, digits int) string {
	if x == nil {
		return "–"
	}
	return strconv.FormatFloat(*x, 'f', digits, 64)
}

func groupCell(group int) string {
	if group == 0 {
		return "–"
	}
	return strconv.Itoa(group)
}

// bitRate formats a bandwidth in the largest unit that keeps it an integer.
func bitRate(rate int64) string {
	units := []string{"bit/s", "kbit/s", "Mbit/s", "Gbit/s"} // as in a scenario
	k := 0
	for ; k < len(units)-1 && rate > 0 && rate%1000 == 0; k++ {
		rate /= 1000
	}
	return strconv.FormatInt(rate, 10) + units[k]
}
