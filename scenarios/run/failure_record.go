package run

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	"meshsim/scenarios/build"
	"meshsim/scenarios/schema"
)

// maxAnswers bounds the recorded answers, so that the file can be read again.
const maxAnswers = schema.MaxScenarioBytes / 2

// Record returns the record of the run for a .fail.toml, in which failure says what failed.
func (r *Result) Record(failure string) *schema.Record {
	record := &schema.Record{Engine: Engine, Digest: r.Digest, Failure: failure, FailFast: r.failFast, Programs: r.programs, Code: r.Code}
	if r.answers != nil {
		if packed := r.answers.Pack(); len(packed) <= maxAnswers {
			record.Answers = packed
		}
	}
	return record
}

// RecordOf returns the record of a failing scenario, given what its run returned. Without a
// result, as after a panic, the record has no digest. It still names the programs
// and the Go code, because without them the file would run built-in nodes and might pass.
func RecordOf(s *schema.Scenario, failure string, r *Result, err error) *schema.Record {
	record := &schema.Record{Engine: Engine, Failure: failure, Programs: build.ProgramFiles(s), Code: build.CodeOf(s).String()}
	var crash *Crash
	switch {
	case r != nil:
		record = r.Record(failure)
	case errors.As(err, &crash):
		record.Code = cmp.Or(crash.Code, record.Code)
	}
	if s.Record != nil {
		record.Without = s.Record.Without
	}
	return record
}

// RunForRecord runs a failing scenario and returns its record. It survives a panic outside
// the event loop, such as in a node's constructor, since that may be the failure to record.
func RunForRecord(s *schema.Scenario, failure string, o build.Options) (record *schema.Record) {
	s = build.WithCode(s, &o)
	defer func() {
		if recover() != nil {
			record = RecordOf(s, failure, nil, nil)
		}
	}()
	r, err := Run(s, o)
	if r != nil && r.Interrupted {
		r = nil
	}
	return RecordOf(s, failure, r, err)
}

// programFailure returns why a program could not go on, or "". The answers in a failure file of
// another engine may not fit the questions of this one, which is no fault of the program.
func (r *execution) programFailure() string {
	failure, record := r.world.Failure(), r.Scenario.Record
	if record != nil && record.Engine != Engine && strings.Contains(failure, "has no recorded answer") {
		return fmt.Sprintf("%s; the responses were recorded by engine %d; use --allow-exec to run the programs again", failure, record.Engine)
	}
	return failure
}
