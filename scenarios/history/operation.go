package history

import (
	"encoding/json"
	"strings"

	"meshsim/clock"
	"meshsim/trace"
)

// Value is an argument or result as JSON, without white space and with sorted keys.
type Value string

const (
	// Null is the result of an operation that returns nothing.
	Null Value = "null"
	// Unknown is the result of a pending operation. A model must accept it, and return the
	// state after the operation took effect.
	Unknown Value = ""
)

// Decode stores the value in the variable that target points to, as json.Unmarshal does.
func (v Value) Decode(target any) error { return json.Unmarshal([]byte(v), target) }

func valueOf(decoded any) Value {
	var text strings.Builder
	e := json.NewEncoder(&text)
	e.SetEscapeHTML(false)
	_ = e.Encode(decoded) // it came from JSON
	return Value(strings.TrimSpace(text.String()))
}

// Input is an operation with its arguments, as a model receives it.
type Input struct {
	Op   string
	Args []Value
}

// String returns the input as a function call.
func (in Input) String() string {
	args := make([]string, len(in.Args))
	for i, a := range in.Args {
		args[i] = string(a)
	}
	return in.Op + "(" + strings.Join(args, ", ") + ")"
}

// instant identifies an event. Operations are ordered by seq, which also orders simultaneous events.
type instant struct {
	seq uint64
	t   clock.Time
}

// operation is a call and its outcome.
type operation struct {
	Input
	node      string
	call, end instant // end is zero while it is pending
	result    Value   // Unknown unless it returned
}

func (o *operation) pending() bool { return o.end.seq == 0 }
func (o *operation) failed() bool  { return !o.pending() && o.result == Unknown }

// observes reports whether the operation returned a result other than null, as most reads do.
func (o *operation) observes() bool { return o.result != Unknown && o.result != Null }

// withoutOutcome returns a pending copy. It permits every order that the original permits.
func (o *operation) withoutOutcome() *operation {
	return &operation{Input: o.Input, node: o.node, call: o.call}
}

func (o *operation) describe() trace.Operation {
	outcome := "returned"
	if o.pending() {
		outcome = "pending"
	} else if o.failed() {
		outcome = "failed"
	}
	return trace.Operation{
		Node: o.node, Call: o.Input.String(), Outcome: outcome, Result: string(o.result),
		CallSeq: o.call.seq, CallNS: int64(o.call.t), EndSeq: o.end.seq, EndNS: int64(o.end.t),
	}
}

// prefix returns the history as it was after event seq.
func prefix(ops []*operation, seq uint64) (then []*operation) {
	for _, o := range ops {
		if o.call.seq > seq {
			break
		}
		if o.end.seq > seq {
			o = o.withoutOutcome()
		}
		then = append(then, o)
	}
	return then
}
