package validate

import (
	"slices"
	"strconv"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/internal/text/human"
	"meshsim/internal/text/warnname"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

const noEffect = "no_effect"

// NameOfUnread returns the name by which allow_warnings accepts an unread key.
func NameOfUnread(key string) string { return warnname.OfLint(key, noEffect) }

// UnreadMessage returns the text of an error or warning about an unread key, which follows the key.
func UnreadMessage(u schema.UnreadKey) string { return "has no effect: " + u.Why }

// acceptsUnread reports whether an entry of allow_warnings names a key or a table around it. The index of an
// entry and the word for the mistake don't matter.
func acceptsUnread(s *schema.Scenario, key string) bool {
	key = withoutIndexes(key)
	return slices.ContainsFunc(s.AllowWarnings, func(entry string) bool {
		rest, isLint := strings.CutPrefix(entry, "scenario:")
		named, _, _ := strings.Cut(withoutIndexes(rest), ":")
		return isLint && (named == key || isBelow(key, named))
	})
}

// unaccepted returns the keys of Origin.Unread with one of the outcomes, unless allow_warnings accepts them.
func unaccepted(s *schema.Scenario, outcomes ...schema.UnreadOutcome) (keys []schema.UnreadKey) {
	for _, u := range s.Origin().Unread {
		if slices.Contains(outcomes, u.Outcome) && !acceptsUnread(s, u.Key) {
			keys = append(keys, u)
		}
	}
	return keys
}

// firstOfEach keeps one key for all entries of a list that have it.
func firstOfEach(keys []schema.UnreadKey) []schema.UnreadKey {
	seen := map[string]bool{}
	return slices.DeleteFunc(keys, func(u schema.UnreadKey) bool {
		key := withoutIndexes(u.Key)
		isRepeated := seen[key]
		seen[key] = true
		return isRepeated
	})
}

// splitByUse divides keys into those that are still unread, and those that edits or Go code have since put to use or removed.
func splitByUse(s *schema.Scenario, m *topology.Mesh, keys []schema.UnreadKey) (still, others []schema.UnreadKey) {
	if len(keys) == 0 {
		return nil, nil
	}
	isUnread := map[string]bool{}
	for _, u := range unread(s, m) {
		isUnread[u.path] = true
	}
	for _, u := range keys {
		if isUnread[u.Key] {
			still = append(still, u)
		} else {
			others = append(others, u)
		}
	}
	lines := map[string][]string{} // by key, without indexes
	for _, u := range still {
		if _, line := s.NewReport().Place(u.Key); u.Outcome == schema.UnreadOwn && line > 0 {
			lines[withoutIndexes(u.Key)] = append(lines[withoutIndexes(u.Key)], strconv.Itoa(line))
		}
	}
	still = firstOfEach(still)
	for i, u := range still {
		if found := slices.Compact(lines[withoutIndexes(u.Key)]); found != nil {
			still[i].Why += " (line " + human.List(found, 8) + ")"
		}
	}
	return still, others
}

// UntestedKeys returns the unread keys that make a run vacuous, and those that would, if this run didn't read them.
func UntestedKeys(s *schema.Scenario, m *topology.Mesh) (unread, read []schema.UnreadKey) {
	return splitByUse(s, m, unaccepted(s, schema.UnreadOwn, schema.UnreadOverride))
}

// UntestedKeyWarnings foretells UntestedKeys for a scenario that has just been loaded.
func UntestedKeyWarnings(s *schema.Scenario) []diagnostic.Diagnostic {
	r := s.NewReport()
	for _, u := range firstOfEach(unaccepted(s, schema.UnreadOwn)) {
		r.Lint(noEffect, u.Key, nil, "makes the run vacuous, because it %s", UnreadMessage(u))
	}
	return r.Problems
}

func warnOfUnread(s *schema.Scenario, r *schema.Report, m *topology.Mesh) {
	still, _ := splitByUse(s, m, unaccepted(s, schema.UnreadShared, schema.UnreadBesideSwitch))
	for _, u := range still {
		r.Lint(noEffect, u.Key, nil, "%s", UnreadMessage(u))
	}
}

// RefuseUnread returns an error of type schema.Errors if no run would read an override of a scenario that has just been loaded.
func RefuseUnread(s *schema.Scenario) error {
	r := s.NewReport()
	for _, u := range firstOfEach(unaccepted(s, schema.UnreadOverride)) {
		r.Add(u.Key, nil, "%s", UnreadMessage(u))
	}
	_, err := r.Result()
	return err
}

// UnreadOverrides returns the overrides that the scenario doesn't read or accept.
func UnreadOverrides(s *schema.Scenario) []schema.UnreadKey {
	return unaccepted(s, schema.UnreadOverride, schema.UnreadBesideSwitch)
}

// IsUnread reports whether a key was unread when the scenario was loaded.
func IsUnread(s *schema.Scenario, key string) bool {
	return slices.ContainsFunc(s.Origin().Unread, func(u schema.UnreadKey) bool { return u.Key == key })
}

// ToleratedKeys returns the unread keys that don't make a run vacuous only because of the layer that set them.
// It returns nil for a failure file, which tolerates all keys.
func ToleratedKeys(s *schema.Scenario) (keys []string) {
	if s.Record != nil {
		return nil
	}
	for _, u := range unaccepted(s, schema.UnreadExcused, schema.UnreadShared, schema.UnreadBesideSwitch) {
		keys = append(keys, u.Key)
	}
	return keys
}
