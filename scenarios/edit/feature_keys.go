package edit

import (
	"reflect"
	"slices"
	"strings"
	"sync"

	"meshsim/scenarios/schema"
)

// featureKey is a key at one place in a scenario, with the names that it has among the features.
type featureKey struct {
	*schema.Field
	path   string
	family bool          // its value is of a family, such as a latency
	table  bool          // its value is a table, or a list of them
	forms  []string      // of any other value: see formsOfKey
	keys   []featureKey  // of the table
	kinds  []featureKind // that it names, or that its family has
}

// featureKind is a kind that a key may have.
type featureKind struct {
	name    string
	feature string // such as fault.kind=crash
	keys    []featureKey
}

// bookkeeping lists the keys and tables that do not affect the run.
var bookkeeping = []string{"each_failure", "sweep", "fuzz", "record", "files", "include"}

// scenarioKeys returns the tree of all keys. It is made once, since a campaign asks for the
// features of every scenario that it draws.
var scenarioKeys = sync.OnceValue(func() []featureKey {
	return slices.DeleteFunc(featureKeys("", schema.TypeOfScenario), func(k featureKey) bool { return slices.Contains(bookkeeping, k.Key) })
})

func featureKeys(path string, table reflect.Type) (keys []featureKey) {
	for _, f := range schema.Schemas[table].Fields {
		k := featureKey{Field: f, path: schema.JoinKey(path, f.Key)}
		switch t, inner := pointee(f.Type), schema.TableWithin(f.Type); {
		case f.Kind:
			k.kinds = featureKinds(k.path, path, t)
		case schema.IsFamily(t):
			family := strings.ToLower(t.Name()) // whatever key has the value
			k.family, k.kinds = true, featureKinds(family, family, schema.KindsOf(t))
		case inner != nil:
			k.table, k.keys = true, featureKeys(k.path, inner)
		default:
			k.forms = formsOfKey(f)
		}
		keys = append(keys, k)
	}
	return keys
}

func featureKinds(key, within string, of reflect.Type) (kinds []featureKind) {
	for _, row := range schema.Kinds[of] {
		kinds = append(kinds, featureKind{row.Name, key + "=" + row.Name, featureKeys(schema.JoinKey(within, row.Name), reflect.TypeOf(row.Zero))})
	}
	return kinds
}

func pointee(t reflect.Type) reflect.Type {
	if t.Kind() == reflect.Pointer {
		return t.Elem()
	}
	return t
}
