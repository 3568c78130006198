package export

import (
	"time"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/delivery"
)

// maxEnded is how many messages without a copy under way an export remembers.
const maxEnded = 1 << 16

// messageRows feeds a table whose rows are about application messages.
type messageRows[T any] struct{ *delivery.Tracker[T] }

func trackMessages[T any](r *Run, hooks delivery.Hooks[T]) messageRows[T] {
	t := delivery.NewTracker(len(r.Header.Names), maxEnded, hooks)
	if r.Header.From != 0 { // the trace lacks the start of the nodes, and their broadcasts would seem complete
		for node := range r.Header.Names {
			t.Emit(&trace.Event{Kind: trace.NodeUp, Node: sim.NodeID(node)})
		}
	}
	return messageRows[T]{t}
}

func (t messageRows[T]) finish() { t.Finish() }

// classes returns the class of each flow that has one.
func (r *Run) classes() map[trace.Flow]string {
	classes := make(map[trace.Flow]string, len(r.Classes))
	for _, c := range r.Classes {
		classes[c.Flow] = c.Class
	}
	return classes
}

// measured reports whether the run's metrics count a message that was submitted at t.
func (r *Run) measured(t clock.Time) bool {
	return r.Unmeasured == nil || !r.Unmeasured(time.Duration(t))
}

// receipt is the first arrival of a message at a receiver.
type receipt struct {
	happened bool
	at       clock.Time
	hops     int64
}

func receiptOf(e *trace.Event) receipt { return receipt{true, e.T, delivery.Hops(e)} }

// cell returns v, or null if there was no arrival.
func (a receipt) cell(v int64) cell { return cell{integer: v, null: !a.happened} }
