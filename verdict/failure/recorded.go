package failure

import (
	"fmt"
	"hash/crc32"
	"strings"
)

// Stored is an Identity in a failure file: the table [record.identity].
type Stored struct {
	Kind     string `toml:"kind" enum:"expectation invariant oracle stuck crash program other any" doc:"kind of failure"`
	Name     string `toml:"name" doc:"name of the expectation, invariant or oracle"`
	Expr     string `toml:"expr" doc:"expression of the expectation"`
	Cause    string `toml:"cause" doc:"the most common reason why messages of the expectation were not delivered"`
	Message  string `toml:"message" doc:"the line that identifies a crash or the error of a program"`
	Checksum string `toml:"checksum" doc:"CRC-32 of record.failure. If that is edited or deleted, this table is ignored"`
}

// Store returns the table for a failure file in which text describes the failure. It returns nil
// if the failure is unknown.
func (id Identity) Store(text string) *Stored {
	if id.Kind == "" {
		return nil
	}
	return &Stored{string(id.Kind), id.Name, id.Expr, id.Cause, valid(id.Message), checksum(text)}
}

// valid replaces the bytes that a TOML file can't hold, which programs may print.
func valid(text string) string { return strings.Map(func(r rune) rune { return r }, text) }

func checksum(text string) string {
	return fmt.Sprintf("%08x", crc32.ChecksumIEEE([]byte(valid(text))))
}

// Recorded is the failure that a file or a campaign names.
type Recorded struct {
	Identity
	Text string // its description

	parsed bool // the identity was read from Text. For an expectation, only its Kind is reliable
}

// Read returns the failure that a file records. The description decides if there is no stored
// identity, as in older files, or if the user has changed the description since.
func Read(text string, stored *Stored) Recorded {
	if stored == nil || stored.Kind == "" || stored.Checksum != checksum(text) {
		return Recorded{Identity: parse(text), Text: text, parsed: true}
	}
	return Recorded{Identity: Identity{Kind(stored.Kind), stored.Name, stored.Expr, stored.Cause, stored.Message}, Text: text}
}

// Is reports whether a failure, with its description, is the recorded one. For expectations, see Among.
func (r Recorded) Is(found Identity, detail string) bool {
	found.Message, r.Message = valid(found.Message), valid(r.Message)
	if r.Cause == UnderWay && found.Cause == "" { // older files have that cause even if every message arrived
		r.Cause = ""
	}
	return found.Kind != "" && (r.Same(found) || r.parsed && r.isOlderForm(found, detail))
}

// Among finds the recorded expectation among those of a scenario: by name and expression, or else by
// either, so that one of them may be edited. The result has no expression if only the name matched.
func (r Recorded) Among(expectations []Identity) (id Identity, ok bool) {
	best := 0
	for _, e := range expectations {
		hasName, hasExpr := e.Name == r.Name, e.Expr == r.Expr
		if r.parsed {
			hasName, hasExpr = mentions(r.Text, e)
		}
		found, score := Identity{Kind: Expectation, Name: e.Name}, 0
		if hasName {
			score = 2 * len(e.Name) // in a description, one name may begin with another
		}
		if hasExpr {
			found.Expr, score = e.Expr, score+1
		}
		if score > best {
			id, best = found, score
		}
	}
	return id, best > 0
}

// Key is equal for the failures whose files may replace each other.
func (r Recorded) Key() string {
	if r.parsed {
		return olderKey(r.Text)
	}
	// Searches describe a failure by its title, and single runs in full. Keeping their files apart saves
	// a shrunk scenario from the next run. An invariant has always had one file for both.
	searched := r.Kind != Invariant && r.Text == r.Title()
	return fmt.Sprintf("%q %q %t", r.Signature(), r.Expr, searched)
}

// Replaces reports whether a file with this failure may replace one with another.
func (r Recorded) Replaces(old Recorded) bool {
	if r.parsed || old.parsed {
		return olderKey(r.Text) == olderKey(old.Text)
	}
	return r.Key() == old.Key()
}
