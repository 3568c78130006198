package oracle

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"meshsim/internal/results/failure"
	"meshsim/scenarios"
	"meshsim/scenarios/expect"
	"meshsim/scenarios/run"
	"meshsim/trace"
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
}

// NewFailure returns the failure with an identity and a description.
func NewFailure(id failure.Identity, detail string) Failure {
	return Failure{Signature(id.Signature()), detail, id}
}

// OtherFailure returns a failure that has no identity besides its signature, such as DoesNotRun.
func OtherFailure(signature Signature, detail string) Failure {
	return NewFailure(failure.Identity{Kind: failure.Other, Name: string(signature)}, detail)
}

// Violation returns the failure that the oracle with a name reports.
func Violation(oracle, detail string) Failure {
	return NewFailure(failure.Identity{Kind: failure.Oracle, Name: oracle}, detail)
}

// isSymptom reports whether a run is stuck or violates an invariant. An oracle may then find the faulty step.
func (f Failure) isSymptom() bool {
	return f.ID.Kind == failure.Stuck || f.ID.Kind == failure.Invariant
}

// SignatureOf returns how a run failed: a violated invariant, a failed expectation, a stuck run, or
// a crash of meshsim.
func SignatureOf(r *scenarios.Result, err error) Signature { return MainFailure(r, err).Signature }

// MainFailure returns the most serious failure of a run; its signature is "" if there is none.
func MainFailure(r *scenarios.Result, err error) Failure {
	var crash *scenarios.Crash
	if errors.As(err, &crash) {
		return NewFailure(failure.OfCrash(crash.Cause), errorText(err))
	}
	if err != nil || r == nil {
		return Failure{}
	}
	if all := FatalFailures(r); len(all) > 0 {
		return all[0]
	}
	for _, e := range r.Expectations {
		if e.Verdict == scenarios.Failed {
			return ExpectationFailure(r, e)
		}
	}
	return Failure{}
}

// FatalFailures returns the failures of a run that outrank its expectations, the most
// serious first.
func FatalFailures(r *scenarios.Result) (all []Failure) {
	if r.Program != "" { // the rest of the run is missing
		return []Failure{NewFailure(failure.OfProgram(r.Program), r.Program)}
	}
	for _, i := range r.Invariants {
		if crash := r.CrashBehind(i); crash != nil { // its message tells different bugs apart
			all = append(all, crashFailure(crash))
		} else if i.Verdict == scenarios.Failed {
			all = append(all, NewFailure(failure.Identity{Kind: failure.Invariant, Name: i.Name}, "invariant "+i.Name+": "+i.Detail))
		}
	}
	if r.Stuck != "" {
		all = append(all, NewFailure(failure.Identity{Kind: failure.Stuck}, r.Stuck))
	}
	return all
}

// ExpectationFailure returns the failure of one of the run's expectations.
func ExpectationFailure(r *scenarios.Result, e expect.Result) Failure {
	id := failure.Identity{Kind: failure.Expectation, Name: e.Name, Expr: e.Expr, Cause: run.MainLoss(r, e.Expr)}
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
