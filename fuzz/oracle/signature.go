package oracle

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"meshsim/scenarios"
	"meshsim/scenarios/run/tally"
	"meshsim/trace"
	"meshsim/verdict/check"
	"meshsim/verdict/expect"
	"meshsim/verdict/failure"
)

// Signature says how a run failed. Failures with the same signature probably have the
// same cause. "" means that the run did not fail.
//
// Failure files store signatures, so their wording must not change. The description of a
// violation is never part of one.
type Signature string

// DoesNotRun is the signature of a scenario that was rejected, for example by custom nodes.
const DoesNotRun Signature = "does not run"

// BadVariant is the signature of a scenario from which an oracle derived a variant that doesn't run.
const BadVariant Signature = "bad variant"

// NotDrawn is the signature of a seed whose scenario could not be generated, so that there is
// nothing to save.
const NotDrawn Signature = "crash outside of a run"

// Failure describes how a case failed. Panicking with a Failure ends the examination.
type Failure struct {
	Signature Signature
	Detail    string
	ID        failure.Identity
	Refused   bool // the run crashed with a usercode.Refusal
}

// NewFailure returns the failure with an identity and a description.
func NewFailure(id failure.Identity, detail string) Failure {
	return Failure{Signature: Signature(id.Signature()), Detail: detail, ID: id}
}

// OtherFailure returns a failure that has no identity besides its signature, such as DoesNotRun.
func OtherFailure(signature Signature, detail string) Failure {
	return NewFailure(failure.Identity{Kind: failure.Other, Name: string(signature)}, detail)
}

// Violation returns the failure that the oracle with a name reports.
func Violation(oracle, detail string) Failure {
	return NewFailure(failure.Identity{Kind: failure.Oracle, Name: oracle}, detail)
}

// IsSymptom reports whether a run is stuck or violates an invariant. An oracle may then find the faulty step.
func (f Failure) IsSymptom() bool {
	return f.ID.Kind == failure.Stuck || f.ID.Kind == failure.Invariant
}

// MainFailure returns the failure that commands lead with, which gives a run its signature. That is "" if there is none.
func MainFailure(r *scenarios.Result, err error) Failure {
	if crash, ok := errors.AsType[*scenarios.Crash](err); ok {
		f := NewFailure(failure.OfCrash(crash.Cause), errorText(err))
		f.Refused = crash.Refused
		return f
	}
	if err != nil || r == nil {
		return Failure{}
	}
	return failureOf(r, tally.ChecksOf(r).First())
}

// FatalFailures returns the failures of a run other than its expectations, the most serious first.
func FatalFailures(r *scenarios.Result) (all []Failure) {
	for _, c := range tally.ChecksOf(r) {
		if c.Fatal() {
			all = append(all, failureOf(r, c))
		}
	}
	return all
}

// failureOf returns the failure of one of the run's checks. It is zero if the check is zero.
func failureOf(r *scenarios.Result, c check.Check) Failure {
	switch c.Kind {
	case failure.Crash:
		return crashFailure(r.HostFailure)
	case failure.Expectation:
		return ExpectationFailure(r, c.Expectation.Result)
	}
	return NewFailure(c.Identity(), c.Description())
}

// ExpectationFailure returns the failure of one of the run's expectations.
func ExpectationFailure(r *scenarios.Result, e expect.Result) Failure {
	id := tally.ExpectationIdentity(r, e)
	return NewFailure(id, fmt.Sprintf("%s (%s: %s) at %v", e.Name, e.Form, e.Expr, time.Duration(e.AtNS)))
}

// Title returns the signature for display, with the numbers in its message unmasked.
func (f Failure) Title() string {
	if f.ID.HasMessage() {
		return f.ID.Title()
	}
	return string(f.Signature)
}

func crashFailure(crash *scenarios.Crash) Failure {
	return NewFailure(failure.OfCrash(crash.Cause), errorText(crash))
}

func FirstLine(text string) string {
	line, _, _ := strings.Cut(text, "\n")
	return line
}

// Summary describes a failure in one line.
func (f Failure) Summary() string {
	switch f.ID.Kind {
	case failure.Crash:
		return "crash: " + FirstLine(f.Detail)
	case failure.Expectation, failure.Invariant, failure.Program: // the detail names it
		return trace.Brief(f.Detail)
	}
	return fmt.Sprintf("%s: %s", f.Signature, FirstLine(f.Detail))
}
