package load

import (
	"meshsim/internal/diagnostic"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/schema/engines"
)

// suggestOlderEngine adds advice to the errors of an older failure file, which was valid when it was written.
func suggestOlderEngine(s *schema.Scenario, r *schema.Report) {
	if r.ErrorCount() == 0 || s.Record == nil {
		return
	}
	commit, isOlder := engines.Commits[s.Record.Engine]
	overridden := len(s.Origin().Set) > 0
	if isOlder && len(s.Files) > 0 && !overridden {
		r.Put(diagnostic.Diagnostic{File: s.Origin().Name, Message: "was recorded by an older engine, which may have read its embedded files " +
			"differently; to repeat the recorded run, use meshsim at commit " + commit})
	}
}
