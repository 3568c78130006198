package mesh

import (
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"
	jsonv2 "encoding/json/v2"
	"fmt"
	"reflect"
	"unicode/utf8"

	"meshsim/trace"
)

// Call records that a client at this node invokes an operation, such as Call(7, "put", "k", 1).
// The scenario's [history] table, or package scenarios/history, checks that the operations of all
// nodes are linearizable. Arguments and results are compared as JSON.
//
// id must differ from those of this node's pending operations, unless the node has crashed since
// their calls. An operation stays pending until Return or Fail, and may take effect at any time
// after its call or never. So record nothing after a timeout.
func (o *Outbox) Call(id uint64, op string, args ...any) {
	for _, arg := range args {
		mustSurviveJSON(arg)
	}
	o.Event(trace.HistoryCall, trace.HistoryEntry{ID: id, Op: op, Args: args})
}

// Return records that an operation took effect, and its result: nil if it has none.
func (o *Outbox) Return(id uint64, result any) {
	mustSurviveJSON(result)
	o.Event(trace.HistoryReturn, trace.HistoryEntry{ID: id, Result: result})
}

// Fail records that an operation did not take effect and never will.
func (o *Outbox) Fail(id uint64) { o.Event(trace.HistoryFail, trace.HistoryEntry{ID: id}) }

// mustSurviveJSON panics for two kinds of value whose differences JSON erases. A wrong read of
// such a value would pass.
func mustSurviveJSON(value any) {
	text, err := json.Marshal(value) // Event reports the error
	v := reflect.Indirect(reflect.ValueOf(value))
	if string(text) == "{}" && v.Kind() == reflect.Struct && !v.IsZero() {
		panic(fmt.Sprintf("mesh: a history can't record a %T, because JSON omits its fields; export them", value))
	}
	if err != nil || !bytes.ContainsRune(text, utf8.RuneError) {
		return
	}
	if _, err := jsonv2.Marshal(value, json.DefaultOptionsV1(), jsontext.AllowInvalidUTF8(false)); err != nil {
		panic("mesh: a history can't record a string that is not UTF-8; pass a []byte")
	}
}

// Call is Outbox.Call for a protocol.
func (c *Context) Call(id uint64, op string, args ...any) { c.out.Call(id, op, args...) }

// Return is Outbox.Return for a protocol.
func (c *Context) Return(id uint64, result any) { c.out.Return(id, result) }

// Fail is Outbox.Fail for a protocol.
func (c *Context) Fail(id uint64) { c.out.Fail(id) }
