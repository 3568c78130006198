package meshtest

import (
	"fmt"
	"regexp"
	"slices"

	"meshsim/internal/text/shell"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

var word = regexp.MustCompile(`[\pL\pN_-]+`)

// explainHint returns a command that shows what happened if only the property failed, or else "".
// Without a question, explain would find no failure.
func (t *trial) explainHint(path string) string {
	m, err := topology.New(t.scenario)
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
	command := explainCommand("to see what happened", t.scenario, path)
	a, _ := m.Lookup(pair[0])
	b, _ := m.Lookup(pair[1])
	return fmt.Sprintf("%s %s %s %s\n", command, question, shell.Quote(m.NameOf(a)), shell.Quote(m.NameOf(b)))
}

// explainCommand returns a purpose, followed by the command that explains a scenario's file with the scenario's code.
func explainCommand(purpose string, s *schema.Scenario, path string) string {
	program := "meshsim"
	if code := assemble.CodeOf(s); !code.IsZero() {
		purpose += ", if your main function passes this code to cli.MainWith"
		program = "go run ."
		if code.Hosts != nil {
			program = "meshsim go run ."
		}
	}
	command := fmt.Sprintf("%s: %s explain %s", purpose, program, shell.Quote(path))
	if programs, _ := assemble.Programs(s); len(programs) > 0 {
		command += " --allow-exec --exec-dir " + shell.Quote(s.Origin().ExecDir())
	}
	return command
}
