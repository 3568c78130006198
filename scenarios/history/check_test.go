package history

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/mesh"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

// script feeds a check with lines such as `call {"id":1,"op":"get"}` and `crash`.
func script(c trace.CheckingSink, lines ...string) trace.Invariant {
	for i, line := range lines {
		what, detail, _ := strings.Cut(line, " ")
		e := trace.Event{Kind: trace.ProgramEvent, Seq: uint64(i + 1), Payload: trace.Payload{What: "history." + what, Detail: detail}}
		if what == "crash" {
			e.Kind = trace.NodeDown
		}
		c.Emit(&e)
	}
	return c.Result()
}

func TestRecording(t *testing.T) {
	const put, get, done = `call {"id":1,"op":"put","args":[1]}`, `call {"id":1,"op":"get"}`, `return {"id":1}`
	for name, c := range map[string]struct {
		lines []string
		want  string
	}{
		"only writes":         {[]string{put, done}, "linearizable vacuous: no result depends on another operation, as a read of a written value does (1 called, 1 returned)"},
		"unknown operation":   {[]string{`call {"id":1,"op":"delete"}`}, "history failed: n0: delete() is pending, but the model has no such operation"},
		"put with a result":   {[]string{put, `return {"id":1,"result":"ok"}`}, "put must return null"},
		"cas with no result":  {[]string{`call {"id":1,"op":"cas","args":[1,2]}`, done}, "cas must return true or false"},
		"return twice":        {[]string{put, done, done}, "history failed: n0 ends operation 1, which"},
		"pending id":          {[]string{put, get}, "history failed: n0 reuses the id 1"},
		"id after a crash":    {[]string{put, "crash", get, `return {"id":1,"result":1}`}, "linearizable passed"},
		"misspelt field":      {[]string{get, `return {"id":1,"value":1}`}, `unknown field "value"`},
		"failed write read":   {[]string{put, `fail {"id":1}`, get, `return {"id":1,"result":1}`}, "linearizable failed"},
		"order of keys":       {[]string{`call {"id":1,"op":"put","args":[{"a":1,"b":2}]}`, done, get, `return {"id":1,"result":{"b":2, "a":1}}`}, "passed"},
		"integers beyond 2⁵³": {[]string{`call {"id":1,"op":"put","args":[9007199254740993]}`, done, get, `return {"id":1,"result":9007199254740992}`}, "linearizable failed"},
	} {
		r := script(BuiltIn("register", []string{"n0"}), c.lines...)
		assert.Contains(t, r.Name+" "+r.Verdict+": "+r.Detail, c.want, name)
	}
}

// Each of these histories could come from a store that discards every write.
func TestForgetfulStoreDoesNotPass(t *testing.T) {
	acknowledging := Linearizable(porcupine.Model{
		Init: func() any { return Value("0") },
		Step: func(state, input, output any) (bool, any) {
			if in := input.(Input); in.Op == "put" {
				return output == Unknown || output == Value(`"ok"`), in.Args[0]
			}
			return output == Unknown || output == state, state
		},
	}, "get", "put")
	names := []string{"n0"}
	const put, get = `call {"id":1,"op":"put","args":[1]}`, `call {"id":2,"op":"get"}`
	for name, r := range map[string]trace.Invariant{
		"reads time out":       script(BuiltIn("register", names), put, `return {"id":1}`, get),
		"cas never matches":    script(BuiltIn("register", names), put, `return {"id":1}`, `call {"id":2,"op":"cas","args":[2,3]}`, `return {"id":2,"result":false}`),
		"cas of an empty key":  script(BuiltIn("register", names), `call {"id":1,"op":"cas","args":[null,1]}`, `return {"id":1,"result":true}`),
		"writes return values": script(acknowledging(names)[0], put, `return {"id":1,"result":"ok"}`, get),
		"initial value read":   script(acknowledging(names)[0], put, get, `return {"id":2,"result":0}`),
	} {
		assert.Equal(t, "vacuous", r.Verdict, name)
	}
	assert.Equal(t, "passed", script(acknowledging(names)[0], put, get, `return {"id":2,"result":1}`).Verdict)
}

func TestValuesThatJSONConfusesAreRefused(t *testing.T) {
	var out mesh.Outbox
	assert.Panics(t, func() { out.Call(1, "put", struct{ n int }{1}) })
	assert.Panics(t, func() { out.Return(1, "\xff") })
	assert.NotPanics(t, func() { out.Call(1, "put", nil, []byte("\xff"), "\ufffd", `\ufffd`, struct{}{}, (*int)(nil)) })
}

