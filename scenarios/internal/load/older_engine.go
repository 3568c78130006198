package load

import "meshsim/scenarios/schema"

// EngineCommits names, for each engine, the last commit that can repeat its records.
// docs/spec/determinism.md says what changed after each of them.
var EngineCommits = map[int64]string{1: "ed8857b", 2: "bb0481a", 3: "8253161", 4: "af0fe70e", 5: "3e9a8707", 6: "21b4bf4f"}

// suggestOlderEngine adds advice to the errors of an older failure file, which was valid when it was written.
func suggestOlderEngine(s *schema.Scenario, r *schema.Report) {
	if r.ErrorCount() > 0 && s.Record != nil && EngineCommits[s.Record.Engine] != "" && len(s.Files) > 0 && len(s.Origin().Set) == 0 {
		r.Put(schema.Problem{File: s.Origin().Name, Message: "was recorded by an older engine, which may have read its embedded files " +
			"differently; to repeat the recorded run, use meshsim at commit " + EngineCommits[s.Record.Engine]})
	}
}
