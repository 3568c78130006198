package rerun

import (
	"fmt"
	"reflect"
	"strings"

	"meshsim/internal/output/human"
	"meshsim/scenarios/internal/edit"
	"meshsim/scenarios/schema"
)

// describeFault says when a fault acts, and on what.
func describeFault(f *schema.Fault) string {
	text := fmt.Sprintf("%s %q %s", schema.KindName(f.Kind), f.Name, period(f.At, f.Until, f.Every))
	keys := []string{f.KindKeys()}
	for _, k := range edit.Settings(&schema.Scenario{Faults: []schema.Fault{*f}}) { // KindKeys omits tables, such as set
		if key, isOwn := strings.CutPrefix(k.Key, "fault[0]."); isOwn && strings.Contains(key, ".") && !k.IsDefault() {
			keys = append(keys, key+" = "+schema.FormatValue(reflect.Indirect(k.Value)))
		}
	}
	if keys = where(keys, func(key string) bool { return key != "" }); len(keys) > 0 {
		text += ": " + human.ClipBytes(strings.Join(keys, ", "), maxDetailBytes)
	}
	return text
}

// startOf returns when an adversary begins, by true time or else by its own clock.
func startOf(a *schema.Adversary) schema.Duration {
	if a.At != nil {
		return *a.At
	}
	return a.Start
}

func describeAdversary(a *schema.Adversary) string {
	text := fmt.Sprintf("adversary %s %s", schema.KindName(a.Behaviour), period(startOf(a), max(a.Until, a.Stop), a.Every))
	if len(a.Nodes.IDs) == 0 {
		return text
	}
	nodes := strings.Join(a.Nodes.IDs, ", ")
	if spared, others := schema.Excepted(a.Nodes.IDs); others {
		nodes = "all nodes but " + strings.Join(spared, ", ")
	}
	return text + ", on " + human.ClipBytes(nodes, maxDetailBytes)
}

func period(from, until, every schema.Duration) string {
	text := fmt.Sprintf("from %v", from)
	if until > 0 {
		text += fmt.Sprintf(" to %v", until)
	}
	if every > 0 {
		text += fmt.Sprintf(", every %v", every)
	}
	return text
}
