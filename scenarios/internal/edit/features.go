package edit

import (
	"reflect"
	"slices"
	"strings"

	"meshsim/scenarios/schema"
)

// Features returns everything that a scenario can express, derived from the schema:
// optional keys, such as link.loss; words and kinds, such as routing.strategy=flood,
// fault.kind=crash and fault.crash.lose=state; and forms of a value, such as
// traffic.to=each. The kinds of latencies and sizes, such as latency=pareto, are the same
// for every key, and are listed once. Keys of [sweep], [record] and [files] are not included.
func Features() []string {
	var f featureList
	f.claim("", reflect.TypeFor[schema.Scenario]())
	return f.sorted()
}

// FeaturesOf returns the features that the scenario uses: keys that differ from their
// default, and the words and forms in effect.
func FeaturesOf(s *schema.Scenario) []string {
	var f featureList
	f.use("", reflect.ValueOf(s.WithDefaults()).Elem())
	return f.sorted()
}

// featureList collects features.
type featureList []string

func (f featureList) sorted() []string {
	slices.Sort(f)
	return slices.Compact(f)
}

// bookkeeping lists the keys and tables that do not affect the run.
var bookkeeping = []string{"sweep", "record", "files", "include"}

// readings lists the keys that say how files are read. The tests of package netfile cover
// them.
var readings = []string{"topology.file.assume", "topology.contacts.assume"}

func (f *featureList) claim(path string, t reflect.Type) {
	for i := range schema.Schemas[t].Fields {
		k := schema.Schemas[t].Fields[i]
		full, inner := schema.JoinKey(path, k.Key), tableWithin(k.Type)
		switch {
		case path == "" && slices.Contains(bookkeeping, k.Key), slices.Contains(readings, full):
		case k.Kind:
			f.claimKinds(full, path, k.Type)
		case schema.IsFamily(pointee(k.Type)):
			family := familyName(pointee(k.Type))
			*f = append(*f, full)
			f.claimKinds(family, family, schema.KindsOf(pointee(k.Type)))
		case inner != nil:
			f.claim(full, inner)
		default:
			for _, word := range formsOfKey(k) {
				*f = append(*f, full+"="+word)
			}
			if formsOfKey(k) == nil && !k.Required {
				*f = append(*f, full)
			}
		}
	}
}

func (f *featureList) claimKinds(key, within string, of reflect.Type) {
	for _, row := range schema.Kinds[of] {
		*f = append(*f, key+"="+row.Name)
		f.claim(schema.JoinKey(within, row.Name), reflect.TypeOf(row.Zero))
	}
}

func (f *featureList) useKind(key, within string, kind reflect.Value) {
	if kind.IsNil() {
		return
	}
	name := schema.KindName(kind.Interface())
	*f = append(*f, key+"="+name)
	f.use(schema.JoinKey(within, name), kind.Elem())
}

// familyName returns the name of a family in features, whatever key has the value.
func familyName(t reflect.Type) string { return strings.ToLower(t.Name()) }

func pointee(t reflect.Type) reflect.Type {
	if t.Kind() == reflect.Pointer {
		return t.Elem()
	}
	return t
}

func (f *featureList) use(path string, v reflect.Value) {
	for i := range schema.Schemas[v.Type()].Fields {
		k := schema.Schemas[v.Type()].Fields[i]
		f.useKey(path, k, v.Field(k.Index))
	}
}

func (f *featureList) useKey(path string, k *schema.Field, v reflect.Value) {
	full := schema.JoinKey(path, k.Key)
	switch {
	case path == "" && slices.Contains(bookkeeping, k.Key):
		return
	case k.Kind:
		f.useKind(full, path, v)
		return
	case k.Type.Kind() == reflect.Slice && tableWithin(k.Type) != nil:
		for i := range v.Len() {
			f.use(full, v.Index(i))
		}
		return
	}
	if v.Kind() == reflect.Pointer {
		if v.IsNil() {
			return
		}
		v = v.Elem()
	} else if formsOfKey(k) == nil && !schema.IsFamily(v.Type()) && k.IsDefault(v) {
		return
	}
	switch {
	case schema.IsFamily(v.Type()):
		family := familyName(v.Type())
		if !k.IsDefault(v) {
			*f = append(*f, full)
		}
		f.useKind(family, family, v.Field(0))
	case schema.IsTable(v.Type()):
		f.use(full, v)
	case v.Kind() == reflect.String && v.Len() == 0 && len(k.Enum) > 0: // no word is set
	case v.Kind() == reflect.Slice && v.Len() == 0 && formsOfKey(k) != nil: // no names are set
	case formsOfKey(k) != nil:
		*f = append(*f, full+"="+formOf(k, v))
	case !k.Required:
		*f = append(*f, full)
	}
}

// formsOfKey returns the allowed words of a key, or the forms of its values, or nil.
func formsOfKey(k *schema.Field) []string {
	if len(k.Enum) > 0 {
		return k.Enum
	}
	return formsOf[pointee(k.Type)]
}

// formsOf lists the forms of values by type.
var formsOf = map[reflect.Type][]string{
	reflect.TypeFor[schema.Target]():    {"random", "each", "*", "nodes"},
	reflect.TypeFor[schema.NodeSet]():   {"*", "nodes", "random"},
	reflect.TypeFor[schema.StartTime](): {"fixed", "uniform"},
	reflect.TypeFor[schema.NodeList]():  {"nodes", "*", "random"},
	reflect.TypeFor[schema.LinkSet]():   {"links", "random"},
	reflect.TypeFor[schema.QueueSize](): {"unlimited", "copies", "bytes"},
}

func formOf(k *schema.Field, v reflect.Value) string {
	choose := func(second bool, words []string) string {
		if second {
			return words[1]
		}
		return words[0]
	}
	words := formsOfKey(k)
	switch q := v.Interface().(type) {
	case schema.Target:
		return words[q.How]
	case schema.NodeSet:
		if q.Random > 0 {
			return words[2]
		}
		return choose(!q.All(), words)
	case schema.NodeList:
		if schema.IsDrawn(q...) {
			return words[2]
		}
		return choose(slices.Equal(q, schema.NodeList{schema.Everyone}), words)
	case schema.LinkSet:
		return choose(schema.IsDrawn(q...), words)
	case schema.StartTime:
		return choose(q.Uniform, words)
	case schema.QueueSize:
		return words[q.Unit]
	}
	return v.String()
}
