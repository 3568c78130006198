package program

import (
	"bytes"
	"strings"
	"sync"
)

const (
	stderrKept = 8 << 10 // bytes
	lastLines  = 8
)

// tail keeps the end of what a program prints to stderr.
type tail struct {
	print func(line string) // gets each line; nil: nobody

	mu      sync.Mutex
	text    []byte
	printed []byte // a line that is not complete yet
}

// Write implements io.Writer.
func (t *tail) Write(b []byte) (int, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.text = append(t.text, b...); len(t.text) > 2*stderrKept {
		t.text = append(t.text[:0], t.text[len(t.text)-stderrKept:]...)
	}
	if t.print == nil {
		return len(b), nil
	}
	t.printed = append(t.printed, b...)
	for {
		line, rest, whole := bytes.Cut(t.printed, []byte("\n"))
		if !whole && len(line) < stderrKept {
			return len(b), nil
		}
		t.print(plain(line))
		t.printed = append(t.printed[:0], rest...)
	}
}

// last returns the last lines.
func (t *tail) last() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	lines := strings.Split(strings.TrimSpace(plain(t.text)), "\n")
	return strings.Join(lines[max(0, len(lines)-lastLines):], "\n")
}

// plain makes text of a program safe to print: control characters could change what the
// user's terminal shows.
func plain(text []byte) string {
	return strings.Map(func(c rune) rune {
		if c < ' ' && c != '\n' && c != '\t' || c >= 0x7f && c < 0xa0 {
			return -1
		}
		return c
	}, string(bytes.ToValidUTF8(text, []byte("\uFFFD"))))
}

// excerpt returns as much of a text as a message should quote.
func excerpt(text []byte) string {
	const most = 200
	if len(text) > most {
		return plain(text[:most]) + "…"
	}
	return plain(text)
}
