package topology

import (
	"fmt"
	"slices"

	"meshsim/internal/diagnostic"
	"meshsim/scenarios/schema"
)

// Untimed returns the wired links that take link.latency, although a map or link.geo could have given them one.
func (m *Mesh) Untimed() []Ends { return m.untimed }

// MissingLatencies returns the links whose latency is only the default, because nothing has given them one.
func (m *Mesh) MissingLatencies() []Ends {
	if len(m.untimed) == 0 || m.scenario.Link.Latency.Kind != nil {
		return nil
	}
	return m.untimed
}

func (g *Builder) untimed(m *Mesh) (links []Ends) {
	if !g.Scenario.DerivesLatencies() {
		return nil
	}
	for i := range g.Links {
		if d := &g.Links[i]; !d.Timed {
			links = append(links, g.endsIn(m, d.Ends))
		}
	}
	slices.SortFunc(links, CompareEnds)
	return links
}

// tellUntimed warns that links have the default latency, if a map is read without a scenario.
func (g *Builder) tellUntimed(name string) {
	s := g.Scenario
	isBareMap := g.Src.Name == "" && s.Radio == nil && len(s.Files) == 0
	if !isBareMap || s.Link.Geo || s.Link.Latency.Kind != nil {
		return
	}
	untimed := 0
	for i := range g.Links {
		if !g.Links[i].Timed {
			untimed++
		}
	}
	if untimed > 0 {
		usual := schema.FormatDuration(schema.DefaultLatency)
		g.Report.PutForeign(diagnostic.Diagnostic{Mistake: "no_latency", File: tableName(s, name), Warning: true,
			Message: fmt.Sprintf("%d of %d link directions have no latency; assuming %s", untimed, len(g.Links), usual)})
	}
}
