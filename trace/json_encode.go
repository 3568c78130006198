package trace

import (
	"encoding/binary"
	"strconv"
	"time"
	"unicode/utf8"

	"meshsim/clock"
	"meshsim/sim"
)

// encoder renders events as JSON with a fixed order of keys. It does not use a library,
// whose next release might change the bytes.
type encoder struct {
	names nameTable // as JSON strings
	epoch time.Time

	// A date is a prefix, which is cached for a second, and the ns within it.
	second uint64 // that prefix belongs to, counted from the epoch's own second
	prefix []byte // 2025-01-01T00:00:00.

	texts []envelopeText
}

func newEncoder(names []string, epoch time.Time) encoder {
	return encoder{names: newNameTable(names, AppendJSONString), epoch: epoch}
}

// kindText is the middle of an event's line, which depends only on the kind.
var kindText = func() (text [kindCount]string) {
	for k, row := range kinds {
		text[k] = `],"event_type":"` + row.name + `","node":`
	}
	return text
}()

// fieldText is the key of a field after a comma.
var fieldText = func() (text [fieldCount]string) {
	for f, name := range fieldNames {
		text[f] = `,"` + name + `":`
	}
	return text
}()

// event appends one event, without a line feed.
func (c *encoder) event(b []byte, e *Event) []byte {
	b = append(b, `{"t":`...)
	b = appendInt(b, int64(e.T))
	b = append(b, `,"seq":`...)
	b = appendUint(b, e.Seq)
	b = append(b, `,"cause":`...)
	b = appendUint(b, e.Cause)
	b = append(b, `,"because":[`...)
	for i, seq := range e.Because {
		if i > 0 {
			b = append(b, ',')
		}
		b = appendUint(b, seq)
	}
	b = append(b, kindText[e.Kind]...)
	b = append(b, c.names.of(e.Node)...)
	b = append(b, `,"peer":`...)
	b = append(b, c.names.of(e.Peer)...)
	b = append(b, `,"occurred_at":"`...)
	b = c.instant(b, e.T)
	b = append(b, `","payload":{`...)
	row := kinds[e.Kind].fields
	if e.Kind.OfEnvelope() && len(e.Path) > 0 {
		b = append(c.envelope(b, e), ',')
		row = row[commonFields:]
	}
	return append(c.fields(b, e, row), "}}"...)
}

// fields appends fields of the payload, separated by commas.
func (c *encoder) fields(b []byte, e *Event, row []field) []byte {
	start := len(b)
	for _, f := range row {
		if e.absent(f) {
			continue
		}
		key := fieldText[f]
		if len(b) == start {
			key = key[1:]
		}
		b = c.field(append(b, key...), f, e)
	}
	return b
}

// absent reports whether a field of the kind is omitted because it is empty.
func (p *Payload) absent(f field) bool {
	switch f {
	case fieldFlow, fieldN:
		return p.Flow.Name == ""
	case fieldInjected:
		return !p.Injected
	case fieldLose:
		return p.Lose == NoLose
	case fieldSkew:
		return p.Skew == 0
	case fieldBy:
		return p.By == ""
	case fieldVoices:
		return len(p.Voices) == 0
	case fieldMisdeed:
		return p.Misdeed == NoMisdeed
	case fieldKept:
		return p.Misdeed != Delayed
	case fieldAnswer, fieldError:
		return *p.text(f) == ""
	}
	return false
}

// optionalFields are the fields that may be absent.
const optionalFields fieldSet = 1<<fieldFlow | 1<<fieldN | 1<<fieldInjected | 1<<fieldLose | 1<<fieldSkew | 1<<fieldBy | 1<<fieldVoices |
	1<<fieldMisdeed | 1<<fieldKept | 1<<fieldAnswer | 1<<fieldError

