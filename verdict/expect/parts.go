package expect

import (
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/expr-lang/expr/ast"

	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/metricdef"
	"meshsim/trace/observe"
	"meshsim/verdict/outage"
)

// The functions for the share of messages that arrived in time: of the expected ones, and of all that were due.
const (
	inTime             = "in_time"
	availabilityWithin = "availability_within"
)

var timeFunctions = []string{inTime, availabilityWithin}

// honest is the group of the deliveries between honest nodes.
const honest = "honest"

// part is a part of the traffic that expressions read, such as node('a').traffic.
type part struct {
	of       observe.Part
	sum      trace.ClassSummary
	names    metrics // of sum, with paths such as traffic.sent
	limits   []time.Duration
	source   TrafficPart
	changes  metricdef.WindowChanges // nil without a window
	latency  bool                    // an expression reads a latency
	moment   int64                   // for which sum is up to date
	version  uint64                  // of the source when sum was filled
	says     bool                    // result of Fill
	tooShort *doubt                  // the value of its metrics while says is false
}

// part returns the part of the traffic with these properties.
func (s *Set) part(of observe.Part) *part {
	if i := slices.IndexFunc(s.parts, func(p *part) bool { return p.of == of }); i >= 0 {
		return s.parts[i]
	}
	p := &part{of: of, names: metrics{byPath: map[string]*metric{}, inGroup: map[string][]string{}}}
	p.names.walk("traffic", reflect.ValueOf(&p.sum).Elem(), nil)
	p.names.causes("traffic", &p.sum, nil)
	p.tooShort = &doubt{"the run was shorter than " + of.Last.String(), premature}
	if of.Last > 0 {
		p.names.each("traffic", func(_ string, m *metric) { m.ofWindow = true })
		p.names.keep("traffic", observe.WindowKeys)
	}
	for _, function := range timeFunctions {
		p.names.group("traffic", function) // keep may have removed it
	}
	s.parts = append(s.parts, p)
	return p
}

// keep removes all names of a group except those with the given keys.
func (m *metrics) keep(group string, keys []string) {
	for _, key := range m.inGroup[group] {
		if !slices.Contains(keys, key) {
			delete(m.byPath, join(group, key))
			delete(m.inGroup, join(group, key))
		}
	}
	m.inGroup[group] = slices.Clone(keys)
}

// update reads the current numbers, at most once per instant or event.
func (p *part) update(s *Set) {
	if p.moment != s.moment && !p.isCurrent(s) {
		p.says = p.source.Fill(&p.sum, p.latency)
	}
	p.moment = s.moment
}

// metric returns a function that reads a metric of the part for a name. A name such as
// node(#).traffic.lost stands for the metric that it read last.
func (p *part) metric(s *Set, n *name, m *metric) func() any {
	isVolume := m.ofWindow && !s.numeric && isAmong(m.path, volumes)
	var atLeast number
	return func() any {
		n.metric = m
		if p.update(s); !p.says {
			return p.tooShort
		}
		if isVolume && p.missesMessages(n.inAtEnd) {
			return atLeast.of(interval{m.get().(float64), infinity, unmeasured})
		}
		return s.read(m)
	}
}

// volumes are the counts that fall as a window leaves the measured time, however healthy the mesh is.
const volumes = "traffic.sent traffic.due traffic.expected traffic.delivered traffic.latency_ns.count"

var unmeasured = &doubt{"messages of the warm-up and the drain are not measured", idle}

// missesMessages reports whether the volumes of a window are only lower bounds. The window of
// at_end always overlaps the drain, so it stands for its measured part, if it has one.
func (p *part) missesMessages(atEnd bool) bool {
	some, all := p.source.Measured()
	return !some || !all && !atEnd
}

// selection is what an expression says before the name of a metric, such as last('10s').
// traffic.classes.web.
type selection struct {
	observe.Part
	title string
	node  *ast.CallNode // the call node(…), if there is one
	rest  []string      // the path that follows
}

