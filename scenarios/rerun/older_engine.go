package rerun

import (
	"fmt"

	"meshsim/scenarios"
)

// lastCommits names the last commit of each older engine, which can repeat its records.
// docs/determinism.md says what changed after each of them.
var lastCommits = [scenarios.Engine]string{1: "ed8857b", 2: "bb0481a", 3: "8253161"}

// EngineError is returned for a record made by another engine version, which can't be
// compared.
type EngineError struct{ Recorded int64 }

func (e EngineError) Error() string {
	s := fmt.Sprintf("was recorded by engine %d, but this is engine %d, whose digests differ", e.Recorded, scenarios.Engine)
	switch {
	case e.Recorded > scenarios.Engine:
		return s + "; a newer meshsim can replay it"
	case e.Recorded > 0:
		return s + "; the last meshsim commit that can replay it is " + lastCommits[e.Recorded]
	}
	return s
}
