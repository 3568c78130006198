package program

import (
	"encoding/json"
	"fmt"

	"meshsim/mesh"
	"meshsim/trace"
)

// historyEntry is the call, return or failure of a client operation; see mesh.Outbox.Call.
type historyEntry struct {
	Type   string            `json:"type"`
	ID     *int64            `json:"id"`
	Op     string            `json:"op"`
	Args   []json.RawMessage `json:"args"`
	Result json.RawMessage   `json:"result"`
}

var historyEvents = map[string]string{"call": trace.HistoryCall, "return": trace.HistoryReturn, "fail": trace.HistoryFail}

// checkHistory checks the form of a response's entries. The history's model checks their meaning.
func checkHistory(entries []historyEntry) error {
	for i, e := range entries {
		switch {
		case historyEvents[e.Type] == "":
			return fmt.Errorf("history[%d] has the type %q; allowed: call, return, fail", i, e.Type)
		case e.ID == nil || *e.ID < 0:
			return fmt.Errorf("history[%d] needs an id of 0 or more", i)
		case e.Type == "call" && e.Op == "":
			return fmt.Errorf("history[%d] is a call without op", i)
		case e.Type != "call" && (e.Op != "" || e.Args != nil):
			return fmt.Errorf("history[%d] has op or args; allowed: in a call", i)
		case e.Type != "return" && e.Result != nil:
			return fmt.Errorf("history[%d] has a result; allowed: in a return", i)
		}
	}
	return nil
}

func emitHistory(entries []historyEntry, out *mesh.Outbox) {
	for _, e := range entries {
		entry := trace.HistoryEntry{ID: uint64(*e.ID), Op: e.Op}
		for _, arg := range e.Args {
			entry.Args = append(entry.Args, arg)
		}
		if e.Result != nil {
			entry.Result = e.Result
		}
		out.Event(historyEvents[e.Type], entry)
	}
}

// historyAudit checks for the examiner that calls and their ends match.
type historyAudit struct {
	pending  map[int64]int // the process that called each operation, by id
	process  int
	findings []Finding // one if the program recorded an operation
}

func (h *historyAudit) add(entries []historyEntry) {
	for _, e := range entries {
		if h.findings == nil {
			h.pending, h.findings = map[int64]int{}, []Finding{{Name: "pairs the calls and returns in its history", OK: true}}
		}
		f := &h.findings[0]
		switch process, pending := h.pending[*e.ID]; {
		case e.Type == "call" && pending && process == h.process:
			f.OK, f.Detail = false, fmt.Sprintf("reuses the id %d of a pending operation", *e.ID)
		case e.Type == "call":
			h.pending[*e.ID] = h.process
		case !pending:
			f.OK, f.Detail = false, fmt.Sprintf("ends operation %d, which it never called or has already ended", *e.ID)
		default:
			delete(h.pending, *e.ID)
		}
	}
}
