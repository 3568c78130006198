package failure

// This file reads failures that are known only as text. All of that text is frozen: the descriptions
// that releases wrote into failure files, signatures, and the failures of programs, which are part of
// digests. No other file may depend on the wording of a failure.

import (
	"regexp"
	"slices"
	"strings"
)

// The forms of record.failure that are not signatures.
var (
	recordedExpectation = regexp.MustCompile(`(?s)^[^\n]* \([a-z_]+: .*\) at [0-9hmsµn.]+$`)
	recordedProgram     = regexp.MustCompile(`, asked \w+ at \S+ \(question \d+\), `)
	recordedInvariant   = regexp.MustCompile(`^invariant (\S+?)(: |$)`)
	recordedStuck       = regexp.MustCompile(`^more than \d+ events at `)
	recordedCrash       = regexp.MustCompile(` \(scenario ".*", seed \d+, at `)
	recordedTest        = regexp.MustCompile(`^(Test|Fuzz|Benchmark)\S*$`) // package gen wrote the name of the test
)

// PropertyPrefix begins the description of a failure that a property of package meshtest has found.
const PropertyPrefix = "property: "

// OfGoTest reports whether a Go test's own property found the failure, so that no run alone shows it.
func (r Recorded) OfGoTest() bool {
	return r.Kind == Other && strings.HasPrefix(r.Text, PropertyPrefix) || r.Kind == Any && recordedTest.MatchString(r.Text)
}

// parse reads record.failure in any form that a release has written. Text that it does not know
// gives an identity that no failure of a run has. It can't tell where an expectation's name ends.
func parse(text string) Identity {
	switch {
	case recordedExpectation.MatchString(text): // its name may look like any other failure
		return Identity{Kind: Expectation}
	case text == "", recordedTest.MatchString(text):
		return Identity{Kind: Any}
	case recordedInvariant.MatchString(text):
		return Identity{Kind: Invariant, Name: recordedInvariant.FindStringSubmatch(text)[1]}
	case recordedProgram.MatchString(text):
		return OfProgram(strings.Replace(text, ": … ", ":\n", 1)) // undoes trace.Brief
	case recordedStuck.MatchString(text):
		return Identity{Kind: Stuck}
	case recordedCrash.MatchString(text):
		return ofCrashReport(text)
	}
	return ofSignature(text)
}

// ofSignature returns the identity behind a stored signature. An expectation's name includes its cause.
func ofSignature(signature string) Identity {
	switch kind, rest, _ := strings.Cut(signature, " "); {
	case signature == "":
		return Identity{}
	case signature == "stuck":
		return Identity{Kind: Stuck}
	case kind == "expectation", kind == "invariant", kind == "oracle":
		return Identity{Kind: Kind(kind), Name: rest}
	case kind == "crash:", kind == "program:":
		return Identity{Kind: Kind(strings.TrimSuffix(kind, ":")), Message: rest}
	}
	return Identity{Kind: Other, Name: signature}
}

// aroundPanic matches the location and the time around a panic's message.
var aroundPanic = regexp.MustCompile(`^in \S+\.\S+(, called by \S+)?: | \(scenario ".*$`)

func ofCrashReport(text string) Identity {
	return OfCrash(aroundPanic.ReplaceAllString(OfCrash(text).Message, ""))
}

// errorLine matches the line in which a runtime names an uncaught error. Go, Rust, Java and
// Node.js print more after it, which is the same for many errors.
var errorLine = regexp.MustCompile(`^(panic: |fatal error: |thread '.*' .*panicked|Exception in thread |[\w.]*(Error|Exception)\b)`)

// OfProgram returns the identity of a program's failure, given its text in the trace. The message is
// the uncaught error that the program printed, or else the last line.
func OfProgram(text string) Identity {
	_, why, _ := strings.Cut(text, "), ") // skip the node, the command and the request number
	lines := strings.Split(strings.TrimSpace(why), "\n")
	for _, line := range slices.Backward(lines) {
		if errorLine.MatchString(line) {
			return Identity{Kind: Program, Message: line}
		}
	}
	return Identity{Kind: Program, Message: lines[len(lines)-1]}
}

// LacksResponse reports whether a program's failure is that the recording has no response to a request.
func LacksResponse(text string) bool { return strings.Contains(text, "has no recorded answer") }

// isOlderForm reports whether a program's failure ends with the recorded line. The first releases
// always recorded the last line.
func (r Recorded) isOlderForm(found Identity, detail string) bool {
	lastLine := detail[strings.LastIndexByte(detail, '\n')+1:]
	return found.Kind == Program && r.Same(Identity{Kind: Program, Message: lastLine})
}

// mentions reports whether a description or a signature has the name and the expression of an expectation.
func mentions(text string, e Identity) (name, expr bool) {
	described := regexp.MustCompile(`^` + regexp.QuoteMeta(e.Name) + ` \([a-z_]+: `)
	name = described.MatchString(text) || strings.HasPrefix(text+": ", "expectation "+e.Name+": ")
	return name, strings.Contains(text, ": "+e.Expr+") at ")
}

// InvariantName returns the name of the recorded invariant, or "". The descriptions of invariants and
// of expectations can look alike, so it needs the names of the scenario's expectations.
func (r Recorded) InvariantName(expectations []string) string {
	if !r.parsed {
		if r.Kind != Invariant {
			return ""
		}
		return r.Name
	}
	rest, ok := strings.CutPrefix(r.Text, "invariant ")
	if !ok || slices.ContainsFunc(expectations, func(name string) bool { return name != "" && strings.HasPrefix(r.Text, name) }) {
		return ""
	}
	name, _, _ := strings.Cut(rest, ": ")
	return name
}

// circumstances matches what differs between runs that fail alike: when, and what was found.
var circumstances = regexp.MustCompile(`^(invariant [a-z_]+): .*| at [0-9a-zµ.]+$`)

// olderKey returns the part of a description that names what failed.
func olderKey(text string) string {
	if ofSignature(text).HasMessage() {
		return MaskNumbers(text)
	}
	return circumstances.ReplaceAllString(text, "$1")
}
