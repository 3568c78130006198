package run

import (
	"fmt"
	"os"
	"sync"

	"meshsim/internal/diagnostic"
	"meshsim/internal/text/termtext"
	"meshsim/internal/text/warnname"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
)

// told are the notes that stderr has got: a property test runs a scenario a hundred times.
var told sync.Map

// tellNotes reports what the scenario asks of custom nodes in vain. A run that silently did
// without sessions or adversaries would seem to pass.
func (r *execution) tellNotes(notes []diagnostic.Diagnostic) {
	r.notes = append(r.notes, notes...)
	for _, note := range notes {
		tellNote(r.Scenario, &r.Options, note.Mistake, note.Message)
	}
}

func tellNote(s *schema.Scenario, o *assemble.Options, kind, note string) {
	if warnname.Allows(s.AllowWarnings, kind) {
		return
	}
	if o.OnNote != nil {
		o.OnNote(kind, note)
	} else if _, again := told.LoadOrStore(note, true); !again {
		fmt.Fprint(os.Stderr, termtext.Sprintf("meshsim: scenario %q: %s [%s]\n", s.Name, note, kind))
	}
}
