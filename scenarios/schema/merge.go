package schema

import (
	"reflect"
	"slices"
	"strings"
)

// Place is a line of a file.
type Place struct {
	File string
	Line int
}

// Part is a scenario, or a part of one, as it was read, with the places of its keys.
type Part struct {
	Table  map[string]any
	Places map[string]Place
}

// Merge adds the keys of another part. A key that both have keeps its value, and lists of
// tables are joined. If both choose a kind, keys that only the other's kind has are left
// out.
func (p *Part) Merge(other *Part) {
	m := merger{moved: map[string]string{}}
	m.tables("", p.Table, other.Table, TypeOfScenario)
	for _, from := range SortedKeys(other.Places) {
		for above := from; above != ""; above = parentPath(above) {
			if to, ok := m.moved[above]; ok {
				p.Places[to+from[len(above):]] = other.Places[from]
				break
			}
		}
	}
}

// merger maps the paths of the values that it takes to their new paths.
type merger struct{ moved map[string]string }

func (m *merger) tables(path string, own, other map[string]any, t reflect.Type) {
	s := Schemas[t]
	allowed := s.keysWithKind(own, other)
	for _, key := range SortedKeys(other) {
		full := JoinKey(path, key)
		mine, given := own[key]
		if !given {
			if allowed == nil || slices.Contains(allowed, key) {
				own[key] = other[key]
				m.moved[full] = full
			}
			continue
		}
		f := s.ByKey[key]
		if f == nil {
			continue
		}
		inner := f.Type
		if k := inner.Kind(); k == reflect.Pointer || k == reflect.Slice {
			inner = inner.Elem()
		}
		switch {
		case inner == reflect.TypeFor[Params](), inner.Kind() == reflect.Map && strings.HasPrefix(path, "node_defaults"):
			a, isTable := mine.(map[string]any)
			if b, too := other[key].(map[string]any); isTable && too {
				own[key] = map[string]any(Params(a).Over(b))
			}
		case !IsTable(inner):
		case f.Type.Kind() == reflect.Slice:
			own[key] = m.lists(full, mine, other[key])
		default:
			a, isTable := mine.(map[string]any)
			if b, too := other[key].(map[string]any); isTable && too {
				m.tables(full, a, b, inner)
			}
		}
	}
}

// keysWithKind returns the keys that the table may have if its own kind differs from that
// of the other table; otherwise nil, which stands for all keys.
func (s *schema) keysWithKind(own, other map[string]any) []string {
	f := s.kindField()
	if f == nil {
		return nil
	}
	name, given := own[f.Key].(string)
	theirs, too := other[f.Key].(string)
	chosen := KindType(f.Type, name)
	if !given || !too || sameName(name, theirs) || chosen == nil { // the decoder reports a wrong kind
		return nil
	}
	return s.Keys(chosen)
}

// lists joins two lists of tables.
func (m *merger) lists(path string, own, other any) any {
	mine, ok := asList(own)
	theirs, too := asList(other)
	if !ok || !too {
		return own // the decoder reports it
	}
	for i := range theirs {
		m.moved[ElementPath(path, i)] = ElementPath(path, len(mine)+i)
	}
	return slices.Concat(mine, theirs)
}
