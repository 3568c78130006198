package assemble

import (
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// SelfContained returns a copy of the scenario that runs without any other file: it embeds
// the files that the scenario names, and writes out its node sets and the random choices of
// its faults.
func SelfContained(s *schema.Scenario) (*schema.Scenario, error) {
	known, err := resolveFaults(s.WithDefaults(), nil)
	if err != nil {
		return nil, err
	}
	whole := *known
	whole.Files = nil
	for _, ref := range topology.FileReferences(&whole) {
		data, shown, err := topology.ReadTable(s, ref.Name)
		if err != nil {
			return nil, schema.Errors{{File: shown, Message: err.Error()}}
		}
		if whole.Files == nil {
			whole.Files = map[string]string{}
		}
		whole.Files[ref.Name] = schema.Pack(data)
	}
	return &whole, nil
}
