package schema

import (
	"cmp"
	"reflect"
	"slices"
	"strings"

	"meshsim/internal/output/suggest"
)

// rewrites explains guessed keys that can't simply be renamed, because the value must change too.
// A row applies to the tables that have the key in "beside".
var rewrites = []struct{ key, beside, advice string }{
	{"duration", "until", "write until, the time at which it ends"},
	{"duration", "stop", "write stop, the time at which it ends"},
	{"jitter", "latency", `write latency = { normal = { mean = "20ms", stddev = "5ms" } }`},
	{"degree", "p", "write p, the mean degree divided by the number of other nodes"},
	{"count", "behaviour", "write nodes = { random = N }"},
}

func rewriteHint(key string, allowed []string) string {
	for _, r := range rewrites {
		if r.key == key && slices.Contains(allowed, r.beside) {
			return " (" + r.advice + ")"
		}
	}
	return ""
}

// keyOfKind returns the key of m that names the kind. If the right key is missing, this may be an unknown one
// such as "type", which is still reported as an error.
func (s *schema) keyOfKind(m map[string]any) string {
	f := s.kindField()
	if m[f.Key] != nil {
		return f.Key
	}
	for _, key := range SortedKeys(m) {
		isUnknown := s.ByKey[key] == nil && len(kindsWith(f.Type, key)) == 0
		if isUnknown && suggest.Word(key, s.Keys(nil)) == f.Key {
			return key
		}
	}
	return f.Key
}

// unknownKeysOf returns the keys of m that neither the table nor its kind has. chosen may be nil.
func (s *schema) unknownKeysOf(m map[string]any, chosen reflect.Type) []string {
	return slices.DeleteFunc(SortedKeys(m), func(key string) bool {
		return s.ByKey[key] != nil || chosen != nil && Schemas[chosen].ByKey[key] != nil
	})
}

// intendedKeys returns the missing keys that unknown ones stand for. An unknown key does if it resembles one,
// or if it is the only unknown key and has a text, and only a name or path is missing. Numbers would fit by accident.
func (s *schema) intendedKeys(m map[string]any, chosen reflect.Type, missing []*Field) map[string]*Field {
	if len(missing) == 0 {
		return nil
	}
	meant, unknown := map[string]*Field{}, s.unknownKeysOf(m, chosen)
	if f := s.kindField(); f != nil { // those of other kinds get another message
		unknown = slices.DeleteFunc(unknown, func(key string) bool { return len(kindsWith(f.Type, key)) > 0 })
	}
	hasOnePairing := len(unknown) == 1 && len(missing) == 1 && missing[0].Type == reflect.TypeFor[string]()
	for _, key := range unknown[:min(len(unknown), MaxProblems)] {
		near := suggest.Word(key, s.Keys(chosen))
		if rewriteHint(key, s.Keys(chosen)) != "" { // that hint names no missing key
			continue
		}
		_, isText := m[key].(string)
		isOnlyChoice := near == "" && isText && hasOnePairing
		if i := slices.IndexFunc(missing, func(f *Field) bool { return f.Key == near || isOnlyChoice }); i >= 0 {
			meant[key] = missing[i]
		}
	}
	return meant
}

// unknownKeys reports the keys of m that the table does not have. meant is the result of intendedKeys.
func (d decoder) unknownKeys(path string, m map[string]any, s *schema, chosen reflect.Type, meant map[string]*Field) {
	kindField := s.kindField()
	for _, key := range s.unknownKeysOf(m, chosen) {
		var others []string
		if kindField != nil {
			others = kindsWith(kindField.Type, key)
		}
		full, allowed := JoinKey(path, key), s.Keys(chosen)
		switch {
		case len(others) > 0 && chosen == nil: // the kind is wrong or missing, so the allowed keys are unknown
		case len(others) > 0:
			d.Add(full, m[key], "applies only to %s %s%s; allowed: %s",
				kindField.Key, strings.Join(others, ", "), rewriteHint(key, allowed), strings.Join(allowed, " "))
		default:
			near := suggest.Word(key, allowed)
			if f := meant[key]; f != nil {
				near = f.Key
			}
			d.unknownKey(path, key, near, m, s, allowed)
		}
	}
}

// unknownKey reports one unknown key. If the key exists only because overrides such as
// --set created it, each of those overrides is reported instead. near is the likely key, or "".
func (d decoder) unknownKey(path, key, near string, m map[string]any, s *schema, allowed []string) {
	full, value := JoinKey(path, key), m[key]
	wrong := []string{full}
	if _, inText := d.Src.Lines[full]; !inText {
		if set := d.Src.setBelow(full); len(set) > 0 {
			wrong = set
		}
	}
	for _, k := range wrong {
		rest, hint := k[len(full):], ""
		if near != "" {
			hint = suggest.Hint(near + rest)
		} else {
			hint = d.hintElsewhere(key, path)
		}
		if full == "topology.links" {
			hint = " (write [[links]] entries at the top level)"
		}
		if rest != "" {
			value = d.Src.Set[k].value
		}
		d.Add(k, value, "is not a key%s; allowed: %s", cmp.Or(rewriteHint(key, allowed), hint), strings.Join(allowed, " "))
	}
	if near == "" || m[near] != nil {
		return
	}
	d.touch(JoinKey(path, near)) // so that later checks don't report it as missing
	if f := s.ByKey[near]; f != nil && !f.Kind {
		d.field(full, m[key], f, reflect.New(f.Type).Elem()) // only to report now what renaming the key would reveal
	}
}
