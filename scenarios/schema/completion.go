package schema

import (
	"reflect"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/netmodel/netfile"
)

// Completion records what the columns of a scenario's files have added to its entries.
type Completion struct {
	Problems []diagnostic.Diagnostic // of the files that no later step reads
	Used     []string                // the assumptions that had a bearing on these files

	// FlowDefaults lists the keys of traffic entries, such as traffic[0].stop, that a row of their table lacks and takes.
	FlowDefaults map[string]bool

	// FlowRows has the rows that have become traffic entries, by the names of those.
	FlowRows map[string]FlowRow

	Members     netfile.Members // the rows of topology.sites
	UsedColumns []string        // those of Members by which the scenario selects nodes

	before, after *Scenario // nil if the files have added nothing
}

// Complete calls add, which replaces lists with longer ones, or selections with names, and
// reports whether it has. The scenario's text remains as it was written, so that it goes on following its files.
func (s *Scenario) Complete(add func(c *Completion) bool) {
	c, before := &Completion{}, *s
	if add(c) {
		s.origin.noTinyRatios = false // a column may have one
		c.before, c.after = before.Clone(), s.Clone()
	}
	s.origin.Completion = c
}

// AsWritten returns the scenario without the entries that its files have added. It keeps any that the
// files may no longer give, because the scenario has been changed since.
func (s *Scenario) AsWritten() *Scenario {
	c := s.origin.Completion
	if c == nil || c.before == nil {
		return s
	}
	written := *s
	sameTraffic := reflect.DeepEqual(s.Traffic, c.after.Traffic)
	if sameTraffic {
		written.Traffic = c.before.Traffic
	}
	graph := func(s *Scenario) []any { return []any{s.Topology, s.Mobility, s.Nodes, s.Links} }
	if reflect.DeepEqual(graph(s), graph(c.after)) {
		written.Nodes, written.Links = c.before.Nodes, c.before.Links
		if sameTraffic && slices.Equal(s.Assume, c.after.Assume) {
			written.Assume = c.before.Assume // the files still give their time zero
		}
		if len(c.UsedColumns) > 0 {
			before, after := c.before.TablesWithNodeSets(), c.after.TablesWithNodeSets()
			for i, table := range written.TablesWithNodeSets() {
				if reflect.DeepEqual(table, after[i]) {
					reflect.ValueOf(table).Elem().Set(reflect.ValueOf(before[i]).Elem())
				}
			}
		}
	}
	return &written
}

// TablesWithNodeSets returns pointers to the tables in which a where can select nodes.
func (s *Scenario) TablesWithNodeSets() []any {
	return []any{&s.Trust, &s.NodeDefaults, &s.Nodes, &s.Mobility, &s.Knowledge, &s.Traffic, &s.Faults, &s.Adversaries, &s.Actions, &s.Fuzz, &s.EachFailure}
}

// WrittenTraffic returns the name that the user wrote for a traffic entry. That is the entry's own name,
// unless it was made from a row of a table, and is therefore called TABLE-ROW.
func (s *Scenario) WrittenTraffic(name string) string {
	c := s.origin.Completion
	if c == nil || c.before == nil {
		return name
	}
	table, _, _ := strings.CutLast(name, "-")
	isWritten := slices.ContainsFunc(c.before.Traffic, func(t Traffic) bool { return t.Name == name })
	isOfTable := slices.ContainsFunc(c.before.Traffic, func(t Traffic) bool { return t.Name == table && t.File != "" })
	if isOfTable && !isWritten {
		return table
	}
	return name
}

// SetKey decodes a value into one key of an entry such as *Node, or of the entry's kind. It returns the
// problem if the key doesn't take the value, and then leaves the entry as it was.
func SetKey(entry any, key string, raw any) (problem string) {
	table := reflect.ValueOf(entry).Elem()
	f, d := Schemas[table.Type()].ByKey[key], decoder{&Report{Src: &Origin{}}}
	if f == nil {
		return setKeyOfKind(table, key, raw)
	}
	value := reflect.New(f.Type).Elem()
	if !f.Kind {
		d.field(key, raw, f, value)
	} else if kind := d.kind(key, raw, f); kind != nil {
		row := reflect.New(kind).Elem()
		d.table("", nil, row)
		value.Set(row)
	}
	if len(d.Problems) > 0 {
		return d.Problems[0].Message
	}
	table.Field(f.Index).Set(value)
	return ""
}

func setKeyOfKind(table reflect.Value, key string, raw any) (problem string) {
	field := table.Field(Schemas[table.Type()].kindField().Index)
	kind := reflect.New(field.Elem().Type())
	if Schemas[kind.Type().Elem()].ByKey[key] == nil {
		return "doesn't apply to the kind " + KindName(field.Interface())
	}
	kind.Elem().Set(field.Elem())
	problem = SetKey(kind.Interface(), key, raw)
	field.Set(kind.Elem())
	return problem
}

// FlowRow is the place of a row in a table of flows.
type FlowRow struct {
	File string
	Line int
}