func TestMistakesInACustomModel(t *testing.T) {
	run := func(m porcupine.Model, op string) trace.Invariant {
		return script(Linearizable(m, "get")([]string{"n0"})[0], `call {"id":1,"op":"`+op+`","args":[1]}`, `return {"id":1,"result":1}`)
	}
	assert.Contains(t, run(customKV, "got").Detail, `no operation "got"; allowed: get`)
	panics, loses := customKV, customKV
	panics.Step = func(_, _, _ any) (bool, any) { panic("oops") }
	assert.PanicsWithValue(t, "history: the model panicked: oops", func() { run(panics, "get") })
	loses.Partition = func([]porcupine.Operation) [][]porcupine.Operation { return nil }
	assert.Panics(t, func() { run(loses, "get") })
}

func TestExcerptHasTheWritesThatWereRead(t *testing.T) {
	ops := []refOp{
		{op: "put", new: 3, call: 1, end: 2},
		{op: "put", new: 1, call: 3},
		{op: "put", new: 2, call: 4},
		{op: "get", result: 1, call: 5, end: 6},
		{op: "get", result: 2, call: 7, end: 8},
		{op: "get", result: 1, call: 9, end: 10},
		{op: "get", result: 7, call: 11, end: 12},
	}
	names := []string{"n0"}
	for _, c := range []trace.CheckingSink{BuiltIn("kv", names), Linearizable(customKV, "get", "put")(names)[0]} {
		assert.Equal(t, []string{
			"  3ns (#3)                n0: put(0, 1) is pending",
			"  4ns (#4)                n0: put(0, 2) is pending",
			"  5ns (#5) to 6ns (#6)    n0: get(0) returned 1",
			"  7ns (#7) to 8ns (#8)    n0: get(0) returned 2",
			"  9ns (#9) to 10ns (#10)  n0: get(0) returned 1",
		}, feed(c, ops).History.Lines())
	}
}

func TestHardHistoryIsVacuous(t *testing.T) {
	testsize.FullOnly(t)
	var ops []refOp
	for i := range 30 {
		ops = append(ops, refOp{op: "put", new: i + 1, call: uint64(i + 1), end: uint64(i + 31)})
	}
	ops = append(ops, refOp{op: "get", result: 99, call: 61, end: 62})
	r := feed(BuiltIn("kv", []string{"n0"}), ops)
	assert.Equal(t, "vacuous", r.Verdict)
	assert.Contains(t, r.Detail, "undecided")

	ops = append(ops, refOp{op: "get", key: 1, result: 99, call: 63, end: 64})
	assert.EqualValues(t, 64, feed(BuiltIn("kv", []string{"n0"}), ops).FirstSeq, "an undecided key must not hide another key's violation")
}

// workload returns a linearizable history of five clients on one key, in which a tenth of the
// operations time out, and the number of its last event.
func workload(n int, kinds ...string) (ops []refOp, seq uint64) {
	random := rand.New(rand.NewPCG(1, 2))
	var store [2]int
	var clients [5]struct{ op, phase int }
	for len(ops) < n {
		c := &clients[random.IntN(len(clients))]
		switch seq++; c.phase {
		case 0:
			c.op, ops = len(ops), append(ops, refOp{op: kinds[random.IntN(len(kinds))], old: store[0], new: len(ops) + 1, call: seq})
			if random.IntN(20) == 0 { // the request is lost
				continue
			}
		case 1:
			ops[c.op].result = apply(&store, ops[c.op])
		case 2:
			if random.IntN(20) != 0 { // else the response is lost
				ops[c.op].end = seq
			}
		}
		c.phase = (c.phase + 1) % 3
	}
	return ops, seq
}

func TestLongHistoryWithTimeouts(t *testing.T) {
	testsize.FullOnly(t)
	for _, c := range []struct {
		n     int
		kinds []string
	}{{3000, []string{"get", "put"}}, {1000, []string{"get", "put", "cas"}}} {
		ops, seq := workload(c.n, c.kinds...)
		ops = append(ops,
			refOp{op: "put", new: -1, call: seq + 1, end: seq + 2}, refOp{op: "put", new: -2, call: seq + 3, end: seq + 4},
			refOp{op: "get", result: -2, call: seq + 5, end: seq + 6})
		assert.Equal(t, "passed", feed(BuiltIn("kv", []string{"n0"}), ops).Verdict, c.kinds)

		ops[len(ops)-1].result = -1
		r := feed(BuiltIn("kv", []string{"n0"}), ops)
		require.Equal(t, seq+6, r.FirstSeq, "%v: %s", c.kinds, r.Detail)
		assert.Len(t, r.History.Operations, 3, c.kinds)
	}
}

func TestPendingOperationsMakeAVacuousHistoryUnknown(t *testing.T) {
	const put, done = `call {"id":1,"op":"put","args":[1]}`, `return {"id":1}`
	unexercised := func(lines ...string) bool { return script(BuiltIn("register", []string{"n0"}), lines...).Unexercised }
	assert.True(t, unexercised())
	assert.True(t, unexercised(put, done))
	assert.False(t, unexercised(put))
	assert.False(t, unexercised(put, done, `call {"id":2,"op":"get"}`))
}
