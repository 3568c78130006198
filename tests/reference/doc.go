// Package reference has only tests. It is a reference model for verdicts: from the events of a finished run, it
// works out the value of a condition at every instant, and from that whether an expectation is true.
// A passed expectation must be true, and a failed one false. One that times faults is tested only if they hit it.
//
// The model is slow on purpose, and takes only the events from the product. Where
// docs/spec/verdicts.md leaves a choice, such as when a slow message becomes overdue, it allows both answers.
//
// Begin with verdicts_test.go. A new condition needs a function in conditions_test.go, and a subject in
// subjects_test.go that draws it.
//
// To search for longer:
//
//	RAPID_CHECKS=1000 RAPID_SEED=${RANDOM}000000 go test -count=1 -tags full -v ./tests/reference
package reference
