package topology

import (
	"cmp"
	"slices"

	"meshsim/netmodel/netfile"
	"meshsim/scenarios/schema"
)

// separatesMedia reports whether a map's tunnels and cables are wires beside its radio links.
func separatesMedia(s *schema.Scenario) bool { return s.Radio != nil && s.Radio.Preset == "wifi" }

// addWires makes wires of a map's tunnels and cables under the Wi-Fi preset, and warns under other radios.
func (c *completer) addWires(network *netfile.Network) {
	if c.s.Radio == nil || !hasWires(network) {
		return
	}
	entries := newLinkEntries(c.s, network)
	firstOnAir := 0 // a line
	for _, l := range network.Links {
		ids := endIDs(network, l.From, l.To)
		there, back := entries.find(ids), entries.find(reversed(ids))
		userChoseRadio := there.PathLoss != nil || back.PathLoss != nil
		switch {
		case !l.Wired, there.Wired, userChoseRadio:
		case separatesMedia(c.s):
			entries.of(ids).Wired, c.changed = true, true
		default:
			firstOnAir = cmp.Or(firstOnAir, l.Line)
		}
	}
	if firstOnAir > 0 {
		c.noteOnLinks("wires_on_air", firstOnAir, `has tunnels or cables, which become radio links and share the channel; `+
			`give them wired = true in [[links]], or use radio.preset = "wifi"`)
	}
}

func hasWires(network *netfile.Network) bool {
	return network != nil && slices.ContainsFunc(network.Links, func(l netfile.Link) bool { return l.Wired })
}

// KeepWires reads a map's tunnels and cables as the Wi-Fi preset would, if the scenario has no radio.
// An import calls it before Draw, because its scenario may get a radio later, when the map is gone.
func (g *Builder) KeepWires(k schema.LinkFile) {
	quiet := NewBuilder(g.Scenario.NewReport(), g.Scenario)
	if g.Scenario.Radio != nil || !hasWires(quiet.readNetwork(k)) {
		return
	}
	g.keepsWires, quiet.keepsWires = true, true
	network := cmp.Or(quiet.readNetwork(k), &netfile.Network{})
	entries := newLinkEntries(g.Scenario, network)
	for _, l := range network.Links {
		if l.Wired {
			entries.of(endIDs(network, l.From, l.To)).Wired = true
		}
	}
}
