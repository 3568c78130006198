package meshtest

import (
	"fmt"
	"regexp"
	"slices"

	"meshsim/internal/output/shell"
	"meshsim/scenarios"
)

var word = regexp.MustCompile(`[\pL\pN_-]+`)

// explainHint returns a command that shows what happened if only the property failed, or else "".
// Without a question, explain would find no failure.
func (t *trial) explainHint(path string) string {
	m, err := t.scenario.Mesh()
	if err != nil || len(m.Nodes) < 2 || t.result == nil || t.result.Verdict == scenarios.Failed {
		return ""
	}
	var pair []string // any two nodes make a valid example, but those that the error names are the most useful
	for _, id := range append(word.FindAllString(t.why, -1), m.IDs()...) {
		if len(pair) < 2 && slices.Contains(m.IDs(), id) && !slices.Contains(pair, id) {
			pair = append(pair, id)
		}
	}
	question := "--route"
	if t.result.Metrics.Trust.Transitions > 0 {
		question = "--trust"
	}
	program, condition := "meshsim", ""
	if !t.scenario.Code().IsZero() {
		program, condition = "go run .", ", if your main function passes this code to cli.MainWith"
	}
	return fmt.Sprintf("to see what happened%s: %s explain %s %s %s %s\n",
		condition, program, shell.Quote(path), question, shell.Quote(pair[0]), shell.Quote(pair[1]))
}
