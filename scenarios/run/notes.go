package run

import (
	"fmt"
	"os"
	"sync"

	"meshsim/internal/output/termtext"
)

// told are the notes that stderr has got: a property test runs a scenario a hundred times.
var told sync.Map

// tellNotes reports what the scenario asks of custom nodes in vain. A run that silently did
// without sessions or adversaries would seem to pass.
func (r *execution) tellNotes(notes []string) {
	r.notes = append(r.notes, notes...)
	for _, note := range notes {
		if r.Options.OnNote != nil {
			r.Options.OnNote(note)
		} else if _, again := told.LoadOrStore(note, true); !again {
			fmt.Fprint(os.Stderr, termtext.Sprintf("meshsim: scenario %q: %s\n", r.Scenario.Name, note))
		}
	}
}
