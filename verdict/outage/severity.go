package outage

// Severity says what a fault does to the paths of a mesh.
type Severity uint8

// The severities, from least to greatest.
const (
	Negligible    Severity = iota // it costs no packet, like duplication or a small clock offset
	Mild                          // all paths still work, despite some loss or a drifting clock
	Impairment                    // paths work badly, and routing need not notice that
	TemporaryCut                  // it cuts links or nodes for a while
	Failure                       // it cuts links or nodes until the end of the run, and routing is told
	SilentFailure                 // likewise, but routing has to detect the cut, which tests its failover
)

// IsHarmless reports whether all paths still work during the fault.
func (s Severity) IsHarmless() bool { return s < Impairment }

// IsFailure reports whether the fault cuts links or nodes until the end of the run.
func (s Severity) IsFailure() bool { return s >= Failure }
