package expect

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/expr-lang/expr"
	"github.com/expr-lang/expr/ast"
	"github.com/expr-lang/expr/builtin"
	"github.com/expr-lang/expr/checker"
	"github.com/expr-lang/expr/checker/nature"
	"github.com/expr-lang/expr/conf"
	"github.com/expr-lang/expr/file"
	"github.com/expr-lang/expr/types"

	"meshsim/verdict/exprsyntax"
	"meshsim/verdict/outage"
)

// resolver replaces the names in an expression: keys of the scenario by literals, others
// by calls of functions without arguments, which tell the type checker what they return.
type resolver struct {
	set         *Set
	env         Env
	expectation string // its name; "" for a formula
	isCheck     bool   // the expression is neither a guard nor a formula
	converged   bool   // assumed value of trust.converged
	config      *conf.Config
	byPath      map[string]*name
	names       []*name // in the order in which they occur
	reads       reading
	unknownType string // see condition
	err         error  // first error found by the resolver

	literals map[ast.Node]unit // those that replaced a quantity or a key of the scenario
	keys     []ast.Node        // the literals that replaced a key

	misreadings []misreading
}

// nodeLists are the names of the lists of nodes.
var nodeLists = []string{"nodes", "honest", "adversaries", "programs"}

// condition compiles the expression. Types are checked between the passes that resolve
// names, and after them.
func (r *resolver) condition(text string) (*condition, error) {
	if err := checkText(text); err != nil {
		return nil, err
	}
	text = exprsyntax.FloatLargeIntegers(text)
	r.config = conf.CreateNew()
	lists := types.Map{}
	for _, name := range nodeLists {
		lists[name] = types.Array(types.String)
	}
	expr.Env(lists)(r.config)
	expr.Function(asInteger, nil, new(func(any) int))(r.config)
	if expr.AsBool()(r.config); r.set.numeric {
		expr.AsFloat64()(r.config)
	}
	expr.WarnOnAny()(r.config)
	for _, f := range builtin.Names {
		if !isFunction[f] {
			expr.DisableBuiltin(f)(r.config)
			delete(r.config.Builtins, f)
		}
	}
	r.config.Visitors = []ast.Visitor{nodeNames{r}, &literalDivisionCheck{r}, r, &groupCheck{resolver: r}, &unitConverter{r},
		integerOperands{}, &workEstimate{r, map[ast.Node]int64{}}}
	r.config.Check()

	if err := checkTerms(text, r.config); err != nil {
		return nil, err
	}
	tree, err := checker.ParseCheck(text, r.config)
	if err != nil {
		return nil, err
	}
	ast.Walk(&tree.Node, callTypeRemover{})
	if _, err := checker.Check(tree, r.config); err != nil {
		return nil, err
	}
	r.checkVocabulary(&tree.Node)
	dimensions{r, map[string]unit{}}.of(tree.Node)
	t := translator{machine: &r.set.machine, functions: r.config.Functions, byPath: r.byPath, variables: map[string]term{}}
	c := &condition{source: text, root: tree.Node, term: t.term(tree.Node), names: r.names, unknownType: r.unknownType}
	c.literals = r.literals
	c.collectInputs(r.set)
	c.ofProtocols = !slices.ContainsFunc(r.names, (*name).changesOften)
	c.ofSurvivors = slices.ContainsFunc(r.names, func(n *name) bool { return n.survivors != nil })
	c.ofHops = r.byPath["envelope.hops"] != nil
	c.questionable = t.loops > 0 || c.ofSurvivors || slices.ContainsFunc(r.names, func(n *name) bool {
		return n.chance != nil || totalOf(n) != nil || n.call != nil && n.call.name == "claim"
	})
	return c, nil
}

// callTypeRemover removes the types of calls. Otherwise the last type check would accept
// a call with its arguments as already checked, whatever the earlier checks found.
type callTypeRemover struct{}

func (callTypeRemover) Visit(node *ast.Node) {
	if _, ok := (*node).(*ast.CallNode); ok {
		(*node).SetNature(nature.Nature{})
	}
}

func (r *resolver) fail(at ast.Node, format string, args ...any) {
	if r.err == nil {
		r.err = &file.Error{Location: at.Location(), Message: fmt.Sprintf(format, args...)}
	}
}

