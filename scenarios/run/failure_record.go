package run

import (
	"cmp"
	"errors"
	"fmt"

	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/verdict/failure"
)

// maxAnswers bounds the recorded answers, so that the file can be read again.
const maxAnswers = schema.MaxScenarioBytes / 2

// Record returns the record of the run for a .fail.toml, in which description says what failed. If that is
// r.Failure(), the record also identifies the failure.
func (r *Result) Record(description string) *schema.Record {
	record := &schema.Record{Engine: Engine, Digest: r.Digest, Failure: description, FailFast: r.failFast, Programs: r.programs, Code: r.Code}
	if id, own := r.firstFailure(); description == own {
		record.Identity = id.Store(description)
	}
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
func RecordOf(s *schema.Scenario, description string, r *Result, err error) *schema.Record {
	record := &schema.Record{Engine: Engine, Failure: description, Programs: assemble.ProgramFiles(s), Code: codeToRecord(s)}
	var crash *Crash
	switch {
	case r != nil:
		record = r.Record(description)
	case errors.As(err, &crash):
		record.Code = cmp.Or(crash.Code, record.Code)
		if description == crash.Error() {
			record.Identity = failure.OfCrash(crash.Cause).Store(description)
		}
	}
	if s.Record != nil {
		record.Without = s.Record.Without
	}
	return record
}

// RunForRecord runs a failing scenario and returns its record. It survives a panic outside
// the event loop, such as in a node's constructor, since that may be the failure to record.
// If description names another failure, the record names the panic instead.
func RunForRecord(s *schema.Scenario, description string, o assemble.Options) (record *schema.Record) {
	s = assemble.WithCode(s, &o)
	defer func() {
		if p := recover(); p != nil {
			crash := failure.OfCrash(fmt.Sprint(p))
			if !failure.Read(description, nil).Is(crash, "") {
				description = crash.Title()
			}
			record = RecordOf(s, description, nil, nil)
		}
	}()
	r, err := Run(s, o)
	if r != nil && r.Interrupted {
		r = nil
	}
	return RecordOf(s, description, r, err)
}

// programFailure returns why a program could not go on, or "". The answers in a failure file of
// another engine may not fit the questions of this one, which is no fault of the program.
func (r *execution) programFailure() string {
	why, record := r.world.Failure(), r.Scenario.Record
	if record != nil && record.Engine != Engine && failure.LacksResponse(why) {
		return fmt.Sprintf("%s; the responses were recorded by engine %d; use --allow-exec to run the programs again", why, record.Engine)
	}
	return why
}
