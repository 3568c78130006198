// Package failure identifies the failures of runs by their fields, so that rewording a description
// changes no behaviour. legacy.go reads the failures that are known only as text.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
package failure

import (
	"regexp"
	"strings"
)

// Kind is a kind of failure. Failure files and signatures contain the values, so they must not change.
type Kind string

// The kinds.
const (
	Expectation Kind = "expectation"
	Invariant   Kind = "invariant"
	Oracle      Kind = "oracle"
	Stuck       Kind = "stuck"
	Crash       Kind = "crash"   // a panic, or the failure of a host program
	Program     Kind = "program" // an external program could not go on
	Other       Kind = "other"   // its name is its whole signature
	Any         Kind = "any"     // a file names no particular failure
)

// MissesMessagesUnderWay reports whether a message counts against a metric as soon as it has not arrived.
func MissesMessagesUnderWay(metric string) bool {
	switch metric {
	case "traffic.delivered", "traffic.delivery_ratio", "traffic.availability", "traffic.last_delivery_ns",
		"traffic.lost", "traffic.loss", "traffic.requests.answered", "traffic.requests.unanswered":
		return true
	}
	return false
}

// UnderWay is the Identity.Cause of messages that had not arrived yet, but were not lost.
const UnderWay = "messages under way at the end"

// RecoversOracle is the name of the oracle that checks whether messages arrive again after all faults have ended.
const RecoversOracle = "recovers"

// Identity is what makes two failures the same. Times, values and digests are not part of it.
// It is zero if the failure is unknown.
type Identity struct {
	Kind    Kind
	Name    string // of an expectation, an invariant or an oracle
	Expr    string // of an expectation, since several may have the same name
	Cause   string // the main reason why the messages of an expectation did not arrive
	Message string // the line that identifies a crash or the error of a program
}

// OfCrash returns the identity of a panic with a message.
func OfCrash(message string) Identity {
	line, _, _ := strings.Cut(message, "\n")
	return Identity{Kind: Crash, Message: line}
}

// HasMessage reports whether the failure is identified by a message rather than by a name.
func (id Identity) HasMessage() bool { return id.Kind == Crash || id.Kind == Program }

// IsNoRecovery reports whether the failure is a violation of RecoversOracle.
func (id Identity) IsNoRecovery() bool { return id.Kind == Oracle && id.Name == RecoversOracle }

// Quoted rewords the failure's title for people. An expectation's name is often a sentence, so it gets quotation marks.
func (id Identity) Quoted(title string) string {
	if id.Kind != Expectation {
		return title
	}
	title = `expectation "` + id.Name + `"`
	if id.Cause != "" {
		title += " (main cause of non-delivery: " + id.Cause + ")"
	}
	return title
}

// Title names the failure in one line. Its format must not change, since signatures are made from it.
func (id Identity) Title() string {
	switch id.Kind {
	case Crash, Program:
		return string(id.Kind) + ": " + id.Message
	case Expectation, Invariant, Oracle:
		if id.Cause != "" {
			return string(id.Kind) + " " + id.Name + ": " + id.Cause
		}
		return string(id.Kind) + " " + id.Name
	case Stuck:
		return string(id.Kind)
	}
	return id.Name
}

// Signature is the title, with the numbers of a message masked.
func (id Identity) Signature() string {
	id.Message = MaskNumbers(id.Message)
	return id.Title()
}

// IsOfExpectation reports whether it is a failure of the expectation with this name and expression.
func (id Identity) IsOfExpectation(name, expr string) bool {
	return id.Kind == Expectation && id.Name == name && id.Expr == expr
}

// Same reports whether two failures are the same, apart from the numbers and folders in their messages.
func (id Identity) Same(other Identity) bool { return id.normalized() == other.normalized() }

func (id Identity) normalized() Identity {
	id.Message = MaskNumbers(folders.ReplaceAllString(id.Message, "$1"))
	return id
}

// These match the parts of a user's own message that differ between runs and between machines.
var (
	numbers = regexp.MustCompile(`[0-9a-f]*[0-9][0-9a-f.-]*`)
	folders = regexp.MustCompile(`(^|[\s'"(])([A-Za-z]:)?[/\\]([^\s'"]*[/\\])?`) // of an absolute path
)

// MaskNumbers replaces ids, times and indices by #.
func MaskNumbers(message string) string { return numbers.ReplaceAllString(message, "#") }
