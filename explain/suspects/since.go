package suspects

import (
	"bytes"
	"maps"
	"reflect"
	"slices"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// ignoredKeys are no suspects. Most don't affect a run, embedded files are compared by their content, and another seed
// would only be luckier.
var ignoredKeys = []string{"seed", "name", "record", "files", "sweep", "fuzz"}

// Since returns the differences of a scenario and its files from an earlier copy.
func Since(s, old *schema.Scenario) (*List, error) {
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
	l := &List{scenario: s}
	oldFiles, err := filesOf(old)
	if err != nil {
		return nil, err
	}
	if l.compareMaps(old, oldFiles) { // its keys are a part of the map
		for _, table := range []map[string]any{now, was} {
			delete(table, "topology")
		}
	}
	l.compareTables(nil, now, was)
	return l, l.compareFiles(oldFiles)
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

// compareFiles adds a suspect for each changed file other than a map whose links were compared.
// An undone key may name a file that only the earlier copy has, so it embeds those.
func (l *List) compareFiles(old map[string][]byte) error {
	files, err := filesOf(l.scenario)
	if err != nil {
		return err
	}
	mapFile, _ := l.scenario.Topology.Kind.(schema.LinkFile)
	for _, name := range slices.Sorted(maps.Keys(old)) {
		restore := func(table map[string]any) { embed(table, name, old[name]) }
		switch now, exists := files[name]; {
		case !exists:
			for _, s := range l.All {
				if undo := s.editKeys; undo != nil && bytes.Contains([]byte(s.Reference), []byte(schema.Quote(name))) {
					s.editKeys = func(table map[string]any) {
						undo(table)
						restore(table)
					}
				}
			}
		case name == mapFile.Path && l.restoreMap != nil:
		case !bytes.Equal(now, old[name]):
			l.All = append(l.All, &Suspect{Kind: File, Name: name, File: name, editKeys: restore})
		}
	}
	return nil
}

func (l *List) compareTables(p path, now, was map[string]any) {
	keys := slices.Concat(slices.Collect(maps.Keys(now)), slices.Collect(maps.Keys(was)))
	slices.Sort(keys)
	for _, key := range slices.Compact(keys) {
		l.compareValues(p.to(key), now[key], was[key])
	}
}

func (l *List) compareValues(p path, now, was any) {
	if reflect.DeepEqual(now, was) {
		return
	}
	nowTable, _ := now.(map[string]any)
	wasTable, _ := was.(map[string]any)
	nowEntries, wasEntries := entriesOf(now), entriesOf(was)
	isSection := len(p) == 1 && len(nowTable)+len(wasTable) > 0 && (now == nil || len(nowTable) > 0) && (was == nil || len(wasTable) > 0)
	switch {
	case isSection && nowTable["kind"] == wasTable["kind"]:
		l.compareTables(p, nowTable, wasTable)
	case (now == nil || nowEntries != nil) && (was == nil || wasEntries != nil):
		l.compareEntries(p, nowEntries, wasEntries)
	default:
		l.addKey(p, now, was)
	}
}

// identityKeys tell the entries of a list apart.
var identityKeys = []string{"id", "name", "between", "kind", "behaviour"}

// compareEntries pairs equal entries first, and then those with the same identity, so that their order doesn't matter.
func (l *List) compareEntries(p path, now, was []map[string]any) {
	hasSameIdentity := func(a, b map[string]any) bool {
		keys := identityKeys
		if p[0] == "links" {
			keys = []string{"between", "from", "to"}
		}
		return !slices.ContainsFunc(keys, func(key string) bool { return !reflect.DeepEqual(a[key], b[key]) })
	}
	isEqual := func(a, b map[string]any) bool { return reflect.DeepEqual(a, b) }
	partners := make([]map[string]any, len(now))
	was = slices.Clone(was)
	for _, matches := range []func(a, b map[string]any) bool{isEqual, hasSameIdentity} {
		for i, entry := range now {
			j := slices.IndexFunc(was, func(old map[string]any) bool { return partners[i] == nil && matches(entry, old) })
			if j >= 0 {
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

// compareMaps adds the links that differ. It reports false unless both scenarios read wired links from a file.
func (l *List) compareMaps(old *schema.Scenario, oldFiles map[string][]byte) bool {
	withSameDefaults := *old
	withSameDefaults.Link = l.scenario.Link
	now, was := mapOf(l.scenario), mapOf(&withSameDefaults)
	if now == nil || was == nil {
		return false
	}
	before := len(l.All)
	for _, pair := range pairsOf(now, was) {
		l.compareLink(pair, now, was)
	}
	if len(l.All) == before {
		return false
	}
	oldTable, _ := tableOf(old) // Since has read it
	l.restoreMap = func(table map[string]any) {
		path{"topology"}.set(table, oldTable["topology"])
		kind := old.Topology.Kind.(schema.LinkFile)
		for _, name := range []string{kind.Path, kind.Sites} {
			if name != "" {
				embed(table, name, oldFiles[name])
			}
		}
	}
	return true
}

// compareLink adds a suspect for a link that has other directions, or else one for each value that differs.
func (l *List) compareLink(pair ends, now, was *network) {
	if now.directions(pair) != was.directions(pair) {
		s := l.addLink(now, pair, func(n *network) {
			for _, direction := range pair.both() {
				n.put(direction, was.links[direction])
			}
		})
		s.Now, s.Reference = now.directions(pair), was.directions(pair)
		return
	}
	for _, f := range linkFields {
		differs := func(direction ends) bool { return now.text(direction, f) != was.text(direction, f) }
		i := slices.IndexFunc(pair.both(), differs)
		if i < 0 {
			continue
		}
		s := l.addLink(now, pair.both()[i], func(n *network) {
			for _, direction := range pair.both() {
				if n.text(direction, f) == now.text(direction, f) { // otherwise [[links]] overrides the map
					n.setValue(direction, f, was.links[direction])
				}
			}
		})
		s.Property = f.Key
		s.Now, s.Reference = now.text(pair.both()[i], f), was.text(pair.both()[i], f)
	}
}