// selection returns the part of the traffic that a path begins with. ok is false if the
// path begins otherwise, is not complete, or was reported as wrong.
func (r *resolver) selection(path ast.Node) (s selection, ok bool) {
	s.Part = observe.AllTraffic
	root := path
	for {
		m, isMember := root.(*ast.MemberNode)
		if !isMember {
			break
		}
		key, isWord := m.Property.(*ast.StringNode)
		if !isWord {
			return s, false
		}
		s.rest, root = append(s.rest, key.Value), m.Node
	}
	slices.Reverse(s.rest)
	switch n := root.(type) {
	case *ast.IdentifierNode:
		s.rest = append([]string{n.Value}, s.rest...)
	case *ast.BuiltinNode:
		if s.Last, ok = r.last(n); !ok {
			return s, false
		}
		s.title = "last('" + s.Last.String() + "')."
	case *ast.CallNode:
		if c := callOfNode(n); c == nil || c.name != "node" || len(n.Arguments) != 1 {
			return s, false
		}
		s.node, s.title = n, "node(…)."
	default:
		return s, false
	}
	if len(s.rest) == 0 || s.rest[0] != "traffic" {
		if s.Last > 0 && len(s.rest) > 0 {
			r.fail(path, "last(…) has no %s, only traffic", s.rest[0])
		}
		return s, false
	}
	s.title, s.rest = s.title+"traffic", s.rest[1:]
	if len(s.rest) > 0 && s.rest[0] == honest {
		s.Honest, s.title, s.rest = true, join(s.title, honest), s.rest[1:]
	}
	return s, len(s.rest) > 0 && r.narrow(path, &s)
}

// narrow reads the class or flow that a selection names.
func (r *resolver) narrow(at ast.Node, s *selection) bool {
	group := s.rest[0]
	known, ofFlow := r.env.Classes, group == "flows"
	if ofFlow {
		known = r.env.Flows
	} else if group != "classes" {
		return true
	}
	switch {
	case s.node != nil:
		r.fail(at, "node(…).traffic has no %s", group)
		return false
	case len(s.rest) == 1:
		return false
	case !slices.Contains(known, s.rest[1]):
		r.fail(at, "unknown name %s.%s.%s%s", s.title, group, s.rest[1], r.env.didYouMean(s.title+"."+group, s.rest[1], known))
		return false
	case ofFlow:
		s.Flow = s.rest[1]
	default:
		s.Class = s.rest[1]
	}
	s.title, s.rest = s.title+"."+group+"."+s.rest[1], s.rest[2:]
	return len(s.rest) > 0
}

// last returns the length of the window last('10s'). With another argument, last is the
// function for the last element of a list.
func (r *resolver) last(n *ast.BuiltinNode) (time.Duration, bool) {
	if n.Name != "last" || len(n.Arguments) != 1 {
		return 0, false
	}
	text, ok := n.Arguments[0].(*ast.StringNode)
	if !ok {
		return 0, false
	}
	length, unit := parseQuantity(text.Value)
	if unit != duration || length < 1 {
		r.fail(text, "last('%s'): the argument must be a duration such as '10s'", text.Value)
		return 0, false
	}
	return time.Duration(length), true
}

