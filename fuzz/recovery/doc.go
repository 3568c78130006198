// Package recovery divides a scenario's expectations into what must hold in spite of generated faults,
// and what must hold again after them. It implements the default of fuzz.judge, "recovery".
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// Conditions that ask for service are judged only in extra time after the scenario's end. All other
// conditions and all invariants are judged as written, during the faults too. Each seed must also pass
// as written without generated faults.
//
// These are three separate runs, because the warm-up that excludes the faults from the service also resets the
// counters of safety. Each run is an ordinary scenario, so a failure file needs no option.
//
// Start with plan.go. service.go recognises conditions on service, doubts.go has the reasons to leave one
// as written anyway, and stage.go derives the scenarios. losses.go judges the losses that no condition checks.
package recovery
