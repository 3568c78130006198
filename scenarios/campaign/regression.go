package campaign

import (
	"bytes"
	"fmt"
	"maps"
	"slices"

	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/validate"
	"meshsim/trace"
)

// RegressionTest turns a failure file into the text of a test that will be stored in a folder.
// It loads the returned scenario from that text, so that every check applies to what is written.
func RegressionTest(s *schema.Scenario, folder, name string) (test *schema.Scenario, text []byte, err error) {
	draft, err := assemble.SelfContained(s)
	if err != nil {
		return nil, nil, err
	}
	draft.Origin().Exec.Dir = folder
	if err := assemble.CheckExec(draft); err != nil { // only the record lists the programs' files
		return nil, nil, fmt.Errorf("a regression test starts its programs in its own folder, so copy them there or omit --out: %w", err)
	}
	if err := unpackTexts(draft); err != nil {
		return nil, nil, err
	}
	if draft.ResendsAdverts() { // a test without the key gets the default of earlier releases
		draft.Routing.Advertise = effective.AdvertiseInterval(draft)
	}
	draft.Name = name
	draft.Comment = []string{"Regression test. It failed with: " + trace.Brief(s.Record.Failure)}
	if s.Record.Attack != "" {
		draft.Comment = append(draft.Comment, "The attack: "+trace.Brief(s.Record.Attack))
	}
	draft.AllowWarnings = append(draft.AllowWarnings, s.Record.NewWarnings...)
	draft.Record, draft.Sweep = nil, nil
	// Built-in nodes would pass the test of a custom policy, so the file must still name the code.
	if requiresCustomCode(s) && !requiresCustomCode(draft) {
		draft.Record = &schema.Record{Engine: scenarios.Engine, Code: s.Record.Code, Failure: s.Record.Failure, Identity: s.Record.Identity}
	}
	text = withSelection(draft, s.Record.EachFailure).TOML()
	test, err = load.Bytes(text, "<the test to write>", schema.WithExecOf(draft), schema.WithReloaded())
	return test, text, err
}

// withSelection replaces the faults of a failure of [each_failure] by the table that selects it, so that the test
// follows its own map. The faults stay if that table doesn't give them, as when the user has edited them.
func withSelection(s *schema.Scenario, table string) *schema.Scenario {
	first := slices.IndexFunc(s.Faults, schema.Fault.IsOfFailure)
	if table == "" || first < 0 {
		return s
	}
	bare := *s
	bare.Faults = s.Faults[:first]
	selected, err := load.With(&bare, schema.WithSet("each_failure="+table))
	if err != nil {
		return s
	}
	runs, _ := validate.AllRuns(selected) // none if it is invalid
	hasSameFaults := func(run *schema.Scenario) bool {
		return bytes.Equal(faultsAsText(run.WithDefaults().Faults[first:]), faultsAsText(s.Faults[first:]))
	}
	if !slices.ContainsFunc(runs, hasSameFaults) {
		return s
	}
	whole := *s
	whole.Origin().EachFailure = selected.EachFailure
	written, _ := whole.WithoutFailure()
	return written
}

func faultsAsText(faults []schema.Fault) []byte { return (&schema.Scenario{Faults: faults}).TOML() }

// maxPlainBytes bounds the text files in a test. Nobody edits more, and it must stay far below schema.MaxScenarioBytes.
const maxPlainBytes = 1 << 20

// unpackTexts turns embedded text files into plain text, because a test is source code.
func unpackTexts(s *schema.Scenario) error {
	room := maxPlainBytes
	for _, name := range slices.Sorted(maps.Keys(s.Files)) {
		data, err := topology.ReadFile(s, name)
		if err != nil {
			return err
		}
		text := schema.NormaliseLineEnds(string(data))
		if len(text) <= room && schema.IsEditableFile(text) {
			room -= len(text)
			s.Files[name] = text
		}
	}
	return nil
}

// requiresCustomCode reports whether a binary without custom Go code refuses a scenario.
func requiresCustomCode(s *schema.Scenario) bool {
	return assemble.CheckCode(s, assemble.Code{}) != nil
}