// hint adds details to an error of package expr.
func (r *resolver) hint(err error, text string) string {
	if isLimit(err) {
		return ""
	}
	var at *file.Error
	if !errors.As(err, &at) && r.set.numeric {
		return "; a formula must be a number"
	} else if at == nil {
		return "; an expectation must be true or false"
	}
	word := identifierAt(at, text)
	if c := callNamed(word); c != nil && c.field != "" {
		return fmt.Sprintf(": write %s(…).%s", c.name, c.field)
	}
	if word == "" || slices.Contains(r.roots(), word) {
		return ""
	}
	if slices.Contains([]string{"unknown", "probing", "trusted", "blocked"}, word) {
		return ": a level of trust needs quotes: write '" + word + "'"
	}
	return cmp.Or(r.env.didYouMean("", word, r.roots()), r.elsewhere(word))
}

// metrics returns the set's metrics. Given a path, it indexes only those with the same top-level name, because
// indexing all of them takes far longer than compiling an expression.
func (r *resolver) metrics(path ...string) *metrics {
	root := allRoots
	if len(path) > 0 {
		root = path[0]
	}
	r.set.metrics.index(root, r.env.Classes, r.env.Flows)
	return &r.set.metrics
}

// roots returns the words with which a name can begin.
func (r *resolver) roots() []string {
	all := slices.Concat(nodeLists, []string{"envelope", "last"}, metricRoots)
	for i := range calls {
		all = append(all, calls[i].name)
	}
	return append(all, keysOf(r.env.Constants)...)
}

// Visit is called for each node after its children.
func (r *resolver) Visit(node *ast.Node) {
	switch n := (*node).(type) {
	case *ast.CallNode:
		if c := callOfNode(n); c != nil && c.field == "" {
			r.call(node, c, n)
		}
		r.inTimeCall(node, n)
		r.gatewayCall(node, n)
	case *ast.VariableDeclaratorNode:
		if slices.Contains(r.roots(), n.Name) {
			r.fail(n, "let %s: the name is already in use", n.Name)
		}
	case *ast.MemberNode:
		if call, ok := n.Node.(*ast.CallNode); ok {
			r.member(node, n, call)
			return
		}
		if !r.partMetric(node) {
			r.path(node)
		}
	case *ast.IdentifierNode:
		r.path(node)
	}
}

// path resolves a dotted path. The path of a group is resolved with its parent node.
func (r *resolver) path(node *ast.Node) {
	path := pathOf(*node)
	if path == nil || !r.known(path[0]) {
		return
	}
	text := dotted(path)
	if n, ok := r.byPath[text]; ok && !n.constant {
		ast.Patch(node, callOf(text))
		return
	}
	switch path[0] {
	case "envelope":
		if get, ok := r.envelope(path[1:]); ok {
			r.reads.envelope = true
			r.reads.typ = r.reads.typ || path[1] == "type"
			unit := plain
			if path[1] == "latency" {
				r.reads.latency, unit = true, duration
			}
			if path[1] == "skew" {
				unit = duration
			}
			r.add(node, &name{path: text, unit: unit, get: get}, envelopeFields[path[1]])
			return
		}
	default:
		if r.routing(node, text) || text == reachabilityTo { // its call is resolved later, or reported by groupCheck
			return
		}
		if m, ok := r.metrics(path...).byPath[text]; ok {
			r.metric(node, text, m)
			return
		}
		if v, ok := constant(r.env.Constants, path); ok && !isGroup(v) {
			r.constant(node, text, v)
			return
		}
	}
	if len(path) > 1 && len(r.children(path)) == 0 {
		if r.isGroup(path) {
			r.fail(*node, "%s is a group that has no values in this scenario", text)
			return
		}
		last := len(path) - 1
		near := r.env.didYouMean(dotted(path[:last]), path[last], r.children(path[:last]))
		r.fail(*node, "unknown name %s%s", text, cmp.Or(near, r.elsewhere(path[last])))
	}
}

// add replaces the node by a call of the name's function.
func (r *resolver) add(node *ast.Node, n *name, signature any) {
	n.set = r.set
	expr.Function(n.path, nil, signature)(r.config)
	r.byPath[n.path] = n
	r.names = append(r.names, n)
	ast.Patch(node, callOf(n.path))
}

// metric replaces the node by a call that reads a metric, or by the assumed value if only
// the end of the run shows it.
func (r *resolver) metric(node *ast.Node, text string, m *metric) {
	n := &name{path: text, unit: m.unit, metric: m, inputs: m.inputs(), chance: chanceOf(m.path), survivors: survivorsOf(m.path)}
	if m.hindsight {
		r.reads.hindsight = true
		assumed := any(r.converged)
		n.get = func() any { return assumed }
		r.add(node, n, new(func() bool))
		return
	}
	if m.atEnd {
		r.reads.end = text
	}
	s := r.set
	n.get = func() any {
		s.summary()
		return s.read(m)
	}
	r.add(node, n, new(func() float64))
}