// field appends the value of one payload field.
func (c *encoder) field(b []byte, f field, e *Event) []byte {
	switch f {
	case fieldID:
		b = append(b, '"')
		b, _ = e.ID.AppendText(b)
		return append(b, '"')
	case fieldType, fieldName, fieldWhat, fieldDetail, fieldRecord, fieldBy, fieldClaim, fieldStatement, fieldSource, fieldTier, fieldState,
		fieldWhy, fieldChannel, fieldPolicy, fieldEventType, fieldQuestion, fieldHash, fieldError:
		return AppendJSONString(b, *e.text(f))
	case fieldContent, fieldAnswer:
		return append(b, *e.text(f)...)
	case fieldControl:
		return strconv.AppendBool(b, e.Control)
	case fieldOrigin:
		return append(b, c.names.of(e.Origin)...)
	case fieldDestination:
		return append(b, c.names.of(e.Destination)...)
	case fieldPath:
		return c.path(b, e.Path)
	case fieldHops:
		return appendInt(b, hops(e.Path))
	case fieldFlow:
		if e.Flow.IsRow {
			return append(b, e.Flow.Name...)
		}
		return AppendJSONString(b, e.Flow.Name)
	case fieldInjected:
		return strconv.AppendBool(b, e.Injected)
	case fieldReason:
		return AppendJSONString(b, e.Reason.String())
	case fieldLayer:
		return AppendJSONString(b, e.Layer.String())
	case fieldHolds:
		return strconv.AppendBool(b, e.Holds)
	case fieldVoices:
		return c.path(b, e.Voices)
	case fieldLose:
		return AppendJSONString(b, e.Lose.String())
	case fieldMisdeed:
		return AppendJSONString(b, e.Misdeed.String())
	case fieldNext:
		return append(b, c.names.of(e.Next)...)
	case fieldSubject:
		return append(b, c.names.of(e.Subject)...)
	case fieldFrom:
		return AppendJSONString(b, e.From.String())
	case fieldTo:
		return AppendJSONString(b, e.To.String())
	case fieldEvent:
		return AppendJSONString(b, e.Evidence.String())
	default:
		return appendInt(b, e.integer(f))
	}
}

func (c *encoder) path(b []byte, path []sim.NodeID) []byte {
	b = append(b, '[')
	for i, id := range path {
		if i > 0 {
			b = append(b, ',')
		}
		b = append(b, c.names.of(id)...)
	}
	return append(b, ']')
}

// hops returns the number of links that a path has crossed.
func hops(path []sim.NodeID) int64 { return int64(max(len(path)-1, 0)) }

// instant appends the date of t like clock.Time.AppendRFC3339, but faster.
func (c *encoder) instant(b []byte, t clock.Time) []byte {
	const zeros = "000000000Z"
	since := uint64(t) + uint64(c.epoch.Nanosecond())
	second, ns := since/uint64(clock.Second), since%uint64(clock.Second)
	if second != c.second || c.prefix == nil {
		c.prefix = t.AppendRFC3339(c.prefix[:0], c.epoch)
		c.prefix = c.prefix[:len(c.prefix)-len(zeros)]
		c.second = second
	}
	b = append(b, c.prefix...)
	b = append(b, '0'+byte(ns/1e8))
	return append(binary.LittleEndian.AppendUint64(b, eightDigits(ns%1e8)|asciiZeros), 'Z')
}

// plainASCII marks the bytes that need no escape in a JSON string.
var plainASCII = func() (plain [utf8.RuneSelf]bool) {
	for c := range plain {
		plain[c] = c >= ' ' && c != '"' && c != '\\'
	}
	return plain
}()

// AppendJSONString appends s as a JSON string with only the escapes that RFC 8259,
// section 7 requires: the quote, the backslash and control characters, these in their
// short form if they have one. Each byte that is not UTF-8 becomes U+FFFD.
func AppendJSONString(b []byte, s string) []byte {
	b = append(b, '"')
	done := 0
	for i := 0; i < len(s); {
		if c := s[i]; c < utf8.RuneSelf {
			if !plainASCII[c] {
				b = append(b, s[done:i]...)
				b = appendEscape(b, c)
				done = i + 1
			}
			i++
			continue
		}
		r, size := utf8.DecodeRuneInString(s[i:])
		if r == utf8.RuneError && size == 1 {
			b = append(b, s[done:i]...)
			b = utf8.AppendRune(b, utf8.RuneError)
			done = i + 1
		}
		i += size
	}
	return append(append(b, s[done:]...), '"')
}

func appendEscape(b []byte, c byte) []byte {
	const hex = "0123456789abcdef"
	switch c {
	case '"', '\\':
		return append(b, '\\', c)
	case '\b':
		return append(b, `\b`...)
	case '\f':
		return append(b, `\f`...)
	case '\n':
		return append(b, `\n`...)
	case '\r':
		return append(b, `\r`...)
	case '\t':
		return append(b, `\t`...)
	}
	return append(b, '\\', 'u', '0', '0', hex[c>>4], hex[c&15])
}
