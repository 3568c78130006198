package schema

import (
	"github.com/BurntSushi/toml"

	"meshsim/verdict/failure"
)

// FailureRecord reads the keys of [record] that name the failure and its engine from the text of a .fail.toml,
// without validating the scenario. They are empty if the text does not have them.
func FailureRecord(text []byte) Record {
	var s struct {
		Record struct {
			Failure, Cause, Original string
			Engine                   int64
			Identity                 *failure.Stored
		}
	}
	if err := toml.Unmarshal(text, &s); err != nil {
		return Record{}
	}
	r := s.Record
	return Record{Engine: r.Engine, Failure: r.Failure, Cause: r.Cause, Identity: r.Identity, Original: r.Original}
}
