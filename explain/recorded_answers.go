package explain

import (
	"errors"
	"io"

	"meshsim/scenarios/assemble"
	"meshsim/scenarios/program"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// Answers reads the rest of a trace for what programs answered, for Options.Answers. It
// returns nil if the scenario has no programs.
func Answers(s *schema.Scenario, r *trace.Reader) (func() program.Playback, error) {
	programs, err := assemble.Programs(s)
	if err != nil {
		return nil, err
	}
	recording := new(program.Recording)
	for {
		e, err := r.Next()
		switch {
		case errors.Is(err, io.EOF) && len(programs) == 0:
			return nil, nil
		case errors.Is(err, io.EOF):
			return recording.Play, nil
		case err != nil:
			return nil, err
		}
		recording.Emit(e)
	}
}