// partMetric resolves a metric of a part of the traffic. It reports whether the node was
// one, or wrong. Metrics of all messages and of classes are among the others.
func (r *resolver) partMetric(node *ast.Node) bool {
	s, ok := r.selection(*node)
	if ok && (r.outageMetric(node, s) || r.worstPairMetric(node, s)) {
		return true
	}
	if !ok || s.node == nil && s.Last == 0 && s.Flow == "" && !s.Honest {
		return r.err != nil
	}
	key := "traffic." + dotted(s.rest)
	names := &r.set.part(s.Part).names
	m := names.byPath[key]
	switch {
	case m == nil && (len(names.inGroup[key]) > 0 || slices.Contains(timeFunctions, dotted(s.rest))):
		return true // its parent is resolved later, or reported by groupCheck
	case m == nil:
		last := len(s.rest) - 1
		group := dotted(s.rest[:last])
		known := names.inGroup[strings.TrimSuffix(join("traffic", group), ".")]
		if last == 0 && outage.IsName(join(s.title, outage.Key)) {
			known = append(slices.Clip(known), outage.Key)
		}
		if last == 0 && s.hasWorstPair() {
			known = append(slices.Clip(known), worstPairKey)
		}
		hint := r.env.didYouMean(strings.TrimSuffix(join(s.title, group), "."), s.rest[last], known)
		r.fail(*node, "unknown name %s.%s%s", s.title, dotted(s.rest), hint)
		return true
	}
	n := &name{path: s.title + "." + dotted(s.rest), unit: m.unit, metric: m, inputs: m.inputs(), of: s.Part, partial: true, chance: chanceOf(m.path)}
	if s.Last == 0 {
		n.survivors = survivorsOf(m.path)
	}
	if m.atEnd {
		r.reads.end = n.path
	}
	r.partName(node, n, s, dotted(s.rest), func(p *part) func() any {
		p.latency = p.latency || m.latency
		return p.metric(r.set, n, p.names.byPath[key])
	})
	return true
}

// inTimeCall resolves a call such as traffic.in_time('200ms').
func (r *resolver) inTimeCall(node *ast.Node, call *ast.CallNode) {
	callee, isMember := call.Callee.(*ast.MemberNode)
	if !isMember {
		return
	}
	s, ok := r.selection(callee)
	if !ok || len(s.rest) != 1 || !slices.Contains(timeFunctions, s.rest[0]) {
		return
	}
	function := s.rest[0]
	var text *ast.StringNode
	if len(call.Arguments) == 1 {
		text, _ = call.Arguments[0].(*ast.StringNode)
	}
	if text == nil {
		r.fail(call, "%s.%s takes a duration such as '200ms'", s.title, function)
		return
	}
	longest, unit := parseQuantity(text.Value)
	if unit != duration || longest < 0 {
		r.fail(text, "%s('%s'): the argument must be a duration such as '200ms'", function, text.Value)
		return
	}
	field := function + "('" + text.Value + "')"
	m := &metric{path: "traffic.in_time", limit: time.Duration(longest), ofDue: function == availabilityWithin}
	n := &name{path: s.title + "." + field, unit: ratio, metric: m, of: s.Part, partial: true}
	r.partName(node, n, s, field, func(p *part) func() any {
		read := p.inTime(r.set, n)
		return func() any {
			n.metric.messages = &p.sum
			return read()
		}
	})
}

// partName replaces the node by a call that reads a value of a part, or of the part of
// each node that an argument of node(…) may name.
func (r *resolver) partName(node *ast.Node, n *name, s selection, field string, reader func(*part) func() any) {
	if s.node == nil {
		if r.byPath[n.path] != nil {
			ast.Patch(node, callOf(n.path))
			return
		}
		n.get = reader(r.set.part(s.Part))
		r.add(node, n, new(func() float64))
		return
	}
	readers := make(map[string]func() any, len(r.env.Nodes))
	n.nodeOf = func(id string) sim.NodeID { return sim.NodeID(slices.Index(r.env.Nodes, id)) }
	read := func(id string) {
		s.Node = n.nodeOf(id)
		readers[id] = reader(r.set.part(s.Part))
	}
	c := &call{name: "node", field: "traffic." + field, of: []argument{nodeArgument}, signature: new(func(string) float64), literal: new(func() float64)}
	c.read = func(_ World, id, _ string) any {
		value := readers[id]()
		if d, ok := value.(*doubt); ok {
			return &doubt{id + ": " + d.why, d.weight}
		}
		return value
	}
	if id, literal := s.node.Arguments[0].(*ast.StringNode); literal {
		if slices.Contains(r.env.Nodes, id.Value) { // otherwise, call reports it
			read(id.Value)
		}
	} else {
		for _, id := range r.env.Nodes {
			read(id)
		}
	}
	n.call = c
	r.callWith(node, n, s.node)
}
