package trace

import (
	"fmt"

	"meshsim/clock"
	"meshsim/internal/text/human"
)

// The event types of the program events that record a client operation. Their payload is a
// HistoryEntry.
const (
	HistoryCall   = "history.call"
	HistoryReturn = "history.return"
	HistoryFail   = "history.fail"
)

// HistoryEntry is the call, return or definite failure of a client operation.
type HistoryEntry struct {
	ID     uint64 `json:"id"`
	Op     string `json:"op,omitempty"`     // of a call
	Args   []any  `json:"args,omitempty"`   // of a call
	Result any    `json:"result,omitempty"` // of a return
}

// History is the part of a history that is not linearizable, in the order of the calls.
type History struct {
	Operations []Operation `json:"operations"`
	Omitted    int         `json:"omitted"` // earlier operations that belong to a long part
}

// Operation is a client operation in a History.
type Operation struct {
	Node    string `json:"node"`
	Call    string `json:"call"`             // such as put("k", 1)
	Outcome string `json:"outcome"`          // returned, failed or pending
	Result  string `json:"result,omitempty"` // as JSON
	CallSeq uint64 `json:"call_seq"`
	CallNS  int64  `json:"call_ns"`
	EndSeq  uint64 `json:"end_seq,omitempty"` // 0 if it is pending
	EndNS   int64  `json:"end_ns,omitempty"`
}

// String describes the operation and its outcome, without times.
func (o Operation) String() string {
	text := o.Node + ": " + human.ClipBytes(o.Call, quotedBytes)
	switch {
	case o.EndSeq == 0:
		return text + " is pending"
	case o.Result == "":
		return text + " failed"
	}
	return text + " returned " + human.ClipBytes(o.Result, quotedBytes)
}

// Lines describes each operation with its times. It returns nil if h is nil.
func (h *History) Lines() (lines []string) {
	if h == nil {
		return nil
	}
	if h.Omitted > 0 {
		lines = append(lines, fmt.Sprintf("  … %d earlier", h.Omitted))
	}
	var intervals []string
	width := 0
	for _, o := range h.Operations {
		interval := fmt.Sprintf("%v (#%d)", clock.Time(o.CallNS), o.CallSeq)
		if o.EndSeq != 0 {
			interval += fmt.Sprintf(" to %v (#%d)", clock.Time(o.EndNS), o.EndSeq)
		}
		intervals, width = append(intervals, interval), max(width, len(interval))
	}
	for i, o := range h.Operations {
		lines = append(lines, fmt.Sprintf("  %-*s  %v", width, intervals[i], o))
	}
	return lines
}
