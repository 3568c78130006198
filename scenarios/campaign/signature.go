package campaign

import (
	"errors"
	"regexp"
	"strings"

	"meshsim/scenarios"
	"meshsim/scenarios/run"
)

// Signature says how a run failed. Failures with the same signature probably have the
// same cause. "" means that the run did not fail.
type Signature string

// doesNotRun is the signature of a scenario that was refused, such as by nodes of the user's.
const doesNotRun Signature = "does not run"

// notDrawn is the signature of a seed whose scenario could not be drawn, so that there is none
// to save.
const notDrawn Signature = "crash outside of a run"

// SignatureOf returns how a run failed: a broken invariant, a failed expectation, a
// stuck run, or a crash of meshsim.
func SignatureOf(r *scenarios.Result, err error) Signature {
	var crash *scenarios.Crash
	if errors.As(err, &crash) {
		return crashSignature(crash.Cause)
	}
	if err != nil || r == nil {
		return ""
	}
	if r.Program != "" {
		return programSignature(r.Program)
	}
	for _, i := range r.Invariants {
		if i.Verdict == scenarios.Failed {
			return Signature("invariant " + i.Name)
		}
	}
	if r.Stuck != "" {
		return "stuck"
	}
	for _, e := range r.Expectations {
		if e.Verdict == scenarios.Failed {
			if cause := run.MainLoss(r, e.Expr); cause != "" {
				return Signature("expectation " + e.Name + ": " + cause)
			}
			return Signature("expectation " + e.Name)
		}
	}
	return ""
}

// variableParts matches what differs between crashes with the same cause: ids, times,
// indices.
var variableParts = regexp.MustCompile(`[0-9a-f]*[0-9][0-9a-f.-]*`)

func crashSignature(cause string) Signature {
	line, _, _ := strings.Cut(cause, "\n")
	return Signature("crash: " + variableParts.ReplaceAllString(line, "#"))
}

// programSignature identifies the failure of a program by its last line, which is the
// exception if the program is written in Python.
func programSignature(why string) Signature {
	_, why, _ = strings.Cut(why, "), ") // after the node, the command and the number of the question
	lines := strings.Split(strings.TrimSpace(why), "\n")
	return Signature("program: " + variableParts.ReplaceAllString(lines[len(lines)-1], "#"))
}
