package cli

import (
	"strings"
	"testing"

	"meshsim/scenarios/campaign"
	"meshsim/selfcheck"
	"meshsim/trace/observe"
)

// oraclePage lists what `fuzz` asks of each run, and which rules of the protocols that is
// about.
func oraclePage(t *testing.T) string {
	p := newPage(t, "Oracles", "An oracle is a rule that holds for any scenario. `meshsim fuzz` checks [those that apply](../spec/fuzzing.md#skipped-oracles) as well as the [invariants](invariants.md). A clean link has no loss, corruption, MTU or bandwidth limit, and a clean radio has no collisions or limits either.")
	p.text("\n## Custom code\n\nThese oracles apply to any protocol. `recovers` and `rests` check only custom nodes.")
	p.table("oracle", "rule")
	ofUsers := map[string]bool{}
	for _, o := range campaign.Oracles() {
		ofUsers[o.Name] = true
		p.row(code(o.Name), o.Doc)
	}
	for _, group := range []struct {
		judges       campaign.Judged
		title, about string
	}{
		{campaign.AnyNodes, "Self-checks of the network", "These oracles look for bugs in meshsim's links, faults and metrics."},
		{campaign.BuiltInNodes, "Self-checks of built-in nodes", "These oracles look for bugs in the built-in [protocols](../spec/protocols.md)."},
	} {
		p.text("\n## %s\n\n%s", group.title, group.about)
		p.table("oracle", "rule")
		for _, o := range selfcheck.Oracles() {
			if o.Judges == group.judges && !ofUsers[o.Name] {
				p.row(code(o.Name), o.Doc)
			}
		}
	}
	p.text("\n## Rules of the protocols\n\nThese tables list the oracles and invariants that check each rule in " +
		"[Protocols](../spec/protocols.md), [Links](../spec/links.md) and [Radios](../spec/radio.md), by rule id. A " +
		"dash means that no check runs during a simulation.")
	section := ""
	for _, w := range campaign.Watched {
		if w.Section != section {
			section = w.Section
			p.text("\n### %s", section)
			p.table("rule", "checked by")
		}
		p.row(w.Rule, watchers(w.By))
	}
	return p.String()
}

// watchers lists oracles and invariants.
func watchers(names string) string {
	var all []string
	for _, name := range strings.Fields(names) {
		text := code(name)
		for _, i := range observe.InvariantDocs {
			if i.Name == name {
				text = "invariant " + text
			}
		}
		all = append(all, text)
	}
	if len(all) == 0 {
		return "–"
	}
	return strings.Join(all, ", ")
}
