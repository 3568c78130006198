package run

import (
	"fmt"
	"slices"
	"strings"

	"meshsim/scenarios/build"
)

// codeKinds are the words that precede the Go types in record.code.
var codeKinds = []string{"node", "policy", "protocol", "trust model"}

// checkRecordedCode keeps a regression test from passing with built-in code in place of the code that it tests.
// It compares only kinds, because a fix may rename a type.
func (r *execution) checkRecordedCode(res *Result) {
	if res.Interrupted {
		return
	}
	for _, kind := range codeKinds {
		if hasCode(build.RecordedCode(r.Scenario), kind) && !hasCode(res.Code, kind) {
			res.distrust(r.Scenario, &r.Options, "recorded_code",
				fmt.Sprintf("the recorded run had a custom %s, but this run has none; if that is intended, edit record.code", kind))
			return
		}
	}
}

func hasCode(code, kind string) bool {
	return slices.ContainsFunc(strings.Split(code, ", "), func(item string) bool { return strings.HasPrefix(item, kind+" ") })
}
