package campaign

import (
	"meshsim/fuzz/oracle"
	"meshsim/fuzz/oracle/watched"
	"meshsim/internal/usercode"
	"meshsim/scenarios"
)

// Oracle checks a property that holds for every scenario. Its fields are:
//
//	Name   string
//	Doc    string             // the property
//	Check  func(*Case) string // returns the violation, or ""
//	Judges Judged             // the kind of nodes whose runs it understands
//
// A run that exceeds Campaign.MaxEvents is checked only if the field AcceptsPrefix is true. Case.Events then
// has only the beginning of the run, while Case.Result describes all of it. The report lists either omission.
type Oracle = oracle.Oracle

// Case is a scenario and its run, as an oracle sees them. Its fields are:
//
//	Scenario *scenarios.Scenario
//	Result   *scenarios.Result
//	Mesh     *scenarios.Mesh
//	Events   []trace.Event // valid only during Oracle.Check
//
// Its method Cite(*trace.Event) string describes an event and records it as the evidence of a
// violation. Run(*scenarios.Scenario, scenarios.Options) *scenarios.Result runs a variant of the
// scenario for comparison; if that run fails, so does the case.
type Case = oracle.Case

// Judged is the kind of nodes whose runs an oracle can check.
type Judged = oracle.Judged

// The values of Judged.
const (
	AnyNodes     = oracle.AnyNodes     // the oracle needs no knowledge of their protocol
	BuiltInNodes = oracle.BuiltInNodes // it applies the rules of the built-in protocols
	OwnNodes     = oracle.OwnNodes     // it is for custom nodes, about which little is known
)

// Oracles returns the built-in oracles that custom code can fail, in the order in which they are checked. Broken
// invariants, failed expectations, crashes and stuck runs take precedence over them.
func Oracles() []Oracle { return oracle.Oracles() }

// Signature is a string that identifies how a run failed, or "" if it did not. Failures with the
// same signature probably have the same cause. Failure files store signatures, so their wording is
// stable.
type Signature = oracle.Signature

// SignatureOf returns how a run failed: a violated invariant, a failed expectation, a stuck run, or
// a crash of meshsim.
func SignatureOf(r *scenarios.Result, err error) Signature {
	return oracle.MainFailure(r, err).Signature
}

// Watched lists the rules, grouped by section in the order of the page.
var Watched = watched.Rules

func init() { usercode.MarkBuiltIn(new(runSize)) }
