package topology

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/netmodel"
	"meshsim/netmodel/netfile"
	"meshsim/scenarios/schema"
)

// Completed returns a scenario with its defaults, and with the entries that its files give.
func Completed(s *schema.Scenario) *schema.Scenario {
	full := *s.WithDefaults()
	if full.Origin().Completion != nil || len(tableReferences(s)) == 0 {
		return s.WithDefaults()
	}
	full.Origin().Parsed = cmp.Or(full.Origin().Parsed, &schema.Parsed{})
	Complete(&full)
	return &full
}

// Complete adds the sites of a scenario, and the columns of its files that set keys, to [[node]], [[links]]
// and [[traffic]]. So all later steps find them where they find the user's own entries, which take precedence.
func Complete(s *schema.Scenario) {
	s.Complete(func(done *schema.Completion) bool {
		c := &completer{Report: s.NewReport(), s: s, flowDefaults: map[string]bool{}, flowRows: map[string]schema.FlowRow{}}
		network := c.readNetwork()
		c.addNodes(network, &done.Members)
		if done.Members.Rows != nil {
			c.listSelectedNodes(done, network.LabelColumns)
		}
		c.addWires(network)
		c.addLinks(network)
		periods := periodsOf(s) // while it still has all flow files
		c.expandFlows()
		c.pinTimeZero(periods)
		done.Problems, done.Used = c.Problems, slices.Sorted(maps.Keys(c.Used))
		done.FlowDefaults, done.FlowRows = c.flowDefaults, c.flowRows
		return c.changed
	})
}

// ReportCompletion repeats the problems of Complete, and reports whether they leave all nodes known.
func (g *Builder) ReportCompletion() bool {
	before := g.ErrorCount()
	if done := g.Src.Completion; done != nil {
		for _, p := range done.Problems {
			g.PutForeign(p)
		}
		g.Use(done.Used)
	}
	return g.ErrorCount() == before
}

// completer reports only on the sites and on the flow files that it replaces. Later steps read the others again.
type completer struct {
	*schema.Report
	s       *schema.Scenario
	changed bool
	nodes   map[string]int // indexes in s.Nodes; nil until first needed

	flowDefaults map[string]bool           // see schema.Completion
	flowRows     map[string]schema.FlowRow // likewise
}

func (c *completer) quietBuilder() *Builder { return NewBuilder(c.s.NewReport(), c.s) }

// readNetwork returns the topology's network file, which is empty if there is none.
func (c *completer) readNetwork() *netfile.Network {
	if k, ok := c.s.Topology.Kind.(schema.LinkFile); ok {
		if network := c.quietBuilder().readNetwork(k); network != nil {
			return network
		}
	}
	return &netfile.Network{}
}

func (c *completer) index() map[string]int {
	if c.nodes == nil {
		c.nodes, c.s.Nodes = map[string]int{}, slices.Clone(c.s.Nodes)
		for i := range c.s.Nodes {
			c.nodes[c.s.Nodes[i].ID] = i
		}
	}
	return c.nodes
}

// node returns the entry of a node, which it adds if there is none.
func (c *completer) node(id string) *schema.Node {
	c.changed = true
	if _, known := c.index()[id]; !known {
		c.nodes[id], c.s.Nodes = len(c.s.Nodes), append(c.s.Nodes, schema.Node{ID: id})
	}
	return &c.s.Nodes[c.nodes[id]]
}

func (c *completer) addNodes(network *netfile.Network, members *netfile.Members) {
	if name := sitesOf(c.s); name != "" {
		c.addSites(name, network, members)
	}
	for _, n := range network.Nodes {
		if len(n.Settings) > 0 {
			Fill(c.node(n.ID), n.Settings)
		}
	}
	for i, entry := range c.s.Mobility {
		if k, ok := entry.Kind.(schema.MovementFile); ok {
			for _, n := range c.quietBuilder().parseMovement(mobilityPath(i)+".path", k, netmodel.Place{}) {
				if len(n.Settings) > 0 {
					Fill(c.node(n.ID), n.Settings)
				}
			}
		}
	}
}

func (c *completer) addSites(name string, network *netfile.Network, members *netfile.Members) {
	a := assumedFor(c.s, c.Report, "topology.sites", name)
	text, file, ok := tableText(c.s, c.Report, "topology.sites", name, &a)
	if !ok {
		return
	}
	rules := locatedRules(c.s, c.Report, file, &a)
	rules.Lenient, rules.Linked = a.stored, map[string]bool{}
	for _, n := range network.Nodes {
		rules.Linked[n.ID] = true
	}
	_, isField := c.s.Topology.Kind.(schema.FieldTopology)
	_, isPlan := c.s.Topology.Kind.(schema.ContactPlan)
	rules.Members, rules.AllowsUnplaced = members, !isField
	sites := netfile.ParsePositions(text, rules)
	c.Use(a.used())
	if slices.ContainsFunc(sites, func(n netfile.Located) bool { return n.Track.Moves() }) {
		c.Add("topology.sites", name, `has nodes that move; use it in a [[mobility]] entry of kind "file"`)
	}
	for _, site := range sites {
		_, hasEntry := c.index()[site.ID]
		// Without a position, a row creates no node. Only a contact plan's nodes are not known yet.
		isNode := hasEntry || rules.Linked[site.ID]
		mayBeNode := isPlan && len(site.Settings) > 0
		if hasPosition(site) || isNode || mayBeNode {
			PlaceNode(c.node(site.ID), site)
		}
		delete(rules.Linked, site.ID)
	}
	for _, row := range members.Rows {
		delete(rules.Linked, row.ID)
	}
	if missing := slices.Sorted(maps.Keys(rules.Linked)); len(missing) > 0 && sites != nil {
		c.PutForeign(diagnostic.Diagnostic{Mistake: "no_site", File: file, Warning: true, Message: fmt.Sprintf("has no site for %s with links: %s; names must match exactly",
			Plural(len(missing), "node"), schema.Shorten(strings.Join(missing, ", ")))})
	}
}

func hasPosition(site netfile.Located) bool {
	return site.Track != nil || site.Place.Kind == netmodel.OnEarth
}

// PlaceNode gives an entry the position, label and settings of a site, unless it has its own.
func PlaceNode(n *schema.Node, site netfile.Located) {
	isOnEarth := n.Lat != nil || n.Lon != nil
	isOnPlane := n.X != nil || n.Y != nil
	switch {
	case isOnEarth, isOnPlane, !hasPosition(site):
	case site.Place.Kind == netmodel.OnEarth:
		n.Lat, n.Lon = new(schema.Degrees(site.Place.Y)), new(schema.Degrees(site.Place.X))
	default:
		n.X, n.Y = new(schema.Distance(site.Track[0].X)), new(schema.Distance(site.Track[0].Y))
	}
	n.Label = cmp.Or(n.Label, site.Label)
	Fill(n, site.Settings)
}
