package schema

import "github.com/BurntSushi/toml"

// RecordedFailure returns what the record of a .fail.toml says that failed, and why; "" if the
// text does not say.
func RecordedFailure(text []byte) (failure, cause string) {
	var s struct {
		Record struct{ Failure, Cause string }
	}
	if err := toml.Unmarshal(text, &s); err != nil {
		return "", ""
	}
	return s.Record.Failure, s.Record.Cause
}
