package rerun

import (
	"meshsim/scenarios/program"
	"meshsim/trace"
)

// earlyEvents are events of a trace that were read before their turn, in search of what a
// program answered: a run needs the answer before it gets to its event.
type earlyEvents struct {
	events  []earlyEvent
	answers []program.Answer
	plays   bool // somebody takes the answers
}

type earlyEvent struct {
	event   trace.Event
	damaged int // damaged lines up to here
}

// next returns the next event, and the number of damaged lines up to it.
func (a *earlyEvents) next(r *trace.Reader) (*trace.Event, int, error) {
	if len(a.events) > 0 {
		e := a.events[0]
		a.events = a.events[1:]
		return &e.event, e.damaged, nil
	}
	return a.read(r)
}

func (a *earlyEvents) read(r *trace.Reader) (*trace.Event, int, error) {
	e, err := r.Next()
	if err == nil && a.plays && e.Kind == trace.ProgramAnswer {
		answer := program.AnswerOf(e)
		a.answers = append(a.answers, answer)
	}
	return e, r.Damaged(), err
}

// answersAhead plays the answers in a trace that is being compared with the run.
type answersAhead struct{ *lookahead }

func (l *lookahead) playAnswers() program.Playback {
	l.early.plays = true
	return answersAhead{l}
}

// Next implements program.Playback.
func (l answersAhead) Next() (program.Answer, error) {
	a := &l.early
	for len(a.answers) == 0 {
		e, damaged, err := a.read(l.Reader)
		if err != nil {
			return program.Answer{}, err
		}
		a.events = append(a.events, earlyEvent{e.Clone(), damaged})
	}
	answer := a.answers[0]
	a.answers = a.answers[1:]
	return answer, nil
}
