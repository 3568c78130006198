package campaign

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"meshsim/internal/fuzz/nemesis"
	"meshsim/scenarios/expect"
	"meshsim/scenarios/schema"
)

// advise adds to a report when its faults end, and which expectations ask too much of any protocol.
func (c *Campaign) advise(r *Report) {
	model, err := nemesis.NewModel(c.withFaultKinds(c.Scenario))
	if err != nil { // checkFaults has reported it
		return
	}
	f, end := r.Faults, schema.FormatDuration(model.Until)
	f.EndNS = int64(model.Until)
	crashes := f.Injected["crash_keep_state"]+f.Injected["crash_lose_state"] > 0
	for _, x := range c.Scenario.Expects {
		expression := cmp.Or(x.Always, x.Eventually, x.Stays, x.Within, x.Settles, x.AtEnd)
		name := cmp.Or(x.Name, expression)
		add := func(text string) {
			advice := fmt.Sprintf("%q %s", name, text)
			f.Advice = append(f.Advice, advice)
			for i := range r.Signatures {
				if found := &r.Signatures[i]; found.id.Name == name && found.id.Expr == expression {
					found.Hints = append(found.Hints, advice)
				}
			}
		}
		if x.By > 0 && x.By <= model.Until {
			add("is due at " + schema.FormatDuration(x.By) + ", but faults last until " + end + "; raise its by, or lower fuzz.heal_by")
		}
		if r.Failed == 0 {
			continue
		}
		names := expect.NamesIn(expression)
		if slices.ContainsFunc(names, isRatioOfWholeRun) {
			add("counts the messages that faults destroy; to check recovery, use last(…).traffic with a window that starts after " + end)
		} else if appliesBefore(&x, model.Until) && slices.ContainsFunc(names, needsConnectivity) {
			add("must hold even during faults; to check recovery, use settles with a by after " + end)
		}
		if crashes && slices.ContainsFunc(names, countsUnsent) {
			add("counts the messages that a crashed node can't send; to keep senders running, list them in fuzz.spare")
		}
	}
}

// appliesBefore reports whether an expectation may have to hold continuously before a time.
func appliesBefore(x *schema.Expect, t time.Duration) bool {
	return x.Always != "" && x.While == "" || x.Stays != "" && x.From <= t || x.Settles != "" && x.After != ""
}

// isOfWholeRun reports whether a name is a traffic metric with one of the keys, and has no window.
func isOfWholeRun(name string, keys ...string) bool {
	path := strings.Split(strings.TrimPrefix(name, "node()."), ".")
	return path[0] == "traffic" && slices.Contains(keys, path[len(path)-1])
}

func isRatioOfWholeRun(name string) bool {
	return isOfWholeRun(name, "availability", "delivery_ratio", "loss", "in_time()")
}

func countsUnsent(name string) bool { return isOfWholeRun(name, "availability", "due", "unsent") }

func needsConnectivity(name string) bool {
	states := []string{"route().up", "session().up", "node().up", "routing.reachability", "routing.converged", "routing.honest.converged"}
	return slices.Contains(states, name) || strings.HasPrefix(name, "last().")
}
