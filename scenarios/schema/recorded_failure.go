package schema

import (
	"github.com/BurntSushi/toml"

	"meshsim/internal/results/failure"
)

// RecordedFailure returns what the record of a .fail.toml says that failed, and why; "" if the
// text does not say.
func RecordedFailure(text []byte) (description, cause string) {
	r := FailureRecord(text)
	return r.Failure, r.Cause
}

// FailureRecord reads the keys of [record] that name the failure from the text of a .fail.toml,
// without validating the scenario. They are empty if the text does not have them.
func FailureRecord(text []byte) Record {
	var s struct {
		Record struct {
			Failure, Cause, Original string
			Identity                 *failure.Stored
		}
	}
	if err := toml.Unmarshal(text, &s); err != nil {
		return Record{}
	}
	return Record{Failure: s.Record.Failure, Cause: s.Record.Cause, Identity: s.Record.Identity, Original: s.Record.Original}
}
