package validate

import (
	"slices"

	"meshsim/scenarios/assemble"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// lintPacingRate warns about a trust.pacing_rate that no node uses.
func lintPacingRate(b *assemble.Builder, r *schema.Report) {
	const key = "trust.pacing_rate"
	isWire := func(l topology.MeshLink) bool { return !l.Radio }
	switch s := b.Scenario; {
	case s.Trust.PacingRate == 0:
	case !effective.Paces(s):
		r.Lint("no_pacing", key, nil, "has no effect without pacing; set trust.pacing = true")
	case !b.Meets():
		r.Lint("no_trust", key, nil, "has no effect, because the scenario has no handshakes, facts or claims")
	case b.Mesh.Radio != nil && !slices.ContainsFunc(b.Mesh.Links, isWire):
		r.Lint("no_wires", key, nil, "has no effect, because it applies to wires and all links are radio links")
	}
}
