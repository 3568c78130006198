package oracle

import (
	"math/bits"

	"github.com/tidwall/gjson"
)

// jsonReader reads JSON in a single pass. Each reading method consumes the next value, whatever its
// type. Rules read nearly every message of a run, and gjson takes twice as long for that, because
// it finds the end of a value before it looks inside.
//
// jsonReader does not validate. On invalid JSON it returns arbitrary values, but always terminates.
// It leaves values in unusual forms to gjson.
type jsonReader struct {
	text string
	at   int
}

// members iterates over the keys of an object. The loop body may read a key's value. If it doesn't,
// the value is skipped. A value that is not an object has no members.
func (j *jsonReader) members(yield func(key string) bool) {
	if j.peek() != '{' {
		j.skip()
		return
	}
	for j.at++; j.peek() == '"'; {
		key := j.string()
		j.peek()
		value := j.at
		if !yield(key) {
			return
		}
		if j.at == value {
			j.skip()
		}
	}
	j.at++
}

// elements iterates over the elements of an array, in the same way as members. Any other value is
// treated as an array with one element.
func (j *jsonReader) elements(yield func() bool) {
	inArray := j.peek() == '['
	if inArray {
		j.at++
	}
	for j.peek() != ']' && j.at < len(j.text) {
		value := j.at
		if !yield() {
			return
		}
		if j.at == value {
			j.skip()
		}
		if !inArray {
			return
		}
	}
	j.at++
}

// string reads a string. It returns "" for any other value.
func (j *jsonReader) string() string {
	if j.peek() == '"' {
		start := j.at + 1
		if end := quoteOrEscape(j.text, start); end < len(j.text) && j.text[end] == '"' {
			j.at = end + 1
			return j.text[start:end]
		}
	}
	return gjson.Parse(j.raw()).Str
}

// safeDigits is the most digits that always fit in an int64.
const safeDigits = 18

func (j *jsonReader) int() int64 {
	raw := j.raw()
	if n, ok := smallNumber(raw); ok {
		return n
	}
	return gjson.Parse(raw).Int()
}

func (j *jsonReader) uint() uint64 {
	raw := j.raw()
	if n, ok := smallNumber(raw); ok {
		return uint64(n)
	}
	return gjson.Parse(raw).Uint()
}

// smallNumber parses raw if it consists of at most safeDigits digits.
func smallNumber(raw string) (n int64, ok bool) {
	for i := range len(raw) {
		digit := raw[i] - '0'
		if digit > 9 {
			return 0, false
		}
		n = 10*n + int64(digit)
	}
	return n, len(raw) <= safeDigits
}

func (j *jsonReader) bool() bool { return gjson.Parse(j.raw()).Bool() }

// atNumber reports whether the next value is a number, without consuming it.
func (j *jsonReader) atNumber() bool {
	c := j.peek()
	return c == '-' || '0' <= c && c <= '9'
}

// raw returns the source text of the next value.
func (j *jsonReader) raw() string {
	if j.peek(); j.at >= len(j.text) {
		return ""
	}
	start := j.at
	j.skip()
	return j.text[start:j.at]
}

// between holds the bytes that separate keys and values. endsWord holds the bytes that can follow a
// number, true, false or null.
var between, endsWord = byteSet(" \t\r\n,:"), byteSet(" \t\r\n,:]}")

func byteSet(members string) (set [256]bool) {
	for i := range len(members) {
		set[members[i]] = true
	}
	return set
}

// peek advances to the next key, value or closing bracket, and returns its first byte. It returns 0
// at the end of the text.
func (j *jsonReader) peek() byte {
	text := j.text
	for i := j.at; i < len(text); i++ {
		if c := text[i]; !between[c] {
			j.at = i
			return c
		}
	}
	j.at = len(text)
	return 0
}

// skip advances past the current value.
func (j *jsonReader) skip() {
	text, i := j.text, j.at
	for depth := 0; i < len(text); {
		c := text[i]
		switch i++; {
		case c == '"':
			for i = quoteOrEscape(text, i); i < len(text) && text[i] != '"'; {
				i = quoteOrEscape(text, i+2)
			}
			i++
		case c == '{' || c == '[':
			depth++
		case c == '}' || c == ']':
			depth--
		case depth == 0:
			for i < len(text) && !endsWord[text[i]] {
				i++
			}
		}
		if depth <= 0 {
			break
		}
	}
	j.at = min(i, len(text))
}

// quoteOrEscape returns the position of the first quote or backslash at or after i, or len(text) if
// there is none. Messages consist mostly of ids and keys, so it scans eight bytes at a time
// (Warren, "Hacker's Delight", section 6-1).
func quoteOrEscape(text string, i int) int {
	const ones, highs = 0x0101010101010101, 0x8080808080808080
	for ; i+8 <= len(text); i += 8 {
		s := text[i : i+8]
		word := uint64(s[0]) | uint64(s[1])<<8 | uint64(s[2])<<16 | uint64(s[3])<<24 |
			uint64(s[4])<<32 | uint64(s[5])<<40 | uint64(s[6])<<48 | uint64(s[7])<<56
		quotes, escapes := word^(ones*'"'), word^(ones*'\\')
		if found := ((quotes-ones)&^quotes | (escapes-ones)&^escapes) & highs; found != 0 {
			return i + bits.TrailingZeros64(found)/8
		}
	}
	for i < len(text) && text[i] != '"' && text[i] != '\\' {
		i++
	}
	return min(i, len(text))
}

// readMember reads one member of an object, and skips the others.
func readMember[T any](j *jsonReader, name string, read func(*jsonReader) T) (value T) {
	for key := range j.members {
		if key == name {
			value = read(j)
		}
	}
	return value
}

// readList reads each element of an array.
func readList[T any](j *jsonReader, read func(*jsonReader) T) (all []T) {
	for range j.elements {
		all = append(all, read(j))
	}
	return all
}
