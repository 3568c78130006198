package explain

import "meshsim/trace"

// maxCarrierDrops is small, because the earliest drops are the likeliest to have had the message.
const maxCarrierDrops = 6

// dropsWhileCarried lists the first packets that were lost while custom nodes carried the message of an event.
// It is only a clue, since no event says which packets had the message.
func (p *RecordedRun) dropsWhileCarried(of *trace.Event) ([]CausalChain, error) {
	var isUnderWay bool
	w := &eventRecorder{eventFormatter: p.formatter()}
	w.match = func(e *trace.Event) bool {
		if e.IsCarried() && e.ID == of.ID {
			isUnderWay = e.Kind == trace.SessionOffer
		}
		return isUnderWay && isLoss(e) && e.Flow.Name == "" && len(w.events) < maxCarrierDrops
	}
	if err := p.playUntilPanic(w); err != nil {
		return nil, err
	}
	chain := w.describe("the first packets that were dropped while it was under way", w.events)
	if len(w.events) == 0 {
		chain.Steps = append(chain.Steps, Step{Text: "none"})
	}
	const advice = "meshsim can't tell which of your nodes' envelopes carried it; to follow it, call Event at each hop"
	chain.Steps = append(chain.Steps, Step{Text: advice})
	return []CausalChain{chain}, nil
}
