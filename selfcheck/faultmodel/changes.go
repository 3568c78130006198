package faultmodel

import (
	"cmp"
	"fmt"
	"slices"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace"
)

// Effect is what an outage does to its nodes or links.
type Effect uint8

const (
	None         Effect = iota
	Absent              // the node has not started yet, or has left for good
	Crashed             // the node is down
	Paused              // the node's inputs wait
	OutOfContact        // the link is down, but packets that are fully transmitted arrive
	Down                // the link is down
	Cut                 // a partition cuts the link
	Held                // packets wait at the link
	Set                 // link_set or clog changes the link's settings
)

// Outage is an effect on some nodes or links, from one change to another.
type Outage struct {
	Effect Effect
	Fault  *schema.Fault // nil for starts and contacts
	Nodes  []sim.NodeID
	Links  []topology.Ends
}

// Change is a step in which outages begin or end together.
type Change struct {
	At      clock.Time
	Begins  bool
	Outages []*Outage
	Event   *trace.Event // the first event that reports it; nil if none is due
	Strike  uint64       // for a crash point, the number of its node_down; earlier events of that instant find the node up

	phase    phase
	fault    *schema.Fault // set if the fault itself begins or ends, rather than one of its outages
	expected []report
}

// phase orders the changes of an instant, as docs/spec/determinism.md says.
type phase uint8

const (
	starts phase = iota
	contactEnds
	contactStarts
	faultEnds
	faultStarts
)

// String names the part of the scenario that a change follows from.
func (c *Change) String() string { return fmt.Sprintf("%s at %v", c.what(), c.At) }

// what is like String, without the time.
func (c *Change) what() string {
	f := c.fault
	if f == nil {
		f = c.Outages[0].Fault
	}
	verb := "ends"
	if c.phase == contactStarts || c.phase == faultStarts {
		verb = "begins"
	}
	switch {
	case c.phase == starts:
		return "a node is due to start (at a fixed or uniformly sampled time) or to retire"
	case f == nil:
		return "a contact " + verb
	case c.fault == nil:
		return fmt.Sprintf("an outage of the fault %s (%s) %s", f.Name, schema.KindName(f.Kind), verb)
	}
	return fmt.Sprintf("the fault %s (%s) %s", f.Name, schema.KindName(f.Kind), verb)
}

// planner lists the changes of a scenario.
type planner struct {
	Run
	initial []*Outage // in effect before the first change
	changes []*Change
	shared  map[instant]*Change
	armed   map[occurrence]*Change // the ends of the power failures that wait for a file operation
}

// instant identifies a change that all starts, or all contacts, of one time share.
type instant struct {
	at     clock.Time
	phase  phase
	begins bool
}

// plan returns the outages at the start of a run, and its changes in order.
func plan(r Run) (initial *Change, changes []*Change) {
	p := &planner{Run: r, shared: map[instant]*Change{}, armed: map[occurrence]*Change{}}
	p.addStarts()
	p.addContacts()
	for i := range r.Faults {
		f := &r.Faults[i]
		for shift := schema.Duration(0); clock.Time(f.At+shift) <= r.End; shift += f.Every {
			if p.addFault(f, shift); f.Every == 0 {
				break
			}
		}
	}
	p.addCrashPoints()
	p.changes = slices.DeleteFunc(p.changes, func(c *Change) bool { return c.At > r.End })
	slices.SortStableFunc(p.changes, func(a, b *Change) int { return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.phase, b.phase)) })
	return &Change{At: -1, Begins: true, Outages: p.initial}, p.changes
}

func (p *planner) share(at instant, o *Outage) {
	c := p.shared[at]
	if c == nil {
		c = &Change{At: at.at, Begins: at.begins, phase: at.phase}
		p.shared[at], p.changes = c, append(p.changes, c)
	}
	c.Outages = append(c.Outages, o)
}

func (p *planner) addStarts() {
	own := map[string]*schema.StartTime{}
	for _, n := range p.Scenario.Nodes {
		own[n.ID] = n.Start
	}
	for i := range p.Mesh.Nodes {
		n, o := &p.Mesh.Nodes[i], &Outage{Effect: Absent, Nodes: []sim.NodeID{sim.NodeID(i)}}
		start := cmp.Or(own[n.ID], &p.Scenario.NodeDefaults.Start)
		at := clock.Time(start.Min)
		if start.Uniform {
			draw := schema.Draw(p.Scenario.Seed.Stream("node/"+n.Key+"/start").Draw(sim.Key{}, 0))
			at += clock.Time(draw.Below(uint64(start.Max-start.Min) + 1))
		}
		p.initial = append(p.initial, o)
		if at = max(at, n.Joins); n.Leaves == 0 || at < n.Leaves {
			p.share(instant{at, starts, false}, o)
		}
		if at < n.Leaves {
			p.share(instant{n.Leaves, starts, true}, o)
		}
	}
}