// constant replaces the node by the value of a key of the scenario.
func (r *resolver) constant(node *ast.Node, text string, v any) {
	literal, value, unit := literalOf(v)
	if r.byPath[text] == nil {
		n := &name{path: text, unit: unit, constant: true, evaluated: evaluated{value: value}}
		r.byPath[text] = n
		r.names = append(r.names, n)
	}
	ast.Patch(node, literal)
	r.literals[literal] = unit
	r.keys = append(r.keys, literal)
}

// known reports whether a path can begin with the word.
func (r *resolver) known(root string) bool {
	_, isKey := r.env.Constants[root]
	return root == "envelope" || root == "routing" || isKey || slices.Contains(metricRoots, root)
}

// isGroup reports whether an unresolved path is that of a group, which may be empty.
func (r *resolver) isGroup(path []string) bool {
	last := len(path) - 1
	if slices.Contains(r.metrics(path...).inGroup[dotted(path[:last])], path[last]) {
		return true
	}
	_, isKey := constant(r.env.Constants, path)
	return isKey
}

// children returns the keys in a group; none if the path is not a group.
func (r *resolver) children(path []string) []string {
	if len(path) == 1 && path[0] == "envelope" {
		return keysOf(envelopeFields)
	}
	all := slices.Clone(r.metrics(path...).inGroup[dotted(path)])
	if dotted(path) == "routing" {
		all = append(all, strings.TrimPrefix(reachabilityTo, "routing."))
	}
	for _, row := range routingNames {
		if rest, ok := strings.CutPrefix(row.Name, dotted(path)+"."); ok {
			key, _, _ := strings.Cut(rest, ".")
			all = append(all, key)
		}
	}
	if outage.IsName(join(dotted(path), outage.Key)) && len(all) > 0 {
		all = append(all, outage.Key, worstPairKey)
	}
	v, _ := constant(r.env.Constants, path)
	switch v := v.(type) {
	case map[string]any:
		all = append(all, keysOf(v)...)
	case []any:
		for i := range v {
			all = append(all, "["+strconv.Itoa(i)+"]")
		}
	}
	return all
}

// pathOf returns the parts of a path such as a.b[0].c, with indexes in brackets; nil for
// anything else.
func pathOf(node ast.Node) []string {
	switch n := node.(type) {
	case *ast.IdentifierNode:
		return []string{n.Value}
	case *ast.MemberNode:
		path := pathOf(n.Node)
		if path == nil {
			return nil
		}
		switch p := n.Property.(type) {
		case *ast.StringNode:
			return append(path, p.Value)
		case *ast.IntegerNode:
			return append(path, "["+strconv.Itoa(p.Value)+"]")
		}
	}
	return nil
}

func dotted(path []string) string {
	text := ""
	for _, p := range path {
		text = join(text, p)
	}
	return text
}

func callOf(function string) ast.Node {
	return &ast.CallNode{Callee: &ast.IdentifierNode{Value: function}}
}

// groupCheck reports names that the resolver could not replace: groups that are used as
// values.
type groupCheck struct {
	*resolver
	refused ast.Node // the group that err refers to
}

func (f *groupCheck) Visit(node *ast.Node) {
	switch n := (*node).(type) {
	case *ast.IdentifierNode:
		f.group(n)
	case *ast.MemberNode:
		if n.Node == f.refused && pathOf(n) != nil { // the longer path gives a better message
			f.err = nil
			f.group(n)
		}
	case *ast.CallNode:
		if c := callOfNode(n); c != nil && c.field != "" {
			f.fail(n, "%s(…) needs a field: write %s(…).%s", c.name, c.name, c.field)
		}
	case *ast.BuiltinNode:
		if length, ok := f.last(n); ok {
			f.fail(n, "last('%[1]v') needs a metric: write last('%[1]v').traffic.delivery_ratio", length)
		}
	}
}

// group reports a path that still exists, which must be that of a group.
func (f *groupCheck) group(node ast.Node) {
	path := pathOf(node)
	if f.err != nil || !f.known(path[0]) {
		return
	}
	if dotted(path) == reachabilityTo {
		f.fail(node, "write %s", reachabilityToDoc.Name)
		return
	}
	if slices.Contains(timeFunctions, path[len(path)-1]) {
		f.fail(node, "write %s('200ms')", dotted(path))
		return
	}
	some := f.children(path)
	if len(some) > 3 {
		some = append(some[:3:3], "…")
	}
	f.fail(node, "%s is a group; use one of its values (%s)", dotted(path), strings.Join(some, ", "))
	f.refused = node
}
