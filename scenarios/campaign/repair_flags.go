package campaign

import (
	"fmt"
	"slices"
	"strings"

	"meshsim/explain/fixes"
	"meshsim/internal/text/human"
	"meshsim/internal/text/shell"
	"meshsim/scenarios/schema"
)

// RepairFlags returns the flags that apply a repair to the user's scenario, quoted for a shell. It returns "" if they would
// hold a placeholder for a fault or a value, leave the expectation with nothing to check, or merely remove all faults.
func RepairFlags(r *Repair) string {
	isVoid := slices.ContainsFunc(r.Causes, func(c Cause) bool { return c.StandIn || c.NoSubject || c.Suspect })
	if isVoid || slices.Contains(repairOverrides(r), "fault=[]") {
		return ""
	}
	return setFlags(repairOverrides(r))
}

// repairOverrides returns the arguments of --set that apply a repair to the user's scenario.
func repairOverrides(r *Repair) []string {
	if r.Original != "" {
		return r.OriginalSet
	}
	return r.Set
}

func setFlags(overrides []string) string {
	var words []string
	for _, set := range overrides {
		words = append(words, "--set", shell.Quote(set))
	}
	return strings.Join(words, " ")
}

// flagsForShrunkFile returns the line that applies a change to a shrunk scenario, unless the original's flags do.
func flagsForShrunkFile(r *Repair) []string {
	hasBoth := r.OriginalSet != nil && len(r.Set) > 0
	if !hasBoth || RepairFlags(r) == "" || slices.Equal(r.Set, r.OriginalSet) {
		return nil
	}
	return []string{"that is for the original scenario; the shrunk one needs " + setFlags(r.Set)}
}

// howToApply describes the flags of a change to s. --set can't delete anything, so such flags list what stays instead.
func howToApply(s *schema.Scenario, r *Repair) []string {
	removesOnly := func(kind string) bool {
		return r.all(func(c Cause) bool { return c.Kind == kind && c.PassesWith == "" })
	}
	replacesTable := slices.ContainsFunc(repairOverrides(r), func(set string) bool {
		_, value, _ := strings.Cut(set, "=")
		return strings.HasPrefix(value, "{")
	})
	add := "add " + RepairFlags(r)
	switch {
	case removesOnly(fixes.Fault) && len(s.Faults) > len(r.Causes):
		return []string{"to try it, keep only the other faults: " + add}
	case removesOnly(fixes.Adversary) && len(s.Adversaries) > len(r.Causes):
		return []string{"to try it, keep only the other adversaries: " + add}
	case removesOnly(fixes.Setting) && replacesTable:
		return []string{"to try it, remove " + removedSettings(s, r)}
	case removesOnly(fixes.Link) && replacesTable:
		return []string{"to try it, " + add, "the braces replace a whole table, so the keys that they omit return to their defaults"}
	}
	return []string{"to try it, " + add}
}

// removedSettings names the settings that a change deletes from s.
func removedSettings(s *schema.Scenario, r *Repair) string {
	var parts []string
	for _, c := range r.Causes {
		index, key, _ := schema.CutElement(c.Name, "node")
		switch {
		case key == "":
			parts = append(parts, c.Name)
		case r.Original == "" && index < len(s.Nodes):
			parts = append(parts, key+" from node "+s.Nodes[index].ID)
		default: // readers would take node[1] for n1
			parts = append(parts, fmt.Sprintf("%s from entry number %d of [[node]]", key, index+1))
		}
	}
	return human.And(parts)
}

// WithFix returns the overrides of a campaign that still apply with the fix of a failure, and the flags of that fix.
// The flags are "" if there is none.
func (f *Failure) WithFix(overrides []string) (kept []string, flags string) {
	if f.Repair == nil || f.Repair.Original == "" {
		return nil, ""
	}
	fix := f.Repair.advice()
	return notReplacedBy(repairOverrides(fix), overrides), RepairFlags(fix)
}

// notReplacedBy returns the overrides without those whose keys a fix sets again. An override stays if a later one builds on it.
func notReplacedBy(fix, overrides []string) (kept []string) {
	for i, override := range overrides {
		key, _, _ := strings.Cut(override, "=")
		isReplaced := slices.ContainsFunc(fix, func(set string) bool {
			replaced, _, _ := strings.Cut(set, "=")
			return key == replaced || isWithin(key, replaced)
		})
		isBuiltOn := slices.ContainsFunc(overrides[i+1:], func(set string) bool { return isWithin(set, key) })
		if !isReplaced || isBuiltOn {
			kept = append(kept, override)
		}
	}
	return kept
}

// isWithin reports whether a key belongs to a table or list.
func isWithin(key, outer string) bool {
	return strings.HasPrefix(key, outer+".") || strings.HasPrefix(key, outer+"[")
}
