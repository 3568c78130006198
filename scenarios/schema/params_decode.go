package schema

import (
	"cmp"
	"fmt"
	"reflect"
	"regexp"
	"strings"

	"meshsim/internal/text/suggest"
)

// Decode stores the parameters in the value that into points to; see world.Params.Decode. The
// TOML library's decoder won't do: it reads 10 as a duration of 10 ns, and knows none of the
// scenario's units.
func (p Params) Decode(into any) error {
	v := reflect.ValueOf(into)
	if v.Kind() != reflect.Pointer || v.IsNil() {
		return fmt.Errorf("can't decode params into %T; allowed: a pointer to a struct or map", into)
	}
	own, err := p.Normalized() // a copy, because nodes and parallel runs share p
	if err != nil {
		return fmt.Errorf("params %w", err)
	}
	return decodeParam("params", map[string]any(own), v.Elem())
}

func decodeParam(path string, raw any, v reflect.Value) error {
	wrong := func(want string) error {
		return fmt.Errorf("%s = %s is %s; allowed: %s", path, RenderValue(raw), typeName(raw), want)
	}
	t := v.Type()
	if c, ok := Codecs[t]; ok && t.PkgPath() != "" {
		value, err := c.Parse(raw)
		if err != nil {
			return fmt.Errorf("%s = %s %s", path, RenderValue(raw), c.Explain(err))
		}
		v.Set(reflect.ValueOf(value))
		return nil
	}
	switch kind := t.Kind(); {
	case kind == reflect.Interface && t.NumMethod() == 0:
		v.Set(reflect.ValueOf(raw))
	case kind == reflect.Pointer:
		if v.IsNil() {
			v.Set(reflect.New(t.Elem()))
		}
		return decodeParam(path, raw, v.Elem())
	case kind == reflect.String, kind == reflect.Bool:
		if reflect.TypeOf(raw).Kind() != kind {
			return wrong(map[reflect.Kind]string{reflect.String: "a string", reflect.Bool: "true or false"}[kind])
		}
		v.Set(reflect.ValueOf(raw).Convert(t))
	case v.CanInt(), v.CanUint(), v.CanFloat():
		n, isInteger := raw.(int64)
		x, isFloat := raw.(float64)
		switch {
		case !isInteger && !v.CanFloat():
			return wrong("an integer")
		case !isInteger && !isFloat:
			return wrong("a number")
		case v.CanInt() && v.OverflowInt(n), v.CanUint() && (n < 0 || v.OverflowUint(uint64(n))), v.CanFloat() && v.OverflowFloat(x):
			return fmt.Errorf("%s = %s is out of range; allowed: a value of type %s", path, RenderValue(raw), kind)
		}
		v.Set(reflect.ValueOf(raw).Convert(t))
	case kind == reflect.Slice:
		list, ok := raw.([]any)
		if !ok {
			return wrong("a list")
		}
		v.Set(reflect.MakeSlice(t, len(list), len(list)))
		for i, element := range list {
			if err := decodeParam(ElementPath(path, i), element, v.Index(i)); err != nil {
				return err
			}
		}
	case kind == reflect.Struct, kind == reflect.Map && t.Key().Kind() == reflect.String:
		table, ok := raw.(map[string]any)
		if !ok {
			return wrong("a table")
		}
		if kind == reflect.Map {
			return decodeParamMap(path, table, v)
		}
		return decodeParamStruct(path, table, v)
	default:
		return fmt.Errorf("can't decode %s into %s; allowed: strings, numbers, booleans, durations, and slices, maps and structs of these", path, t)
	}
	return nil
}

func decodeParamMap(path string, table map[string]any, v reflect.Value) error {
	if v.IsNil() {
		v.Set(reflect.MakeMap(v.Type()))
	}
	for _, key := range SortedKeys(table) {
		element := reflect.New(v.Type().Elem()).Elem()
		if err := decodeParam(JoinKey(path, key), table[key], element); err != nil {
			return err
		}
		v.SetMapIndex(reflect.ValueOf(key).Convert(v.Type().Key()), element)
	}
	return nil
}

func decodeParamStruct(path string, table map[string]any, v reflect.Value) error {
	fields := map[string]reflect.Value{}
	for i := range v.NumField() {
		f := v.Type().Field(i)
		if key, _, _ := strings.Cut(f.Tag.Get("toml"), ","); f.IsExported() && key != "-" {
			fields[cmp.Or(key, snakeCase(f.Name))] = v.Field(i)
		}
	}
	for _, key := range SortedKeys(table) {
		field, known := fields[key]
		if !known {
			allowed := SortedKeys(fields)
			return fmt.Errorf("%s is not a key%s; allowed: %s", JoinKey(path, key),
				suggest.Hint(suggest.Word(key, allowed)), cmp.Or(strings.Join(allowed, " "), "none, because the struct has no exported fields"))
		}
		if err := decodeParam(JoinKey(path, key), table[key], field); err != nil {
			return err
		}
	}
	return nil
}

// wordEnd matches the last character of a word in a Go name, and the start of the next word.
var wordEnd = regexp.MustCompile(`([a-z0-9])([A-Z])|([A-Z])([A-Z][a-z]{2})`)

// snakeCase turns MaxRTTJitter into max_rtt_jitter, and PeerIDs into peer_ids.
func snakeCase(name string) string {
	return strings.ToLower(wordEnd.ReplaceAllString(name, "${1}${3}_${2}${4}"))
}
