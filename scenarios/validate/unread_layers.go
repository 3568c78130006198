package validate

import (
	"maps"
	"reflect"
	"slices"
	"strings"
	"sync"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// FindUnread sets Origin.Unread of a valid scenario that is being loaded. Only now is it known which layer has set
// each key: an included file, the scenario's own file, or an override. base is the scenario that the overrides
// change, or nil if the text comes from a file. withoutOverrides returns the scenario as it was before
// the overrides, or nil if that is invalid.
func FindUnread(s *schema.Scenario, m *topology.Mesh, base *schema.Scenario, withoutOverrides func() *schema.Scenario) {
	keys := unread(s, m)
	origin := s.Origin()
	origin.Unread = nil
	if len(keys) == 0 {
		return
	}
	l := newLayers(s, base)
	l.withoutOverrides = sync.OnceValue(withoutOverrides)
	for _, u := range keys {
		origin.Unread = append(origin.Unread, schema.UnreadKey{Key: u.path, Why: u.why, Outcome: l.outcome(u)})
	}
}

// layers knows which keys each layer of a scenario sets.
type layers struct {
	*schema.Origin
	inherited map[string]schema.UnreadOutcome // from the base; nil without one

	inFile, overridden, varied keySet
	withoutOverrides           func() *schema.Scenario
}

// keySet holds keys without their indexes, and the tables around them.
type keySet map[string]bool

// add adds a key, and all keys inside its TOML value.
func (set keySet) add(key string, value any) {
	key = withoutIndexes(key)
	for table, more := key, true; more; {
		set[table] = true
		table, _, more = strings.CutLast(table, ".")
	}
	if table, is := value.(map[string]any); is {
		for name, inner := range table {
			set.add(key+"."+name, inner)
		}
	} else if list := reflect.ValueOf(value); list.Kind() == reflect.Slice {
		for _, entry := range list.Seq2() {
			set.add(key, entry.Interface())
		}
	}
}

func (set keySet) hasSwitchOf(u unreadKey) bool {
	return slices.ContainsFunc(u.switches, func(key string) bool { return set[key] })
}

func newLayers(s, base *schema.Scenario) *layers {
	l := &layers{Origin: s.Origin(), inFile: keySet{}, overridden: keySet{}, varied: keySet{}}
	if base != nil {
		l.inherited = map[string]schema.UnreadOutcome{}
		for _, u := range base.Origin().Unread {
			l.inherited[u.Key] = u.Outcome
		}
	} else if len(l.Included) > 0 {
		for key := range l.Lines {
			if !isBelow(key, "topology") { // every scenario must name one, so that is no choice against an included key
				l.inFile.add(key, nil)
			}
		}
	}
	for key, set := range l.Set {
		l.overridden.add(key, set.Value())
		l.overridden.add(key, set.Replaced()) // replacing a table or list removes its keys
	}
	if s.Sweep != nil {
		for _, v := range s.Sweep.Vary.Keys {
			l.varied.add(v.Key, v.Values)
		}
	}
	return l
}

// wasReported reports whether a key was unread even before the overrides, and not excused.
func (l *layers) wasReported(u unreadKey) bool {
	before := l.withoutOverrides()
	return before != nil && slices.ContainsFunc(before.Origin().Unread, func(old schema.UnreadKey) bool {
		return old.Key == u.path && (old.Outcome == schema.UnreadOwn || old.Outcome == schema.UnreadShared)
	})
}

// outcome is the table of outcomes.
func (l *layers) outcome(u unreadKey) schema.UnreadOutcome {
	_, isInFile := l.Lines[u.path]
	_, isIncluded := l.Included[u.path]
	set := slices.Collect(maps.Keys(l.Set))
	isOverride := l.Overrides(u.path) || slices.ContainsFunc(set, func(key string) bool { return isBelow(key, u.path) })
	replacesTable := slices.ContainsFunc(set, func(key string) bool { return isBelow(u.path, key) })
	removesValue := u.isDefault && (replacesTable || l.Set[u.path].Replaced() != nil)
	switch {
	case removesValue:
		return schema.UnreadExcused
	case isOverride && l.overridden.hasSwitchOf(u):
		return schema.UnreadBesideSwitch
	case isOverride:
		return schema.UnreadOverride
	case l.varied.hasSwitchOf(u) && l.inherited == nil:
		return schema.UnreadInSomeRuns
	case l.overridden.hasSwitchOf(u) && l.wasReported(u):
		return schema.UnreadShared
	case l.overridden.hasSwitchOf(u):
		return schema.UnreadExcused
	case l.inherited != nil:
		return l.inherited[u.path]
	case l.Reloaded:
		return schema.UnreadExcused
	case isIncluded && l.inFile.hasSwitchOf(u):
		return schema.UnreadExcused
	case isInFile && !u.lacksOnlyTraffic:
		return schema.UnreadOwn
	case isInFile, isIncluded, isBelow(u.path, "node"), isBelow(u.path, "links"): // the columns of tables add to these lists
		return schema.UnreadShared
	}
	return schema.UnreadExcused // a default that depends on other keys, or on the file's version
}
