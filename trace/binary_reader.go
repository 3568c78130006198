package trace

import (
	"encoding/json"
	"fmt"
	"io"
)

// openBinary prepares to read a binary trace from behind its magic, and returns its
// header.
func (r *Reader) openBinary(from io.Reader) (header []byte, err error) {
	r.blocks = &blocks{r: from}
	kind, header, err := r.blocks.next(maxHeader)
	if err != nil {
		return nil, err
	}
	if kind != blockHeader {
		return nil, fmt.Errorf("the first block is %q, not the header", kind)
	}
	return header, nil
}

// nextRecord returns the next event of a binary trace, or nil at the end.
func (r *Reader) nextRecord() *Event {
	for {
		for len(r.records.records) > 0 {
			e, err := r.records.next()
			if err != nil {
				r.damaged++
				r.warnOfDamage("skipping its remaining events: %v", err)
				r.records.records = nil
				break
			}
			r.count(e)
			return e
		}
		kind, content, err := r.blocks.next(maxLine)
		if err == nil {
			err = r.block(kind, content)
		} else {
			r.finish(err)
			return nil
		}
		if err != nil {
			r.damaged++
			r.warnOfDamage("skipped: %v", err)
		}
	}
}

func (r *Reader) block(kind byte, content []byte) error {
	switch {
	case r.end != nil:
		r.warnOnce("ignoring data after the end block")
		return nil
	case kind == blockRun || kind == blockSelected:
		return r.records.open(kind, content)
	case kind == blockEnd:
		return r.endLine(content)
	case kind == blockCheckpoint:
		var line struct{ Checkpoint json.RawMessage }
		if err := json.Unmarshal(content, &line); err != nil {
			return err
		}
		return r.checkpoint(line.Checkpoint)
	}
	r.damaged++
	r.hasUnknown = true
	r.warnOnce("skipping unknown block type %q", kind)
	return nil
}
