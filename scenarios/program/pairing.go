package program

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"
)

// A stray line on a program's stdout would shift all later answers by one. Two checks prevent
// that. A program that echoes request numbers fails at the first line with a wrong one. For
// the others, settle finds the line that is left over when the process ends.

const (
	numberField = `"request"`
	strayHint   = "; the likely cause is a debugging print: stdout takes one line per question, so print to stderr"
)

// appendNumber closes a question with its request number and a line feed.
func appendNumber(question []byte, number int) []byte {
	question = append(question, ","+numberField+":"...)
	return append(strconv.AppendInt(question, int64(number), 10), "}\n"...)
}

// checkNumber checks the request number of an answer, and returns the answer without it, so
// that the number changes no digest. It is optional until the process has echoed one.
func (p *process) checkNumber(line []byte, want int) ([]byte, error) {
	rest, number := cutField(line, "request")
	switch {
	case number == nil && p.echoes:
		return nil, fmt.Errorf("printed %s without the request number that its earlier answers had%s", quoted(line), strayHint)
	case number == nil:
		return line, nil
	case string(number) != strconv.Itoa(want):
		return nil, fmt.Errorf("answered request %s instead of %d%s", excerpt(number), want, strayHint)
	}
	p.echoes = true
	return rest, nil
}

// notePendingError stores an answer's pending error, and returns the answer without it. An error
// that is withdrawn must not change the digest, since tracebacks differ between machines.
func (p *process) notePendingError(line []byte) ([]byte, error) {
	const field = "pending_error"
	rest, value := cutField(line, field)
	if value == nil {
		return line, nil
	}
	p.pendingError = ""
	return rest, inPlainWords(json.Unmarshal(value, &p.pendingError), field)
}

// cutField returns a JSON object as it would be written without a field, and the value of that
// field. The value is nil if there is none.
func cutField(object []byte, name string) (rest, value []byte) {
	if !bytes.Contains(object, []byte(`"`+name+`"`)) || !json.Valid(object) {
		return object, nil
	}
	d := json.NewDecoder(bytes.NewReader(object))
	if open, _ := d.Token(); open != json.Delim('{') {
		return object, nil
	}
	for first := true; ; first = false {
		from := d.InputOffset()
		var value json.RawMessage
		key, err := d.Token()
		if _, ok := key.(string); err != nil || !ok || d.Decode(&value) != nil {
			return object, nil
		}
		if key != name {
			continue
		}
		after := object[d.InputOffset():]
		if next, ok := bytes.CutPrefix(bytes.TrimLeft(after, " \t\r\n"), []byte(",")); first && ok {
			after = bytes.TrimLeft(next, " \t")
		}
		return slices.Concat(object[:from], after), value
	}
}

// waiting returns the output that can be read without blocking, and leaves it unread.
func (p *process) waiting() []byte {
	if readable(p.out) {
		p.lines.Peek(p.lines.Buffered() + 1)
	}
	text, _ := p.lines.Peek(p.lines.Buffered())
	return text
}

// unasked returns an error if the program has printed something since its last answer.
func (p *process) unasked() error {
	text := p.waiting()
	if len(text) == 0 {
		return nil
	}
	line, _, _ := bytes.Cut(bytes.TrimSpace(text), []byte("\n"))
	return strayLine(line)
}

// settle waits until the program is ready for another question, and returns an error if it has
// printed more lines than it was asked for, or has left an error pending. Only finish or end may follow.
//
// A program whose answers are shifted is still working on the last question. To know when it is
// done, settle sends the opening brace of another one, and waits until the program reads that.
// Sending all of stop would not do: a late answer would look like the optional answer to stop.
func (p *process) settle(limit time.Duration, stop func() bool) error {
	err := p.dog.watch(limit, stop, func() {
		p.awaitRead() // or it might read the last question and the brace at once
		p.in.WriteString("{")
		p.awaitRead()
	})
	switch {
	case errors.Is(err, errTimeout):
		return fmt.Errorf("did not read its stdin within %v of its last answer", limit)
	case err != nil:
		return err
	case p.pendingError != "":
		return reportedError(p.pendingError)
	}
	return p.unasked()
}

// finish sends the question stop to a settled process, and ends it. It reports whether the
// program ended by itself within limit. The program may answer once; other text is ignored.
func (p *process) finish(question []byte, number int, limit time.Duration) (byItself bool, err error) {
	p.in.Write(appendNumber(question, number)[1:]) // settle has sent the brace; the pipe is empty, so this can't block
	p.in.Close()
	byItself = closedWithin(p.silent, limit)
	p.kill()
	answered := false
	for line := range bytes.Lines(p.waiting()) {
		if line = bytes.TrimSpace(line); !bytes.HasPrefix(line, []byte("{")) {
			continue
		}
		if answered {
			return byItself, strayLine(line)
		}
		if _, err := p.checkNumber(line, number); err != nil {
			return byItself, err
		}
		answered = true
	}
	return byItself, nil
}

func strayLine(line []byte) error {
	return fmt.Errorf("printed %s without being asked%s", quoted(line), strayHint)
}
