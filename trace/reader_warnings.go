package trace

import (
	"fmt"
	"slices"

	"meshsim/internal/diagnostic"
)

// Damage returns the first proof so far that the file has changed since it was written, such as
// a wrong checksum or digest. It is nil for a trace that is intact, or only truncated.
func (r *Reader) Damage() error { return r.damage }

// Verify reads the rest of the trace, since a checksum follows its data, and returns Damage.
func (r *Reader) Verify() error {
	for !r.done {
		_, _ = r.Next() // its only error is the end
	}
	return r.damage
}

// Warnings returns the problems in the lines read so far, at most about a hundred.
func (r *Reader) Warnings() []diagnostic.Diagnostic {
	if r.unreported == 0 {
		return r.warnings
	}
	return append(slices.Clip(r.warnings), r.warning(fmt.Sprintf("%d more warnings omitted", r.unreported)))
}

func (r *Reader) warn(format string, args ...any) {
	if len(r.warnings) == maxWarnings {
		r.unreported++
		return
	}
	r.warnings = append(r.warnings, r.warning(fmt.Sprintf(format, args...)))
}

// warning returns a warning about the latest line or block.
func (r *Reader) warning(text string) diagnostic.Diagnostic {
	if r.blocks != nil {
		return diagnostic.Diagnostic{Message: fmt.Sprintf("block %d: %s", r.blocks.number, text)}
	}
	return diagnostic.Diagnostic{Line: r.lines.number, Message: text}
}

// warnOnce is like warn, but gives the same warning only once.
func (r *Reader) warnOnce(format string, args ...any) {
	text := fmt.Sprintf(format, args...)
	if r.once[text] {
		return
	}
	if len(r.once) < maxWarnings {
		r.once[text] = true
	}
	r.warn("%s", text)
}

// warnOfDamage is like warn, for a problem that no intact trace has.
func (r *Reader) warnOfDamage(format string, args ...any) {
	text := fmt.Sprintf(format, args...)
	r.noteDamage(text)
	r.warn("damaged, %s", text)
}

// warnOfMismatch warns that the events contradict a digest in the same trace.
func (r *Reader) warnOfMismatch(text string) {
	if !r.hasUnknown {
		r.noteDamage(text)
		text = "damaged, " + text
	}
	r.warnOnce("%s", text)
}

func (r *Reader) noteDamage(text string) {
	if r.damage == nil {
		r.damage = fmt.Errorf("%w: %v", errDamaged, r.warning(text))
	}
}