func (p *planner) addContacts() {
	var o *Outage
	for _, c := range record.Contacts(p.Scenario, p.Mesh) {
		if link := (topology.Ends{From: c.From, To: c.To}); o == nil || o.Links[0] != link {
			if o = (&Outage{Effect: OutOfContact, Links: []topology.Ends{link}}); c.Start > 0 {
				p.initial = append(p.initial, o)
			}
		}
		if c.Start > 0 {
			p.share(instant{c.Start, contactStarts, false}, o)
		}
		p.share(instant{c.End, contactEnds, true}, o)
	}
}

// addFault adds one occurrence of a fault.
func (p *planner) addFault(f *schema.Fault, shift schema.Duration) {
	begin := &Change{At: clock.Time(f.At + shift), Begins: true, phase: faultStarts, fault: f}
	end := &Change{At: clock.Never, phase: faultEnds, fault: f}
	if f.Until != 0 {
		end.At = clock.Time(f.Until + shift)
	}
	p.changes = append(p.changes, begin, end)
	if crash, _ := f.Kind.(schema.NodeCrash); crash.Before != "" && !crash.Kills() {
		p.armed[occurrence{f.Name, begin.At}] = end
	}
	// The outages of an intermittent fault change one by one, and nodes may send in between.
	add := func(kind schema.FaultKind, at, until schema.Duration) {
		o := []*Outage{outageOf(p.Mesh, f, kind)}
		p.changes = append(p.changes,
			&Change{At: clock.Time(at), Begins: true, Outages: o, phase: faultStarts},
			&Change{At: cmp.Or(clock.Time(until), end.At), Outages: o, phase: faultEnds})
	}
	var links []schema.LinkOutage
	switch k := f.Kind.(type) {
	case schema.Churn:
		for _, o := range k.Outages {
			add(schema.NodeCrash{Nodes: schema.NodeList{o.Node}}, o.At, o.Until)
		}
	case schema.Flap:
		links = k.Outages
	case schema.Swizzle:
		links = k.Outages
	default:
		begin.Outages = []*Outage{outageOf(p.Mesh, f, k)}
		end.Outages = begin.Outages
	}
	for _, o := range links {
		add(schema.LinkDown{Links: schema.LinkSet{o.Link}}, o.At, o.Until)
	}
}

var effects = map[schema.Impact]Effect{
	schema.NodesDown: Crashed, schema.NodesPaused: Paused,
	schema.LinksDown: Down, schema.LinksHeld: Held, schema.LinksChanged: Set,
}

// outageOf returns the effect and the targets of a fault that acts from its beginning to its end.
func outageOf(m *scenarios.Mesh, f *schema.Fault, kind schema.FaultKind) *Outage {
	on, err := m.Targets(kind)
	if err != nil {
		panic("faultmodel: a fault of a finished run is invalid: " + err.Error())
	}
	var cuts func(from, to sim.NodeID) bool
	switch k := kind.(type) {
	case schema.Isolate:
		cuts = func(from, to sim.NodeID) bool {
			return slices.Contains(on.Nodes, from) || slices.Contains(on.Nodes, to)
		}
	case schema.Partition:
		group := groupsOf(m, k.Groups)
		cuts = func(from, to sim.NodeID) bool {
			a, b := group[from], group[to]
			return a >= 0 && b >= 0 && a != b && (!k.OneWay || a == 0)
		}
	default:
		slices.SortFunc(on.Links, topology.CompareEnds)
		return &Outage{Fault: f, Effect: effects[schema.ImpactOf(kind)], Nodes: on.Nodes, Links: slices.Compact(on.Links)}
	}
	o := &Outage{Fault: f, Effect: Cut}
	for i := range m.Links {
		if l := &m.Links[i]; cuts(l.From, l.To) {
			o.Links = append(o.Links, topology.Ends{From: l.From, To: l.To})
		}
	}
	return o
}

// groupsOf returns each node's group in a partition, or −1 for a node in no group.
func groupsOf(m *scenarios.Mesh, groups [][]string) []int {
	rest := slices.IndexFunc(groups, func(names []string) bool { return slices.Contains(names, "*") })
	of := slices.Repeat([]int{rest}, len(m.Nodes))
	for i, names := range groups {
		for _, name := range names {
			if node, ok := m.Lookup(name); ok {
				of[node] = i
			}
		}
	}
	return of
}
