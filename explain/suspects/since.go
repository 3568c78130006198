package suspects

import (
	"bytes"
	"maps"
	"reflect"
	"slices"
	"strings"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// ignoredKeys are no suspects. Most don't affect a run, embedded files are compared by their content, and another seed
// would only be luckier.
var ignoredKeys = []string{"seed", "name", "record", "files", "sweep", "fuzz"}

// Since returns the differences of a scenario and its files from an earlier copy.
func Since(s, old *schema.Scenario) ([]*Suspect, error) {
	now, err := tableOf(s)
	if err != nil {
		return nil, err
	}
	was, err := tableOf(old)
	if err != nil {
		return nil, err
	}
	for _, key := range ignoredKeys {
		delete(now, key)
		delete(was, key)
	}
	l := &list{scenario: s}
	oldFiles, err := filesOf(old)
	if err != nil {
		return nil, err
	}
	l.compareTables(nil, now, was)
	if err := l.compareFiles(oldFiles); err != nil {
		return nil, err
	}
	l.compareMaps(old)
	return l.all, nil
}

func filesOf(s *schema.Scenario) (map[string][]byte, error) {
	files := map[string][]byte{}
	for _, ref := range topology.FileReferences(s) {
		data, _, err := topology.ReadTable(s, ref.Name)
		if err != nil {
			return nil, err
		}
		files[ref.Name] = data
	}
	return files, nil
}

func embed(table map[string]any, name string, data []byte) {
	path{"files", name}.set(table, schema.Pack(data))
}

// compareFiles adds a suspect for each changed file.
// An undone key may name a file that only the earlier copy has, so it embeds those.
func (l *list) compareFiles(old map[string][]byte) error {
	files, err := filesOf(l.scenario)
	if err != nil {
		return err
	}
	for _, name := range slices.Sorted(maps.Keys(old)) {
		restore := func(table map[string]any) { embed(table, name, old[name]) }
		switch now, exists := files[name]; {
		case !exists:
			for _, s := range l.all {
				if undo := s.editKeys; undo != nil && bytes.Contains([]byte(s.Reference), []byte(schema.Quote(name))) {
					s.editKeys = func(table map[string]any) {
						undo(table)
						restore(table)
					}
				}
			}
		case !bytes.Equal(now, old[name]):
			l.all = append(l.all, &Suspect{Kind: File, Name: name, File: name, editKeys: restore})
		}
	}
	return nil
}

func (l *list) compareTables(p path, now, was map[string]any) {
	for _, key := range keysOfBoth(now, was) {
		l.compareValues(p.to(key), now[key], was[key])
	}
}

func (l *list) compareValues(p path, now, was any) {
	if reflect.DeepEqual(now, was) {
		return
	}
	nowTable, _ := now.(map[string]any)
	wasTable, _ := was.(map[string]any)
	nowEntries, wasEntries := entriesOf(now), entriesOf(was)
	isSection := len(p) == 1 && len(nowTable)+len(wasTable) > 0 && (now == nil || len(nowTable) > 0) && (was == nil || len(wasTable) > 0)
	switch {
	case p[0] == "each_failure" && (now == nil || was == nil): // the table is invalid without its time
		l.addKey(p, now, was)
	case isSection && nowTable["kind"] == wasTable["kind"]:
		l.compareTables(p, nowTable, wasTable)
	case (now == nil || nowEntries != nil) && (was == nil || wasEntries != nil):
		l.compareEntries(p, nowEntries, wasEntries)
	default:
		l.addKey(p, now, was)
	}
}

// identityKeys tell the entries of a list apart. A name doesn't, since an unnamed entry gets one from its position.
var identityKeys = []string{"id", "between", "kind", "behaviour"}

// compareEntries pairs the entries with the same identity, the most similar first, so that their order doesn't matter.
func (l *list) compareEntries(p path, now, was []map[string]any) {
	hasSameIdentity := func(a, b map[string]any) bool {
		keys := identityKeys
		if p[0] == "links" {
			keys = []string{"between", "from", "to", "where"}
		}
		isRelated := a["name"] == b["name"] || 2*differingKeys(a, b) <= len(keysOfBoth(a, b))
		return isRelated && !slices.ContainsFunc(keys, func(key string) bool { return !reflect.DeepEqual(a[key], b[key]) })
	}
	const maxDifferences = 32 // more than an entry has keys
	partners := make([]map[string]any, len(now))
	was = slices.Clone(was)
	for allowed := 0; allowed <= maxDifferences && len(was) > 0; allowed++ {
		for i, entry := range now {
			if partners[i] != nil {
				continue
			}
			matches := func(old map[string]any) bool {
				return hasSameIdentity(entry, old) && differingKeys(entry, old) <= allowed
			}
			if j := slices.IndexFunc(was, matches); j >= 0 {
				partners[i] = was[j]
				was = slices.Delete(was, j, j+1)
			}
		}
	}
	for i, entry := range now {
		if partners[i] == nil {
			l.addKey(p.to(i), entry, nil)
		} else {
			l.compareTables(p.to(i), entry, partners[i])
		}
	}
	for _, entry := range was {
		s := l.addKey(p.to(len(now)), nil, entry)
		s.Name = p.String()
		s.Line = 0
	}
}

// differingKeys doesn't count the name.
func differingKeys(a, b map[string]any) (count int) {
	for _, key := range keysOfBoth(a, b) {
		if key != "name" && !reflect.DeepEqual(a[key], b[key]) {
			count++
		}
	}
	return count
}

func keysOfBoth(a, b map[string]any) []string {
	keys := slices.Concat(schema.SortedKeys(a), schema.SortedKeys(b))
	slices.Sort(keys)
	return slices.Compact(keys)
}

// compareMaps adds the links that differ, if both scenarios read wired links from a file, and in the same way.
func (l *list) compareMaps(old *schema.Scenario) {
	mapFile, _ := l.scenario.Topology.Kind.(schema.LinkFile)
	whole := slices.IndexFunc(l.all, func(s *Suspect) bool { return s.Name == "topology.path" || s.Kind == File && s.Name == mapFile.Path })
	readsDifferently := slices.ContainsFunc(l.all, func(s *Suspect) bool { return s.Name == "topology.assume" || s.Name == "assume" })
	if whole < 0 || readsDifferently {
		return
	}
	now, was := mapOf(l.scenario), mapOf(withLinkDefaults(old, l.scenario))
	if now == nil || was == nil {
		return
	}
	if rows := rowChangesOf(l.scenario, old, now, was); rows != nil {
		l.all[whole].Kind = WholeMap
		l.compareRows(rows, now, was)
		return
	}
	if !now.applySelections(l.scenario, l.scenario) || !was.applySelections(withLinkDefaults(old, l.scenario), l.scenario) {
		return
	}
	l.all[whole].Kind = WholeMap
	for _, pair := range pairsOf(now, was) {
		l.compareLink(pair, now, was)
	}
}

// withLinkDefaults gives an earlier copy the table [link] of s, whose differences are suspects of their own.
// The copy also gets the files that s embeds for that table and for [[links]], since it must not look for them on the disk.
func withLinkDefaults(old, s *schema.Scenario) *schema.Scenario {
	mixed := *old
	mixed.Link, mixed.Files = s.Link, map[string]string{}
	maps.Copy(mixed.Files, old.Files)
	for _, ref := range topology.FileReferences(s) {
		if packed, isEmbedded := s.Files[ref.Name]; isEmbedded && strings.HasPrefix(ref.Key, "link") {
			mixed.Files[ref.Name] = packed
		}
	}
	return &mixed
}

// compareLink adds a suspect if a link has gained or lost directions, and one for each value that differs.
// A suspect undoes only what it describes.
func (l *list) compareLink(pair ends, now, was *network) {
	isInBoth := func(direction ends) bool { return now.links[direction] != nil && was.links[direction] != nil }
	if now.directions(pair) != was.directions(pair) {
		s := l.addLink(now, pair, func(n *network) {
			for _, direction := range slices.DeleteFunc(pair.both(), isInBoth) {
				n.put(direction, was.selected.links[direction])
			}
		})
		s.Now, s.Reference = now.directions(pair), was.directions(pair)
	}
	for _, f := range linkFields {
		changed := slices.DeleteFunc(pair.both(), func(direction ends) bool {
			return !isInBoth(direction) || now.text(direction, f) == was.text(direction, f)
		})
		if len(changed) == 2 && now.isSymmetric(pair, f) && was.isSymmetric(pair, f) {
			l.addLinkValue(changed, f, now, was)
			continue
		}
		for _, direction := range changed {
			s := l.addLinkValue([]ends{direction}, f, now, was)
			s.Name = direction.directedName()
		}
	}
}

// addLinkValue adds a suspect for a value that has changed alike in some directions of a link.
func (l *list) addLinkValue(directions []ends, f *schema.Field, now, was *network) *Suspect {
	s := l.addLink(now, directions[0], func(n *network) {
		for _, direction := range directions {
			if n.text(direction, f) == now.selected.text(direction, f) { // otherwise [[links]] overrides the map
				n.setValue(direction, f, was.selected.links[direction])
			}
		}
	})
	s.Property = f.Key
	s.Now, s.Reference = now.text(directions[0], f), was.text(directions[0], f)
	return s
}
