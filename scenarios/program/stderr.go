package program

import (
	"bytes"
	"strings"
	"sync"
)

const (
	stderrKept = 8 << 10 // bytes
	lastLines  = 8
	syncMark   = "\x00" // see syncStderr
)

// tail keeps the end of what a program prints to stderr.
type tail struct {
	print  func(line string) // gets each line; nil: nobody
	marked chan struct{}     // signals that the lines before a syncMark are printed

	mu      sync.Mutex
	text    []byte
	printed []byte // a line that is not complete yet
}

// syncStderr waits until the lines that the program has written so far are printed, which ties them
// to the current request. It sends a mark through the same pipe.
func (p *process) syncStderr() {
	if p.stderr.print == nil {
		return
	}
	select {
	case <-p.stderr.marked: // the program wrote that byte itself
	default:
	}
	p.marks.WriteString(syncMark) // fails only if the process has ended
	select {
	case <-p.stderr.marked:
	case <-p.exited:
	}
}

// Write implements io.Writer.
func (t *tail) Write(b []byte) (int, error) {
	text := bytes.ReplaceAll(b, []byte(syncMark), nil)
	t.add(text)
	if len(text) < len(b) {
		select {
		case t.marked <- struct{}{}:
		default:
		}
	}
	return len(b), nil
}

// flush prints a last line that has no line feed. No Write may follow.
func (t *tail) flush() {
	if len(t.printed) > 0 {
		t.print(plain(t.printed))
	}
}

func (t *tail) add(b []byte) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.text = append(t.text, b...); len(t.text) > 2*stderrKept {
		t.text = append(t.text[:0], t.text[len(t.text)-stderrKept:]...)
	}
	if t.print == nil {
		return
	}
	t.printed = append(t.printed, b...)
	for {
		line, rest, whole := bytes.Cut(t.printed, []byte("\n"))
		if !whole && len(line) < stderrKept {
			return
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
