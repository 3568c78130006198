package explain

import (
	"errors"
	"io"

	"meshsim/scenarios"
	"meshsim/scenarios/program"
	"meshsim/trace"
)

// Answers reads the rest of a trace for what programs answered, for Options.Answers. It
// returns nil if the scenario has no programs.
func Answers(s *scenarios.Scenario, r *trace.Reader) (func() program.Playback, error) {
	programs, err := s.Programs()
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
