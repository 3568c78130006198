package oracle

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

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

// The signature of a panic or a program error is one of these prefixes followed by the message,
// with its numbers masked.
const (
	CrashPrefix   = "crash: "
	ProgramPrefix = "program: "
)

// isSymptom reports whether a run is stuck or violates an invariant. An oracle may then find the faulty step.
func (s Signature) isSymptom() bool {
	return s == "stuck" || strings.HasPrefix(string(s), "invariant ")
}

// SignatureOf returns how a run failed: a violated invariant, a failed expectation, a stuck run, or
// a crash of meshsim.
func SignatureOf(r *scenarios.Result, err error) Signature { return MainFailure(r, err).Signature }

// MainFailure returns the most serious failure of a run; its signature is "" if there is none.
func MainFailure(r *scenarios.Result, err error) Failure {
	var crash *scenarios.Crash
	if errors.As(err, &crash) {
		return Failure{crashSignature(crash.Cause), errorText(err)}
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
		return []Failure{{Signature(ProgramPrefix + run.MaskNumbers(ProgramError(r.Program))), r.Program}}
	}
	for _, i := range r.Invariants {
		if crash := r.CrashBehind(i); crash != nil { // its message tells different bugs apart
			all = append(all, crashFailure(crash))
		} else if i.Verdict == scenarios.Failed {
			all = append(all, Failure{Signature("invariant " + i.Name), "invariant " + i.Name + ": " + i.Detail})
		}
	}
	if r.Stuck != "" {
		all = append(all, Failure{"stuck", r.Stuck})
	}
	return all
}

func ExpectationFailure(r *scenarios.Result, e expect.Result) Failure {
	signature := "expectation " + e.Name
	if cause := run.MainLoss(r, e.Expr); cause != "" {
		signature += ": " + cause
	}
	return Failure{Signature(signature), fmt.Sprintf("%s (%s: %s) at %v", e.Name, e.Form, e.Expr, time.Duration(e.AtNS))}
}

// Title returns the signature for display, with the numbers in its message unmasked.
func (f Failure) Title() string {
	switch signature := string(f.Signature); {
	case f.Detail == "":
		return signature
	case strings.HasPrefix(signature, CrashPrefix):
		return CrashPrefix + PanicMessage(f.Detail)
	case strings.HasPrefix(signature, ProgramPrefix):
		return ProgramPrefix + ProgramError(f.Detail)
	default:
		return signature
	}
}

func crashFailure(crash *scenarios.Crash) Failure {
	return Failure{crashSignature(crash.Cause), errorText(crash)}
}

func crashSignature(cause string) Signature {
	return Signature(CrashPrefix + run.MaskNumbers(FirstLine(cause)))
}

// aroundPanic matches the location and time that errorText adds to a panic message.
var aroundPanic = regexp.MustCompile(`^in \S+\.\S+(, called by \S+)?: | \(scenario ".*$`)

// PanicMessage returns the first line of a panic's message, given the description of the crash.
func PanicMessage(detail string) string { return aroundPanic.ReplaceAllString(FirstLine(detail), "") }

// errorLine matches the line in which a runtime names an uncaught error. Go, Rust, Java and
// Node.js print more after it, which is the same for many errors.
var errorLine = regexp.MustCompile(`^(panic: |fatal error: |thread '.*' .*panicked|Exception in thread |[\w.]*(Error|Exception)\b)`)

// ProgramError returns the line that identifies a program's failure: the uncaught error that it
// printed, or else its last line.
func ProgramError(why string) string {
	_, why, _ = strings.Cut(why, "), ") // skip the node, the command and the request number
	lines := strings.Split(strings.TrimSpace(why), "\n")
	for _, line := range slices.Backward(lines) {
		if errorLine.MatchString(line) {
			return line
		}
	}
	return lines[len(lines)-1]
}

func FirstLine(text string) string {
	line, _, _ := strings.Cut(text, "\n")
	return line
}

// Summary describes a failure in one line.
func (f Failure) Summary() string {
	switch kind, _, _ := strings.Cut(string(f.Signature), " "); kind {
	case "crash:":
		return CrashPrefix + FirstLine(f.Detail)
	case "expectation", "invariant", "program:": // the detail names it
		return trace.Brief(f.Detail)
	}
	return fmt.Sprintf("%s: %s", f.Signature, FirstLine(f.Detail))
}
