package expect

import (
	"fmt"
	"reflect"
	"strings"
)

// Limits of one evaluation. They are counted, so they are the same on every machine.
const (
	maxSteps  = 1_000_000_000 // elements that loops visit, or that operations read
	maxMemory = 64 << 20      // bytes of new lists and strings

	elementSize  = 16      // bytes that an element of a list counts for, beside its content
	smallValue   = 1 << 10 // bytes of a result that is free, so that loops can make temporary values
	pollInterval = 1 << 16 // steps between checks for an interrupt
)

var (
	errSteps       = &limitError{fmt.Sprintf("too much work; allowed: %d steps in one evaluation", maxSteps)}
	errMemory      = &limitError{fmt.Sprintf("too much data; allowed: %d MiB of lists and strings in one evaluation", maxMemory>>20)}
	errInterrupted = &limitError{"the evaluation was interrupted"}
)

// budget counts the work and the memory of an evaluation. Its methods panic with a
// *limitError; see machine.run.
type budget struct {
	stop     func() bool // reports an interrupt; may be nil
	steps    int64
	nextPoll int64
	memory   int64
}

func (b *budget) reset() { b.steps, b.nextPoll, b.memory = 0, pollInterval, 0 }

func (b *budget) step(n int64) {
	if b.steps += n; b.steps > b.nextPoll {
		b.poll()
	}
}

func (b *budget) poll() {
	if b.steps > maxSteps {
		panic(errSteps)
	}
	if b.stop != nil && b.stop() {
		panic(errInterrupted)
	}
	b.nextPoll = min(b.steps+pollInterval, maxSteps)
}

// allocate counts bytes.
func (b *budget) allocate(n int64) {
	b.afford(n)
	b.memory += n
}

// afford checks that n more bytes would fit, without counting them.
func (b *budget) afford(n int64) {
	if n > maxMemory-b.memory {
		panic(errMemory)
	}
}

// read counts the work of reading operands.
func (b *budget) read(operands ...any) {
	var total int64
	for _, v := range operands {
		if total += sizeOf(v, 0); total > 2*maxMemory { // two of the largest values can be compared
			panic(errMemory)
		}
	}
	b.step(total / elementSize)
}

// made counts the memory of a new value, and returns the value.
func (b *budget) made(v any) any {
	if size := sizeOf(v, 0); size > smallValue {
		b.allocate(size)
	}
	return v
}

// reading wraps an operation so that its operands are counted.
func (b *budget) reading(f func([]any) any) func([]any) any {
	return func(v []any) any {
		b.read(v...)
		return f(v)
	}
}

// metered wraps an operation so that its operands and its result are counted.
func (b *budget) metered(f func([]any) any) func([]any) any {
	return b.reading(func(v []any) any { return b.made(f(v)) })
}

// isTiny reports whether a value takes less than a step to read. Most operands do.
func isTiny(v any) bool {
	switch v := v.(type) {
	case float64, int, bool:
		return true
	case string:
		return len(v) < elementSize
	}
	return false
}

// sizeOf returns the bytes that a value counts for. A list that occurs twice counts twice,
// since every operation reads it twice. Deep elements count more, since toJSON indents them.
func sizeOf(v any, depth int64) (size int64) {
	switch v := v.(type) {
	case nil, bool, int, float64, interval, *doubt:
	case string:
		return int64(len(v))
	case maybe:
		return sizeOf(v.value, depth)
	case []any:
		for _, e := range v {
			size += elementSize + depth + sizeOf(e, depth+1)
		}
	default: // maps, and the typed lists that some functions return
		switch r := reflect.ValueOf(v); r.Kind() {
		case reflect.Slice:
			return sizeOf(listOf(v), depth)
		case reflect.Map:
			for entry := r.MapRange(); entry.Next(); { //meshsim:allow maprange: a sum of integers
				size += elementSize + depth + sizeOf(entry.Key().Interface(), depth+1) + sizeOf(entry.Value().Interface(), depth+1)
			}
		}
	}
	return size
}

// anticipate checks a call of a function whose result or work can be far larger than its
// arguments, before the call.
func (b *budget) anticipate(function string, args []any) {
	text := func(i int) (s string) {
		if i < len(args) {
			s, _ = args[i].(string)
		}
		return s
	}
	length := func(i int) int64 { return int64(len(text(i))) }
	matches := func() int64 { return int64(strings.Count(text(0), text(1))) }
	switch function {
	case "repeat":
		times, _ := intervalOf(args[1])
		b.afford(length(0) * int64(min(times.hi, maxMemory+1)))
	case "replace":
		b.afford(matches() * length(2))
	case "split", "splitAfter":
		b.afford(matches() * elementSize)
	case "join":
		b.afford(int64(len(listOf(args[0]))) * length(1))
	case "fromJSON":
		b.afford(length(0) * elementSize)
	case "trim":
		b.step(length(0) * length(1) / elementSize)
	case "uniq": // compares all pairs
		b.step(int64(len(listOf(args[0]))) * sizeOf(args[0], 0) / elementSize / 2)
	}
}
