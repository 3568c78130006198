package schema

import (
	"cmp"
	"reflect"
	"slices"
	"strings"

	"meshsim/internal/text/suggest"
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

// maxUnknownKeys bounds the unknown keys that are named for one table. A file with more is probably no scenario.
const maxUnknownKeys = 20

// ownNetworkHint answers names or links in [topology].
const ownNetworkHint = ` (for your own nodes and links, write only topology.kind = "links", ` +
	`and links = [{ between = ["a", "b"] }] at the top level)`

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

// intendedKeys returns the missing keys that unknown ones may stand for. An unknown key does if it resembles one,
// or if it is the only unknown key, and the only missing one accepts its value.
func (s *schema) intendedKeys(m map[string]any, chosen reflect.Type, missing []*Field) map[string]*Field {
	if len(missing) == 0 {
		return nil
	}
	meant, unknown := map[string]*Field{}, s.unknownKeysOf(m, chosen)
	if f := s.kindField(); f != nil { // those of other kinds get another message
		unknown = slices.DeleteFunc(unknown, func(key string) bool { return len(kindsWith(f.Type, key)) > 0 })
	}
	hasOnePairing := len(unknown) == 1 && len(missing) == 1
	for _, key := range unknown[:min(len(unknown), maxUnknownKeys)] {
		near := suggest.Word(key, s.Keys(chosen))
		if rewriteHint(key, s.Keys(chosen)) != "" { // that hint names no missing key
			continue
		}
		isOnlyChoice := near == "" && hasOnePairing && missing[0].accepts(m[key])
		if i := slices.IndexFunc(missing, func(f *Field) bool { return f.Key == near || isOnlyChoice }); i >= 0 {
			meant[key] = missing[i]
		}
	}
	return meant
}

// onlyKeyFor returns the only key of a table that accepts a value, if it is unset, or else "". It ignores the keys
// that take any text, and bare numbers and booleans, which would fit by accident.
func (s *schema) onlyKeyFor(raw any, m map[string]any) string {
	_, isText := raw.(string)
	if _, isList := raw.([]any); !isText && !isList {
		return ""
	}
	var keys []string
	for _, f := range s.Fields {
		takesAnyText := isText && f.accepts("any_text")
		if !takesAnyText && f.accepts(raw) {
			keys = append(keys, f.Key)
		}
	}
	if len(keys) != 1 || m[keys[0]] != nil {
		return ""
	}
	return keys[0]
}

// unknownKeys reports the keys of m that the table does not have. meant is the result of intendedKeys.
func (d decoder) unknownKeys(path string, m map[string]any, s *schema, chosen reflect.Type, meant map[string]*Field) {
	kindField := s.kindField()
	unknown := s.unknownKeysOf(m, chosen)
	if kindField != nil && chosen == nil { // the kind is wrong or missing, so the keys of any kind may be right
		unknown = slices.DeleteFunc(unknown, func(key string) bool { return len(kindsWith(kindField.Type, key)) > 0 })
	}
	for i, key := range unknown {
		if i == maxUnknownKeys && i < len(unknown)-1 {
			d.Add(JoinKey(path, key), m[key], "is not a key, and neither are %d more in this table", len(unknown)-i-1)
			return
		}
		var others []string
		if kindField != nil {
			others = kindsWith(kindField.Type, key)
		}
		full, allowed := JoinKey(path, key), s.Keys(chosen)
		if len(others) > 0 {
			d.Add(full, m[key], "applies only to %s %s%s; allowed: %s",
				kindField.Key, strings.Join(others, ", "), rewriteHint(key, allowed), strings.Join(allowed, " "))
		} else {
			d.unknownKey(path, key, m, s, allowed, meant[key])
		}
	}
}

// directions returns the hint for an unknown key that resembles none in its table, and the key there that it may
// stand for, if any. missing is its result of intendedKeys.
func (d decoder) directions(path, key string, m map[string]any, s *schema, missing *Field) (hint, near string) {
	elsewhere := d.usagesOfKey(path, key, m[key])
	switch {
	case missing != nil:
		return didYouMean(append([]string{"the missing " + Quote(missing.Key)}, elsewhere...)), missing.Key
	case elsewhere != nil || len(d.Problems) >= MaxProblems:
		return didYouMean(elsewhere), ""
	}
	near = s.onlyKeyFor(m[key], m)
	return suggest.Hint(near), near
}

// unknownKey reports one unknown key. If the key exists only because overrides such as
// --set created it, each of those overrides is reported instead.
func (d decoder) unknownKey(path, key string, m map[string]any, s *schema, allowed []string, missing *Field) {
	near, directions := suggest.Word(key, allowed), ""
	if near == "" && rewriteHint(key, allowed) == "" {
		directions, near = d.directions(path, key, m, s, missing)
	}
	full, value := JoinKey(path, key), m[key]
	wrong := []string{full}
	if _, inText := d.Src.Lines[full]; !inText {
		if set := d.Src.setBelow(full); len(set) > 0 {
			wrong = set
		}
	}
	for _, k := range wrong {
		rest, hint := k[len(full):], directions
		if near != "" && directions == "" {
			hint = suggest.Hint(near + rest)
		}
		if full == "topology.links" {
			hint = ownNetworkHint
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
