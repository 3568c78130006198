// Package mention finds the keys of a scenario that name nodes or links.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
package mention

import (
	"reflect"
	"slices"

	"meshsim/scenarios/schema"
)

// Key describes the key that holds a list of names.
type Key struct {
	Name    string // without its table
	OfLinks bool
	Targets bool // it is a NodeList or LinkSet, unlike a partition's group or the subject of an outage
}

// Rule returns what becomes of a list of names, without changing it. A single name counts
// as a list. Lists may have entries that are not names, such as "*". If a rule appends names to that of
// an outage, each of them gets a copy of the outage.
type Rule func(names []string, key Key) []string

// Edit applies a rule to tables or lists of tables, given by pointers, and reports whether a key
// lost all its names. It writes only the values that change.
func Edit(rule Rule, tables ...any) (emptied bool) {
	e := editor{rule: rule}
	for _, table := range tables {
		e.walk(reflect.ValueOf(table), "")
	}
	return e.emptied
}

// Visit calls see for each list of names in the tables, as Edit does.
func Visit(see func(names []string, key Key), tables ...any) {
	Edit(func(names []string, key Key) []string {
		see(names, key)
		return names
	}, tables...)
}

// VisitTargets calls see for the targets of a kind of fault or adversary.
func VisitTargets(kind any, see func(names []string, key Key)) {
	Visit(func(names []string, key Key) {
		if key.Targets {
			see(names, key)
		}
	}, &kind)
}

// AreAllRandom reports whether a list has nodes, and names none of them.
func AreAllRandom(nodes []string) bool {
	isNamed := func(name string) bool { return !schema.HasRandom([]string{name}) }
	return len(nodes) > 0 && !slices.ContainsFunc(nodes, isNamed)
}

// Behaviour returns the tables that say what the nodes do and which faults occur, for Edit and Visit. Unlike the
// tables that create the mesh, they accept labels and node sets.
func Behaviour(s *schema.Scenario) []any {
	return []any{&s.Trust, &s.NodeDefaults, &s.Nodes, &s.Knowledge, &s.Traffic, &s.Faults, &s.Adversaries, &s.Actions}
}

type editor struct {
	rule    Rule
	changes int
	emptied bool
}

func (e *editor) walk(v reflect.Value, key string) {
	if v = reflect.Indirect(v); !v.IsValid() || v.IsZero() {
		return
	}
	plain := Key{Name: key}
	switch p := v.Addr().Interface().(type) {
	case *schema.NodeList:
		e.list((*[]string)(p), Key{Name: key, Targets: true})
	case *schema.NodeSet:
		e.list(&p.IDs, plain)
	case *schema.Target:
		e.list(&p.IDs, plain)
	case *schema.LinkSet:
		e.list((*[]string)(p), Key{Name: key, OfLinks: true, Targets: true})
	case *[]schema.NodeOutage:
		editOutages(e, p, plain, func(o *schema.NodeOutage) *string { return &o.Node })
	case *[]schema.LinkOutage:
		editOutages(e, p, Key{Name: key, OfLinks: true}, func(o *schema.LinkOutage) *string { return &o.Link })
	case *[]string:
		if schema.KeyNamesNodes(key) {
			e.list(p, plain)
		}
	case *string:
		if schema.KeyNamesNodes(key) && len(e.single(p, plain)) == 0 {
			e.emptied = true
		}
	default:
		e.descend(v, key)
	}
}

func (e *editor) descend(v reflect.Value, key string) {
	switch {
	case v.Kind() == reflect.Pointer:
		e.walk(v, key)
	case v.Kind() == reflect.Slice:
		for i := range v.Len() {
			e.walk(v.Index(i), key)
		}
	case v.Kind() == reflect.Interface:
		kind, before := reflect.New(v.Elem().Type()).Elem(), e.changes
		kind.Set(v.Elem())
		if e.walk(kind, key); e.changes > before {
			v.Set(kind)
		}
	case schema.Schemas[v.Type()] != nil:
		for _, f := range schema.Schemas[v.Type()].Fields {
			e.walk(v.Field(f.Index), f.Key)
		}
	}
}

func (e *editor) list(names *[]string, key Key) {
	if edited := e.rule(*names, key); !slices.Equal(edited, *names) {
		*names = edited
		e.changes++
		e.emptied = e.emptied || len(edited) == 0
	}
}

// single edits a single name, and returns the rule's result.
func (e *editor) single(name *string, key Key) []string {
	edited := e.rule([]string{*name}, key)
	if len(edited) == 1 && edited[0] != *name {
		*name = edited[0]
		e.changes++
	}
	return edited
}

func editOutages[O comparable](e *editor, outages *[]O, key Key, subject func(*O) *string) {
	kept := []O{} // nil would mean random outages
	listed := make(map[O]bool, len(*outages))
	for _, o := range *outages {
		listed[o] = true
	}
	for _, o := range *outages {
		names := e.single(subject(&o), key)
		if len(names) == 0 {
			continue
		}
		kept = append(kept, o)
		if names[0] != *subject(&o) {
			continue
		}
		for _, appended := range names[1:] {
			if *subject(&o) = appended; !listed[o] {
				kept, listed[o] = append(kept, o), true
			}
		}
	}
	if !slices.Equal(kept, *outages) {
		*outages = kept
		e.changes++
	}
}
