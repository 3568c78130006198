package campaign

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
)

// Signature says how a run failed. Failures with the same signature probably have the
// same cause. "" means that the run did not fail.
//
// Failure files store signatures, so their wording must not change. The description of a
// violation is never part of one.
type Signature string

// doesNotRun is the signature of a scenario that was refused, such as by nodes of the user's.
const doesNotRun Signature = "does not run"

// badVariant is the signature of a scenario from which an oracle derived one that does not run.
const badVariant Signature = "bad variant"

// notDrawn is the signature of a seed whose scenario could not be drawn, so that there is none
// to save.
const notDrawn Signature = "crash outside of a run"

// The signature of a panic or of a program's error is one of these prefixes and the message,
// with its numbers masked.
const (
	crashPrefix   = "crash: "
	programPrefix = "program: "
)

// SignatureOf returns how a run failed: a broken invariant, a failed expectation, a
// stuck run, or a crash of meshsim.
func SignatureOf(r *scenarios.Result, err error) Signature { return mainFailure(r, err).signature }

// mainFailure returns the most serious failure of a run; its signature is "" if there is none.
func mainFailure(r *scenarios.Result, err error) failure {
	var crash *scenarios.Crash
	if errors.As(err, &crash) {
		return failure{crashSignature(crash.Cause), errorText(err)}
	}
	if err != nil || r == nil {
		return failure{}
	}
	if all := fatalFailures(r); len(all) > 0 {
		return all[0]
	}
	for _, e := range r.Expectations {
		if e.Verdict == scenarios.Failed {
			return expectationFailure(r, e)
		}
	}
	return failure{}
}

// fatalFailures returns the failures of a run that outrank its expectations, the most
// serious first.
func fatalFailures(r *scenarios.Result) (all []failure) {
	if r.Program != "" { // the rest of the run is missing
		return []failure{{Signature(programPrefix + run.MaskNumbers(programError(r.Program))), r.Program}}
	}
	for _, i := range r.Invariants {
		if i.Verdict == scenarios.Failed {
			all = append(all, failure{Signature("invariant " + i.Name), "invariant " + i.Name + ": " + i.Detail})
		}
	}
	if r.Stuck != "" {
		all = append(all, failure{"stuck", r.Stuck})
	}
	return all
}

func expectationFailure(r *scenarios.Result, e expect.Result) failure {
	signature := "expectation " + e.Name
	if cause := run.MainLoss(r, e.Expr); cause != "" {
		signature += ": " + cause
	}
	return failure{Signature(signature), fmt.Sprintf("%s (%s: %s) at %v", e.Name, e.Form, e.Expr, time.Duration(e.AtNS))}
}

// title returns the signature as people should read it: with the numbers of a message intact.
func (f failure) title() string {
	switch signature := string(f.signature); {
	case f.detail == "":
		return signature
	case strings.HasPrefix(signature, crashPrefix):
		return crashPrefix + panicMessage(f.detail)
	case strings.HasPrefix(signature, programPrefix):
		return programPrefix + programError(f.detail)
	default:
		return signature
	}
}

func crashSignature(cause string) Signature {
	return Signature(crashPrefix + run.MaskNumbers(firstLine(cause)))
}

// aroundPanic matches the place and the time that errorText adds to the message of a panic.
var aroundPanic = regexp.MustCompile(`^in \S+\.\S+(, called by \S+)?: | \(scenario ".*$`)

// panicMessage returns the first line of a panic's message, given the description of the crash.
func panicMessage(detail string) string { return aroundPanic.ReplaceAllString(firstLine(detail), "") }

// errorLine matches the line in which a runtime names an uncaught error. Go, Rust, Java and
// Node.js print more after it, which is the same for many errors.
var errorLine = regexp.MustCompile(`^(panic: |fatal error: |thread '.*' .*panicked|Exception in thread |[\w.]*(Error|Exception)\b)`)

// programError returns the line that identifies the failure of a program: the uncaught error
// that it printed, or else its last line.
func programError(why string) string {
	_, why, _ = strings.Cut(why, "), ") // after the node, the command and the number of the question
	lines := strings.Split(strings.TrimSpace(why), "\n")
	for _, line := range slices.Backward(lines) {
		if errorLine.MatchString(line) {
			return line
		}
	}
	return lines[len(lines)-1]
}

func firstLine(text string) string {
	line, _, _ := strings.Cut(text, "\n")
	return line
}
