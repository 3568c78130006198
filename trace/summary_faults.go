package trace

// FaultEffect is the effect of a fault on a run.
type FaultEffect struct {
	Envelopes int64 `json:"envelopes"` // copies that it dropped, delayed, held or misdated
	Routes    int64 `json:"routes"`    // route_changed events with it in their cause chain
	Sessions  int64 `json:"sessions"`  // session_* events likewise
	Trust     int64 `json:"trust"`     // trust_updated events likewise
	Inputs    int64 `json:"inputs"`    // submissions, commands and timers of nodes that it discarded or delayed

	// Uncertain says that all counts are 0, but that the run used something that the fault had
	// changed. The run might deliver other messages without the fault.
	Uncertain bool `json:"uncertain,omitempty"`
}

// Vacuous reports whether the fault certainly had no effect on what the run delivered.
func (f FaultEffect) Vacuous() bool { return f == FaultEffect{} }
