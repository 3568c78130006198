package history

import (
	"encoding/json"
	"flag"
	"os"
	"slices"
	"strconv"
	"testing"

	"github.com/anishathalye/porcupine"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/clock"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

func TestMain(m *testing.M) {
	// Histories are cheap, and the interesting ones are rare.
	if err := flag.Set("rapid.checks", strconv.Itoa(testsize.Pick(500, 3000))); err != nil {
		panic(err)
	}
	testsize.Main(m, os.LookupEnv)
}

// refOp is an operation of the reference checker. The value 0 stands for null.
type refOp struct {
	op            string
	key, old, new int
	result        int // of get, or 1 for a cas that swapped
	call, end     uint64
	failed        bool
}

// bruteForce tries every order of every permitted subset of the operations, on all keys at once.
// It knows only the outcomes that known accepts, and the calls up to event until.
func bruteForce(ops []refOp, until uint64, known func(refOp) bool) bool {
	ended := func(o refOp) bool { return o.end != 0 && o.end <= until && known(o) }
	var try func(rest []refOp, store [2]int) bool
	try = func(rest []refOp, store [2]int) bool {
		if !slices.ContainsFunc(rest, ended) {
			return true
		}
		for i, o := range rest {
			if slices.ContainsFunc(rest, func(p refOp) bool { return ended(p) && p.end < o.call }) {
				continue
			}
			next := store
			if result := apply(&next, o); (!ended(o) || result == o.result) && try(slices.Delete(slices.Clone(rest), i, i+1), next) {
				return true
			}
		}
		return false
	}
	return try(slices.DeleteFunc(slices.Clone(ops), func(o refOp) bool { return o.call > until || o.failed && ended(o) }), [2]int{})
}

func apply(store *[2]int, o refOp) (result int) {
	switch {
	case o.op == "get":
		return store[o.key]
	case o.op == "put":
		store[o.key] = o.new
	case store[o.key] == o.old:
		store[o.key] = o.new
		return 1
	}
	return 0
}

func orNull(v int) any {
	if v == 0 {
		return nil
	}
	return v
}

func emit(c trace.Sink, seq uint64, what string, entry trace.HistoryEntry) {
	text, _ := json.Marshal(entry)
	c.Emit(&trace.Event{Kind: trace.ProgramEvent, Seq: seq, T: clock.Time(seq), Payload: trace.Payload{What: what, Detail: string(text)}})
}

// feed emits the events of the operations in order, and returns the result.
func feed(c trace.CheckingSink, ops []refOp) trace.Invariant {
	events := map[uint64]int{}
	var last uint64
	for i, o := range ops {
		events[o.call], events[o.end], last = i, i, max(last, o.call, o.end)
	}
	for seq := uint64(1); seq <= last; seq++ {
		o, entry := ops[events[seq]], trace.HistoryEntry{ID: uint64(events[seq])}
		switch {
		case seq == o.call:
			entry.Op = o.op
			entry.Args = map[string][]any{"get": {o.key}, "put": {o.key, orNull(o.new)}, "cas": {o.key, orNull(o.old), orNull(o.new)}}[o.op]
			emit(c, seq, trace.HistoryCall, entry)
		case seq == o.end && o.failed:
			emit(c, seq, trace.HistoryFail, entry)
		case seq == o.end:
			if entry.Result = orNull(o.result); o.op == "cas" {
				entry.Result = o.result == 1
			}
			emit(c, seq, trace.HistoryReturn, entry)
		}
	}
	return c.Result()
}

// drawHistory runs operations against a store, and falsifies some outcomes.
func drawHistory(t *rapid.T) (ops []refOp) {
	var store [2]int
	var called, applied []int
	value, keys := rapid.IntRange(0, 3), rapid.IntRange(0, 1).Draw(t, "last key")
	take := func(list *[]int) int {
		i := rapid.IntRange(0, len(*list)-1).Draw(t, "which")
		n := (*list)[i]
		*list = slices.Delete(*list, i, i+1)
		return n
	}
	for seq := uint64(1); seq <= 26; seq++ {
		switch action := rapid.IntRange(0, 3).Draw(t, "action"); {
		case action <= 1 && len(applied) > 0:
			o := &ops[take(&applied)]
			switch fate := rapid.IntRange(0, 11).Draw(t, "fate"); {
			case fate == 1 || fate == 2 || fate == 3: // stays pending
			case fate == 4:
				o.end, o.failed = seq, true
			case fate == 5 && o.op == "get":
				o.end, o.result = seq, value.Draw(t, "wrong")
			case fate == 5 && o.op == "cas":
				o.end, o.result = seq, 1-o.result
			default:
				o.end = seq
			}
		case action <= 2 && len(called) > 0:
			i := take(&called)
			ops[i].result, applied = apply(&store, ops[i]), append(applied, i)
		case len(ops) < 8:
			called = append(called, len(ops))
			ops = append(ops, refOp{
				op: rapid.SampledFrom([]string{"get", "put", "cas"}).Draw(t, "op"), call: seq,
				key: rapid.IntRange(0, keys).Draw(t, "key"), old: value.Draw(t, "old"), new: value.Draw(t, "new"),
			})
		}
	}
	return ops
}

// customKV is the kv model as a user would write it.
var customKV = porcupine.Model{
	Partition: func(all []porcupine.Operation) (parts [][]porcupine.Operation) {
		byKey := map[Value][]porcupine.Operation{}
		for _, o := range all {
			key := o.Input.(Input).Args[0]
			byKey[key] = append(byKey[key], o)
		}
		for _, part := range byKey {
			parts = append(parts, part)
		}
		return parts
	},
	Init: func() any { return Null },
	Step: func(state, input, output any) (bool, any) {
		switch in := input.(Input); {
		case in.Op == "get":
			return output == Unknown || output == state, state
		case in.Op == "put":
			return true, in.Args[1]
		case in.Args[1] == state:
			return output != Value("false"), in.Args[2]
		}
		return output != Value("true"), state
	},
}

func TestAgreesWithBruteForce(t *testing.T) {
	testsize.FullOnly(t)
	names := []string{"n0"}
	all := func(refOp) bool { return true }
	rapid.Check(t, func(t *rapid.T) {
		ops := drawHistory(t)
		var first uint64
		for seq := uint64(26); seq > 0 && !bruteForce(ops, seq, all); seq-- {
			first = seq
		}
		for _, c := range []trace.CheckingSink{BuiltIn("kv", names), Linearizable(customKV, "get", "put", "cas")(names)[0]} {
			r := feed(c, ops)
			require.Equal(t, first, r.FirstSeq, "%+v", r)
			if first == 0 {
				observed := slices.ContainsFunc(ops, func(o refOp) bool {
					var empty [2]int
					return o.end != 0 && !o.failed && apply(&empty, o) != o.result
				})
				require.Equal(t, map[bool]string{true: "passed", false: "vacuous"}[observed], r.Verdict)
				continue
			}
			require.Equal(t, "failed", r.Verdict)
			shown := func(o refOp) bool {
				return slices.ContainsFunc(r.History.Operations, func(s trace.Operation) bool { return s.CallSeq == o.call })
			}
			require.False(t, bruteForce(ops, first, shown), "the omitted operations could explain %v", r.History.Lines())
			requireMinimal(t, c.(*check), ops, first)
		}
	})
}

// requireMinimal checks that the core of a violation needs each of its outcomes.
func requireMinimal(t *rapid.T, c *check, ops []refOp, first uint64) {
	part, _, _ := c.findViolation()
	core := newSearcher(c.model, len(part)).core(part, first)
	for _, spare := range core {
		require.True(t, bruteForce(ops, first, func(o refOp) bool {
			return o.call != spare.call.seq && slices.ContainsFunc(core, func(k *operation) bool { return k.call.seq == o.call })
		}), "%v is not needed", spare.describe())
	}
}
