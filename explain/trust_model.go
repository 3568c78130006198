package explain

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"meshsim/clock"
	"meshsim/internal/diagnostic"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/rerun"
	"meshsim/scenarios/world"
	"meshsim/trace"
	"meshsim/trust"
)

// maxModelText bounds the characters of a description, because a model may print its whole history.
const maxModelText = 200

// unchangedTrust lists the evidence that left a custom model's level of a peer unchanged until a time, when the
// level is finalLevel. Such evidence causes no event, so this watches the model in a run of its own. That run calls
// Describe more often than any other, so it only counts if it has the given digest.
func (p *RecordedRun) unchangedTrust(f *eventFormatter, pair subject, until clock.Time, finalLevel, digest string) (CausalChain, error) {
	log := &evidenceLog{pair: pair, until: until}
	code := p.options.Code().Over(assemble.CodeOf(p.Scenario))
	o := p.options.With(log.watch(code))
	o.Sinks, o.OnStderr, o.OnNote = nil, nil, func(_, _ string) {} // the first run has printed the same
	switch r, err := rerun.RunToEnd(p.Scenario, o); {
	case errors.Is(err, rerun.ErrInterrupted):
		return CausalChain{}, err
	case err != nil || r.Digest != digest:
		p.addNote("the evidence that left trust unchanged is omitted, because the run differed when it was repeated to watch the model; " +
			"Describe must neither panic nor change the model, and runs must share no state")
		return CausalChain{}, nil
	}
	log.resolve(finalLevel)
	title := fmt.Sprintf("evidence that left %s's trust in %s unchanged", f.name(pair.node), f.name(pair.peer))
	chain := CausalChain{Title: title, Left: log.omitted}
	for _, call := range log.unchanged {
		chain.Steps = append(chain.Steps, Step{T: call.at, Text: f.describeCall(pair, call)})
	}
	return chain, nil
}

// judgeCall is one call of a model's Judge.
type judgeCall struct {
	trust.Evidence
	at          clock.Time // true time
	answer      trust.Level
	description string // after the call
}

// evidenceLog keeps the calls of Judge that left a level unchanged since the node last lost its state.
type evidenceLog struct {
	pair  subject
	until clock.Time

	// A node may overrule its model, so only the level at the next call shows what the latest one did.
	latest    *judgeCall
	unchanged []judgeCall // the first and the last, maxSteps in all
	omitted   int
}

// watch returns code whose model at the log's node reports to the log.
func (l *evidenceLog) watch(code assemble.Code) assemble.Code {
	if perRun := code.PerRun; perRun != nil {
		code.PerRun = func(names []string) assemble.Code { return l.watch(perRun(names)) }
	}
	if newTrust := code.NewTrust; newTrust != nil {
		code.NewTrust = func(env world.NodeEnv) (trust.Model, error) {
			model, err := newTrust(env)
			if err != nil || model == nil || env.Trial || env.Self != l.pair.node {
				return model, err
			}
			if env.Now() <= l.until {
				*l = evidenceLog{pair: l.pair, until: l.until}
			}
			return watchedModel{model, l, env.Now}, nil
		}
	}
	return code
}

// resolve keeps the latest call if the peer still has the level that it had before that call.
func (l *evidenceLog) resolve(level string) {
	if l.latest == nil || l.latest.Level.String() != level {
		return
	}
	if len(l.unchanged) == maxSteps {
		l.unchanged = slices.Delete(l.unchanged, maxSteps/2, maxSteps/2+1)
		l.omitted++
	}
	l.unchanged = append(l.unchanged, *l.latest)
}

// watchedModel is a model that reports its calls to a log.
type watchedModel struct {
	trust.Model
	log *evidenceLog
	now func() clock.Time
}

// Judge implements trust.Model.
func (m watchedModel) Judge(e trust.Evidence) trust.Level {
	if e.Peer != m.log.pair.peer || m.now() > m.log.until {
		return m.Model.Judge(e)
	}
	call := &judgeCall{Evidence: e, at: m.now()}
	call.Voters = slices.Clone(e.Voters)
	call.answer = m.Model.Judge(e)
	call.description = shortModelText(m.Describe(e.Peer))
	m.log.resolve(e.Level.String())
	m.log.latest = call
	return call.answer
}

// shortModelText returns valid UTF-8 of at most maxModelText characters and an ellipsis.
func shortModelText(text string) string {
	text = strings.ToValidUTF8(text, "\uFFFD")
	if short := fmt.Sprintf("%.*s", maxModelText, text); short != text {
		return short + "…"
	}
	return text
}

// describeCall describes a call that left the level unchanged. It includes the time, which is printed only for events.
func (s *eventFormatter) describeCall(pair subject, c judgeCall) string {
	kind := c.Kind.String()
	if c.Fact != "" {
		kind += fmt.Sprintf(" on %q", shortModelText(c.Fact))
	}
	if c.Repeated {
		kind += ", repeated"
	}
	e := &trace.Event{Node: pair.node, Peer: pair.peer, Payload: trace.Payload{Evidence: trace.Evidence(c.Kind), By: c.By, Voices: c.Voters}}
	reason := s.describeEvidence(e, "")
	switch {
	case c.Kind == trust.Decay:
		reason = s.name(pair.peer) + " was silent for too long"
	case c.Kind == trust.Override:
		reason = "an operator forgave " + s.name(pair.peer)
	case reason == "": // custom code can accuse a peer on grounds of its own
		reason = diagnostic.OneLine(shortModelText(evidenceKind(e)))
	}
	text := fmt.Sprintf("at %v, stays %v (%s): %s%s", c.at, c.Level, kind, reason, modelNote(c.description))
	if c.answer == trust.Blocked && c.Kind != trust.Override {
		text += "; the model answered blocked, but the lies so far make no proof"
	}
	return text
}
