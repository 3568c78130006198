package validate

import (
	"reflect"
	"slices"
	"strings"

	"meshsim/internal/core/strategy"
	"meshsim/internal/effective"
	"meshsim/scenarios/build"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
)

// lintNeighbours warns about silent breaks without contacts, and about results that depend on peers that are out of contact.
func lintNeighbours(s *schema.Scenario, r *schema.Report, m *topology.Mesh) {
	rejoins := slices.ContainsFunc(m.Nodes, func(n topology.MeshNode) bool { return n.Joins > 0 })
	if s.Routing.SilentBreaks && !rejoins && len(m.Contacts)+len(s.Mobility) == 0 {
		r.Lint("no_contacts", "routing.silent_breaks", true, "applies only to contact plans and moving nodes, not to faults")
	}
	if effective.CurrentNeighbours(s) {
		return
	}
	const bias = "counts %s as neighbours for the whole run, which distorts %s; set version = 5"
	isPartial := func(c world.Contact) bool { return c.Start > 0 || schema.Duration(c.End) < s.Duration }
	if uses := usesOfNeighbours(s); uses != nil && slices.ContainsFunc(m.Contacts, isPartial) {
		r.Lint("future_contacts", "version", s.Version, bias, "all past and future contacts", strings.Join(uses, " and "))
	}
	if hasFanout(s) && rejoins {
		r.Lint("future_ids", "version", s.Version, bias, "the future ids of adversaries with rejoin_after", "the fanout")
	}
}

// usesOfNeighbours names the parts of a scenario whose results depend on who counts as a neighbour.
func usesOfNeighbours(s *schema.Scenario) (uses []string) {
	add := func(applies bool, name string) {
		if applies {
			uses = append(uses, name)
		}
	}
	add(hasFanout(s), "the fanout")
	add(s.Registry.Start == "neighbours", "registry.start")
	add(s.Handshake.Auto == "neighbours", "handshake.auto")
	add(slices.ContainsFunc(s.Faults, drawsLinks), "faults on random links")
	add(s.Radio != nil && strategy.Of(s.Routing.Strategy).OneHop, "direct routing on radios")
	add(build.Describe(s).SendsMessages || build.HasPrograms(s), "any use of neighbours in your code")
	return uses
}

func hasFanout(s *schema.Scenario) bool {
	return s.Routing.Strategy == "gossip" || s.Routing.Fanout > 0 && !s.Routing.Stores()
}

func drawsLinks(f schema.Fault) bool {
	for _, field := range reflect.ValueOf(f.Kind).Fields() {
		if links, ok := field.Interface().(schema.LinkSet); ok && schema.IsDrawn(links...) {
			return true
		}
	}
	return false
}
