package schema

import (
	"fmt"
	"reflect"
	"strings"

	"meshsim/internal/text/suggest"
)

// A family is a type whose values are either plain, such as "20ms", or of a kind with
// its own keys, such as { normal = { mean = "20ms", stddev = "4ms" } }. Latency and Size
// are families. In Go, a family is a struct whose one field, Kind, is an interface with
// rows in the table of kinds. The first row is the plain kind, which has one key. The
// names of the keys may be left out: { uniform = [64, 1500] }, { exponential = 500 }.

// families lists them; brief says whether the encoder leaves out the names of keys.
var families = map[reflect.Type]struct{ brief bool }{
	TypeOfLatency: {brief: false},
	TypeOfSize:    {brief: true},
}

func IsFamily(t reflect.Type) bool { _, ok := families[t]; return ok }

// KindsOf returns the interface type of a family's kinds.
func KindsOf(family reflect.Type) reflect.Type { return family.Field(0).Type }

// Checker is implemented by kinds with conditions that min and max tags can't express.
type Checker interface {
	Check(r *Report, path string)
}

// familyCodec returns the codec of a family, for tags and cells of table files. These
// have no key paths inside, so a problem with one key is reported for the whole value.
func familyCodec[T any](json, plain string) Codec {
	t := reflect.TypeFor[T]()
	want := plain + ", or { KIND = … }, where KIND is one of"
	for _, row := range Kinds[KindsOf(t)][1:] {
		want += " " + row.Name
	}
	parse := func(raw any) (v T, err error) {
		r := &Report{Src: &Origin{}}
		decoder{r}.family("", raw, reflect.ValueOf(&v).Elem())
		if len(r.Problems) > 0 {
			p := r.Problems[0]
			return v, fmt.Errorf("%s", strings.TrimSpace(p.Key+" "+p.Message))
		}
		return v, nil
	}
	return codecOf(json, want, parse, func(v T) string { return formatFamily(reflect.ValueOf(v)) })
}

// family decodes a value of a family and reports whether it is valid.
func (d decoder) family(path string, raw any, v reflect.Value) bool {
	before := d.ErrorCount()
	rows := Kinds[KindsOf(v.Type())]
	table, ok := raw.(map[string]any)
	if !ok {
		plain := reflect.New(reflect.TypeOf(rows[0].Zero)).Elem()
		d.plain(path, raw, v.Type(), plain)
		v.Field(0).Set(plain)
		return d.ErrorCount() == before
	}
	var names []string
	for _, row := range rows[1:] {
		names = append(names, row.Name)
	}
	for _, name := range SortedKeys(table) {
		t := KindType(KindsOf(v.Type()), name)
		if t == nil {
			d.Add(path, raw, "has the unknown kind %q%s", Shorten(name), suggest.Choices(name, names))
			continue
		}
		if len(table) > 1 {
			d.Add(path, raw, "specifies %d kinds; allowed: one of %s", len(table), strings.Join(names, " "))
			return false
		}
		kind := reflect.New(t).Elem()
		d.kindOfFamily(JoinKey(path, name), table[name], kind)
		if c, ok := kind.Interface().(Checker); ok && d.ErrorCount() == before {
			c.Check(d.Report, JoinKey(path, name))
		}
		v.Field(0).Set(kind)
	}
	if len(table) == 0 {
		d.Add(path, raw, "specifies no kind; allowed: %s", strings.Join(names, " "))
	}
	return d.ErrorCount() == before
}

// plain decodes the only key of the plain kind.
func (d decoder) plain(path string, raw any, family reflect.Type, kind reflect.Value) {
	f := Schemas[kind.Type()].Fields[0]
	value, err := f.parse(Codecs[f.Type], raw)
	if err != nil {
		d.Add(path, raw, "%s", Codecs[family].Explain(err))
		return
	}
	if problem := f.check(reflect.ValueOf(value)); problem != "" {
		d.Add(path, raw, "%s", problem)
		return
	}
	kind.Field(f.Index).Set(reflect.ValueOf(value))
}

// kindOfFamily decodes the keys of a kind, given as a table or as a list of values in
// order.
func (d decoder) kindOfFamily(path string, raw any, kind reflect.Value) {
	s := Schemas[kind.Type()]
	values, isList := raw.([]any)
	table, isTable := raw.(map[string]any)
	switch {
	case isTable:
	case isList && len(values) > len(s.Fields):
		d.Add(path, raw, "has %d values; allowed: %s", len(values), strings.Join(s.Keys(nil), " "))
		return
	default:
		if !isList {
			values = []any{raw}
		}
		table = map[string]any{}
		for i, value := range values {
			table[s.Fields[i].Key] = value
		}
	}
	d.table(path, table, kind)
}

// formatFamily formats a value of a family as TOML.
func formatFamily(v reflect.Value) string {
	kind := v.Field(0).Elem()
	if !kind.IsValid() {
		return "{}"
	}
	s := Schemas[kind.Type()]
	name := KindName(kind.Interface())
	if name == Kinds[KindsOf(v.Type())][0].Name {
		return FormatValue(kind.Field(s.Fields[0].Index))
	}
	var pairs, values []string
	for i := range s.Fields {
		f := s.Fields[i]
		fv := kind.Field(f.Index)
		values = append(values, FormatValue(fv))
		if f.Required || !f.IsDefault(fv) {
			pairs = append(pairs, f.Key+" = "+FormatValue(fv))
		}
	}
	switch {
	case !families[v.Type()].brief:
		return "{ " + name + " = { " + strings.Join(pairs, ", ") + " } }"
	case len(values) == 1:
		return "{ " + name + " = " + values[0] + " }"
	}
	return "{ " + name + " = [" + strings.Join(values, ", ") + "] }"
}

// checkFamily checks a Go value of a family, as the decoder does for a text.
func checkFamily(r *Report, path string, v reflect.Value) {
	kind := v.Field(0).Elem()
	rows := Kinds[KindsOf(v.Type())]
	switch {
	case !kind.IsValid():
		r.Add(path, nil, "is missing; allowed: %s", Codecs[v.Type()].Want)
	case kind.Type() == reflect.TypeOf(rows[0].Zero):
		f := Schemas[kind.Type()].Fields[0]
		if problem := f.check(kind.Field(f.Index)); problem != "" {
			r.Add(path, v.Interface(), "%s", problem)
		}
	case Schemas[kind.Type()] == nil:
		r.Add(path, nil, "has an unsupported custom kind; allowed: %s", Codecs[v.Type()].Want)
	default:
		before := r.ErrorCount()
		path = JoinKey(path, KindName(kind.Interface()))
		CheckTable(r, path, kind)
		if c, ok := kind.Interface().(Checker); ok && r.ErrorCount() == before {
			c.Check(r, path)
		}
	}
}
