package suspects

import (
	"fmt"
	"slices"
	"time"

	"meshsim/scenarios/mapstarter"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// Unusual returns the entries of a scenario that differ from what "scenario new" would write for its map, or else from
// their defaults, and the links that differ from the map's usual ones. isSetting selects the keys that may be undone.
// Faults, adversaries and expectations are the test itself, and so no suspects.
func Unusual(s *schema.Scenario, isSetting func(key string) bool) ([]*Suspect, error) {
	now, err := tableOf(s)
	if err != nil {
		return nil, err
	}
	l := &list{scenario: s, table: now}
	links := mapOf(s)
	var starter map[string]any
	if links != nil {
		starter = starterOf(s)
	} else if HasInlineMap(s) {
		links = inlineMapOf(s)
	}
	if links != nil {
		l.addUnusualLinks(links)
	} else if exceptions := inlineMapOf(s); exceptions != nil && len(s.Links) > 0 { // a generated shape has no slips
		l.addUnusualValues(exceptions)
	}
	l.addSettings(nil, now, starter, isSetting)
	routing, _ := now["routing"].(map[string]any)
	if usual, _ := starter["routing"].(map[string]any); routing["max_hops"] == nil && usual != nil {
		l.addKey(path{"routing", "max_hops"}, nil, usual["max_hops"]) // the default suits few maps
	}
	for i, entry := range entriesOf(now["traffic"]) {
		l.addHeavyTraffic(path{"traffic", i}, &s.Traffic[i], entry)
	}
	return l.all, nil
}

// starterOf returns the keys of the starter for a scenario's map, or nil if there is none.
func starterOf(s *schema.Scenario) map[string]any {
	bare := *s
	bare.Links, bare.Adversaries = nil, nil
	m, err := topology.New(&bare)
	if err != nil {
		return nil
	}
	starter := mapstarter.Starter{Map: mapstarter.Map{ETX: mapstarter.NeedsETX(m)}}
	if starter.Plan(m) != nil {
		return nil
	}
	text, _ := starter.TOML() // then the table is empty
	table, _, _, _ := schema.ParseTOML(string(text))
	return table
}

func (l *list) addSettings(p path, now, starter map[string]any, isSetting func(string) bool) {
	for _, key := range schema.SortedKeys(now) {
		at := p.to(key)
		if isSetting(at.String()) {
			if schema.FormatRaw(now[key]) != schema.FormatRaw(starter[key]) {
				l.addKey(at, now[key], starter[key])
			}
			continue
		}
		if inner, isTable := now[key].(map[string]any); isTable {
			usual, _ := starter[key].(map[string]any)
			l.addSettings(at, inner, usual, isSetting)
		}
		for i, entry := range entriesOf(now[key]) {
			l.addSettings(at.to(i), entry, nil, isSetting)
		}
	}
}

const (
	usualInterval = time.Second // between the messages of a source

	// Flows of up to ten messages a second, each of one Ethernet frame, are common.
	commonInterval = 100 * time.Millisecond
	commonSize     = 1500
)

// addHeavyTraffic adds the sizes and the rate of a flow that exceed the usual ones.
func (l *list) addHeavyTraffic(p path, flow *schema.Traffic, entry map[string]any) {
	add := func(key string, surprise float64, doubt string, usual any) {
		s := l.addKey(p.to(key), entry[key], usual)
		s.Reference, s.Surprise, s.Doubt = "", surprise, fmt.Sprintf("%s of flow %q", doubt, flow.Name)
	}
	if size, isFixed := flow.Size.Kind.(schema.FixedSize); isFixed && size.Bytes > commonSize {
		add("size", float64(size.Bytes)/float64(schema.UsualSize()), "the large messages", nil)
	}
	if size, isFixed := entry["reply_size"].(int64); isFixed && size > commonSize {
		add("reply_size", float64(size)/float64(schema.UsualSize()), "the large replies", nil)
	}
	if entry["interval"] != nil && flow.Interval < commonInterval {
		add("interval", float64(usualInterval)/float64(flow.Interval), "the high rate", usualInterval.String())
	}
	if entry["rate"] != nil {
		num, den := flow.Rate.Gap()
		if gap := float64(num) / float64(den); gap < float64(commonInterval) {
			add("rate", float64(usualInterval)/gap, "the high rate", "1/s")
		}
	}
}

// downForGood returns the named nodes that the test itself takes out: those that crash permanently, and the adversaries.
func downForGood(s *schema.Scenario) (ids []string) {
	m, err := topology.New(s)
	if err != nil {
		return nil
	}
	for _, f := range s.Faults {
		if crash, isCrash := f.Kind.(schema.NodeCrash); isCrash && f.IsEndless(s.Duration) {
			ids = append(ids, m.IDsOf(m.Named(crash.Nodes))...)
		}
	}
	for _, a := range s.Adversaries {
		ids = append(ids, m.IDsOf(m.Named(a.Nodes.IDs))...)
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}
