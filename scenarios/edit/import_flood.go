package edit

import (
	"fmt"

	"meshsim/internal/diagnostic"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
)

// floodExpectation allows for the losses that managed flooding has even on an idle channel,
// where hidden relays of one message still collide. A congested mesh meets it too, so
// calibrateFlood replaces it once it holds.
var floodExpectation = schema.Expect{
	Name: "90 % of the messages are delivered, or lost to the hop limit, cancelled relays or collisions",
	AtEnd: "traffic.sent > 0 && traffic.availability > 0 && traffic.availability + " +
		"(traffic.lost_by.hop_limit + traffic.lost_by.cancelled + traffic.lost_by.collision) / traffic.due >= 0.9",
}

// trialMargin, in percentage points, is at least four standard deviations of the difference
// between two runs of radioMessages messages.
const trialMargin = 20

// calibrateFlood derives the draft's delivery target from a trial run, and warns if it is low. The trial
// applies only the hop limit of the options, since others may start programs or prolong the run.
func calibrateFlood(draft *schema.Scenario, name string, options []schema.Option) []diagnostic.Diagnostic {
	if len(draft.Expects) != 1 || draft.Expects[0].AtEnd != floodExpectation.AtEnd || overrides(options)["expect"] != nil {
		return nil
	}
	trial, err := load.Bytes(draft.TOML(), name)
	if hops := overridden(options, "routing", "max_hops"); err == nil && hops != nil {
		trial, err = load.With(trial, schema.WithSet(fmt.Sprint("routing.max_hops=", hops)))
	}
	if err != nil {
		return nil // finishImport reports it
	}
	result, err := run.Run(trial, assemble.Options{})
	if err != nil || len(result.Failures) > 0 {
		return nil // the user's run reports it
	}
	percent := int(100 * result.Metrics.Traffic.Availability)
	target := max(percent-trialMargin, 0)
	draft.Expects[0] = schema.Expect{
		Name:  fmt.Sprintf("over %d %% of the messages are delivered", target),
		AtEnd: fmt.Sprintf("traffic.sent > 0 && traffic.availability > %g", float64(target)/100),
	}
	if percent >= 90 {
		return nil
	}
	draft.Expects[0].Name += fmt.Sprintf(" (a low target: this mesh lost %d %% when it was imported)", 100-percent)
	return []diagnostic.Diagnostic{{File: name, Warning: true, Message: fmt.Sprintf(
		"delivered only %d %% of the messages in a trial run, so the scenario expects just over %d %%; set your own target",
		percent, target)}}
}
