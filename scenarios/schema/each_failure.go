package schema

import (
	"errors"
	"reflect"
	"slices"
	"strings"

	"meshsim/verdict/outage"
)

// FailureFault is the name of the fault that [each_failure] adds to each of its runs.
const FailureFault = outage.FailureFault

// EachFailure is the table [each_failure]. A scenario with it stands for several runs, each with one more fault.
type EachFailure struct {
	At    Duration   `toml:"at" required:"true" min:"0s" max:"8760h" doc:"time at which the link or node fails, silently and permanently. Expectations refer to it as the fault \"failure\""`
	Links LinkChoice `toml:"links" doc:"the links that fail, each in both directions; default: all, or none if nodes is set"`
	Nodes NodeList   `toml:"nodes" doc:"the nodes that crash; default: all, or none if links is set"`
}

// LinkChoice is a list of links as in a LinkSet, or the result of AllBut. In TOML it may also be "*" or { all_but = [links] }.
type LinkChoice []string

func parseLinkChoice(raw any) (LinkChoice, error) {
	if raw == Everyone {
		return AllBut(), nil
	}
	table, isTable := raw.(map[string]any)
	if !isTable {
		links, err := parseLinkSet(raw)
		return LinkChoice(links), err
	}
	if len(table) != 1 || table["all_but"] == nil {
		return nil, errors.New("is a table with keys other than all_but")
	}
	links, err := parseLinkSet(table["all_but"])
	if err == nil && IsDrawn(links...) {
		err = errors.New("can't omit random links")
	}
	return AllBut(links...), err
}

func formatLinkChoice(links LinkChoice) string { return formatIDs(links) }

// WithFailure returns one of the runs of a scenario with [each_failure]. The copy shares all else with s.
func (s *Scenario) WithFailure(kind FaultKind) *Scenario {
	one := *s
	one.Faults = append(slices.Clip(s.Faults), Fault{Name: FailureFault, Kind: kind, At: s.EachFailure.At})
	one.EachFailure = nil
	if one.origin.Linted != nil {
		one.origin.Linted = &Linted{}
	}
	return &one
}

// RestoreEachFailure changes the fault in a scenario's own table back to [each_failure], if options override one of its keys.
func (s *Scenario) RestoreEachFailure(root map[string]any, options []Option) {
	overrides := func(set string) bool { return strings.HasPrefix(strings.TrimSpace(set), "each_failure") }
	faults, _ := asList(root["fault"])
	last := len(faults) - 1
	hasFault := last >= 0 && last == len(s.Faults)-1 && s.Faults[last].Name == FailureFault
	if s.origin.EachFailure != nil && hasFault && slices.ContainsFunc(NewOverrides(options).set, overrides) {
		root["fault"] = faults[:last]
		table, given := map[string]any{}, reflect.ValueOf(*s.origin.EachFailure)
		for _, f := range Schemas[given.Type()].Fields {
			if value := given.Field(f.Index); f.Required || !value.IsZero() {
				table[f.Key] = ParseTOMLValue(FormatValue(value))
			}
		}
		root["each_failure"] = table
	}
}
