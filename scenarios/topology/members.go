package topology

import (
	"fmt"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/netmodel/netfile"
	"meshsim/scenarios/effective/mention"
	"meshsim/scenarios/schema"
)

// This file selects nodes by the columns of topology.sites.

// nodeTableOf returns the table of the sites, which is empty if there are none.
func nodeTableOf(done *schema.Completion) *labelTable[string] {
	var members netfile.Members
	if done != nil {
		members = done.Members
	}
	return newLabelTable(ofNodes, members.Columns, func(yield func(string, netfile.Settings) bool) {
		for _, row := range members.Rows {
			if !yield(row.ID, row.Labels) {
				return
			}
		}
	})
}

// listSelectedNodes replaces each selection of nodes by their ids, so that all later steps see an ordinary list.
// One that selects nothing stays, and the check of its key reports it.
func (c *completer) listSelectedNodes(done *schema.Completion, linkColumns []string) {
	table := nodeTableOf(done)
	hasSelections := false
	listed := func(names []string, key mention.Key) []string {
		if key.OfLinks || !slices.ContainsFunc(names, isSelection) {
			return names
		}
		hasSelections = true
		for _, name := range names {
			done.UsedColumns = append(done.UsedColumns, schema.SortedKeys(schema.SelectionIn(name))...)
		}
		return withSelected(names, table)
	}
	edited := c.s.Clone()
	edited.Actions = repeatedForSelected(edited.Actions, listed)
	mention.Edit(listed, edited.TablesWithNodeSets()...)
	if hasSelections {
		*c.s, c.changed = *edited, true
	}
	if c.s.EachFailure != nil {
		isOfLinks := func(column string) bool { return !table.has(column) || hasColumn(linkColumns, column) }
		for _, group := range c.s.EachFailure.Groups {
			done.UsedColumns = append(done.UsedColumns, slices.DeleteFunc(columnsOfGroup(group), isOfLinks)...)
		}
	}
}

func isSelection(entry string) bool { return schema.SelectionIn(entry) != nil }

// withSelected returns a list with ids in place of its selections, which may overlap each other and the other names.
func withSelected(names []string, table *labelTable[string]) (all []string) {
	isListed := map[string]bool{}
	for _, name := range names {
		isListed[name] = true
	}
	for _, name := range names {
		var ids []string
		if s := schema.SelectionIn(name); s != nil {
			ids, _ = table.where(s)
		}
		if ids == nil {
			all = append(all, name)
		}
		all = append(all, keepNew(ids, isListed)...)
	}
	return all
}

// repeatedForSelected repeats each action for all combinations of the different nodes that its selections stand for.
func repeatedForSelected(actions []schema.Action, listed mention.Rule) (all []schema.Action) {
	for _, a := range actions {
		var names []string
		mention.Visit(func(name []string, _ mention.Key) { names = append(names, name...) }, &a)
		at := slices.IndexFunc(names, isSelection)
		if at < 0 || isSelection(listed(names[at:at+1], mention.Key{})[0]) {
			all = append(all, a)
			continue
		}
		for _, id := range listed(names[at:at+1], mention.Key{}) {
			if slices.Contains(names, id) {
				continue
			}
			one, rest := a, slices.Replace(slices.Clone(names), at, at+1, id)
			mention.Edit(func([]string, mention.Key) (name []string) {
				name, rest = rest[:1], rest[1:]
				return name
			}, &one)
			all = append(all, repeatedForSelected([]schema.Action{one}, listed)...)
		}
	}
	return all
}

// CheckMembers reports the rows and nodes that would drop out of a selection unnoticed.
func (g *Builder) CheckMembers() {
	done, file := g.Src.Completion, sitesOf(g.Scenario)
	if done == nil || file == "" || g.nodesOpen {
		return
	}
	file = tableName(g.Scenario, file)
	hasPositions := slices.ContainsFunc(done.Members.Rows, func(row netfile.Member) bool { return row.IsPlaced })
	usesColumns := len(done.UsedColumns) > 0
	hasRow := map[string]bool{}
	for _, row := range done.Members.Rows {
		hasRow[row.ID] = true
		if _, isNode := g.positions[row.ID]; !isNode && (usesColumns || !hasPositions) {
			g.PutForeign(diagnostic.Diagnostic{File: file, Line: row.Line, Key: "node", Value: schema.RenderValue(row.ID),
				Message: "has no position, and is no node of the map" + g.Suggest(row.ID)})
		}
	}
	g.checkBlankCells(done, file)
	missing := slices.DeleteFunc(slices.Clone(g.IDs), func(id string) bool { return hasRow[id] })
	if len(missing) > 0 && usesColumns {
		g.PutForeign(diagnostic.Diagnostic{File: file, Message: fmt.Sprintf("has no row for %s: %s; every node needs one, "+
			"since the scenario selects nodes by a column", Plural(len(missing), "node"), schema.Shorten(strings.Join(missing, ", ")))})
	}
}

func (g *Builder) checkBlankCells(done *schema.Completion, file string) {
	for _, column := range done.Members.Columns {
		if !hasColumn(done.UsedColumns, column) {
			continue
		}
		var blank []string
		for _, row := range done.Members.Rows {
			if cellsIn(row.Labels, column) == nil {
				blank = append(blank, row.ID)
			}
		}
		if len(blank) > 0 {
			message := fmt.Sprintf("has no %s for %s, which no value selects: %s",
				schema.Quote(column), Plural(len(blank), "node"), schema.Shorten(strings.Join(blank, ", ")))
			g.PutForeign(diagnostic.Diagnostic{Mistake: column + ":blank", File: file, Warning: true, Message: message})
		}
	}
}
