package trustlaws

import (
	"math/rand/v2"
	"slices"
)

var (
	actsOfOthers = []*act{
		actTruth, actTruth, actLie, actLie, actHandshake, actWarning, actProof, actDecay, actBlock, actOverride, actOverride,
	}
	roundCounts    = []int{1, 1, 1, 1, 2, 3, 5, 10, 30, 100}
	burstLengths   = []int{2, 3, 4, 5, 6, 8, 10, 12, 20, 50, 130, 300, 1100}
	sizes          = []int{30, 30, 30, 30, 100, 100, 100, 300, 300, 1100}
	crowdSizes     = []int{20, 70, 300, 1100, 2100}
	pausesInMillis = []int64{1, 100, second, 2 * second, 5 * second, 10 * second, 30 * second, minute, 2 * minute, 5 * minute,
		10 * minute, 30 * minute, hour, 6 * hour, 24 * hour, 30 * 24 * hour}
)

// historiesPerLongBurst is high, because a long burst takes as long as a hundred other histories.
const historiesPerLongBurst = 120

func pick[T any](r *rand.Rand, among []T) T { return among[r.IntN(len(among))] }

// generate uses only a few kinds of step and of pause each time, so that those get to meet and repeat.
func (c *Check) generate(r *rand.Rand) history {
	flag := func(l law, probability float64) int {
		if c.keeps(l) && r.Float64() < probability {
			return 1
		}
		return 0
	}
	h := history{
		size: pick(r, sizes), peer: r.IntN(len(subjectIDs)), anchor: flag("", 0.05), polled: flag("", 0.5),
		renamed: flag(lawIDs, 0.3), late: flag(lawClock, 0.3), old: flag(lawClock, 0.3),
	}
	density := pick(r, []float64{0.05, 0.2, 0.5})
	extras := slices.DeleteFunc(extraSteps(r), func(step) bool { return r.Float64() > density })
	pauses := []int64{0, 0, pick(r, pausesInMillis), pick(r, pausesInMillis)}[r.IntN(3):]
	domainCount := pick(r, []int{1, 1, 1, len(domains)})
	if r.IntN(5) == 0 { // voters
		h.loops = append(h.loops, loop{1, []step{{act: actTruth, law: lawPeers, times: pick(r, burstLengths[:9]), others: fewPeers}}})
		extras = append(extras, step{act: actLie, law: lawPeers}, step{act: actTruth, law: lawPeers})
	}
	for range 1 + r.IntN(4) {
		if r.IntN(10) == 0 {
			h.loops, h.size = append(h.loops, busyLoop(r)), max(h.size, 300)
			continue
		}
		l := loop{rounds: pick(r, roundCounts)}
		for range 1 + r.IntN(5) {
			s := step{act: pick(r, []*act{actTruth, actLie})}
			if len(extras) > 0 && r.IntN(2) == 0 {
				s = pick(r, extras)
			}
			s.times, s.pause, s.domain = 1, pick(r, pauses), r.IntN(domainCount)
			if r.IntN(2) == 0 && (s.act != actLie || r.IntN(2) == 0) {
				s.times = pick(r, burstLengths)
			}
			l.steps = append(l.steps, withOthers(r, s))
			if s.act == actOverride && c.Stored && r.IntN(2) == 0 { // the store may still have what the model has forgotten
				l.steps = append(l.steps, step{act: actRestart, times: 1})
			}
		}
		h.loops = append(h.loops, l)
	}
	return c.withoutExceptedLaws(h).bounded()
}

// extraSteps lists the steps besides the peer's own truths and lies.
func extraSteps(r *rand.Rand) []step {
	all := []step{
		{act: actTruthAgain}, {act: actLieAgain}, {act: actWarning}, {act: actIntroduce}, {act: actDecay}, {act: actWait},
		{act: pick(r, []*act{actQuorum, actCitation})}, {act: pick(r, []*act{actProof, actEquivocate, actBlock})},
		{act: actRestart}, {act: actOverride}, {act: actHandshake, law: lawReconnect}, {act: actRead, law: lawReads},
		{act: pick(r, []*act{actJumpAhead, actJumpBack}), law: lawClock},
		pick(r, []step{{act: actLie, law: lawLie}, {act: actTruth, law: lawTruth}}),
		{law: lawPeers}, {law: lawPeers},
	}
	if r.IntN(3) == 0 {
		all = append(all, step{law: lawCrowds})
	}
	return all
}

func withOthers(r *rand.Rand, s step) step {
	switch s.law {
	case lawPeers:
		s.first = pick(r, []int{0, r.IntN(fewPeers)})
		s.others = 1 + r.IntN(fewPeers-s.first)
	case lawCrowds:
		s.others = pick(r, crowdSizes)
	}
	if s.act == nil {
		s.act = pick(r, actsOfOthers)
	}
	return s
}

// busyLoop has rare lies, and fills the time between them with harmless steps. Those may keep a rule from forgetting.
func busyLoop(r *rand.Rand) loop {
	times, period := pick(r, []int{4, 10, 30, 100}), pick(r, pausesInMillis[5:])
	filler := pick(r, []step{{act: actTruth}, {act: actTruth}, {act: actTruthAgain}, {act: actRead, law: lawReads}})
	filler.times, filler.pause = times, period/int64(times)
	return loop{min(pick(r, roundCounts[4:]), 300/times), []step{filler, {act: actLie, times: 1, pause: filler.pause}}}
}

// withLongBurst returns a copy with enough steps in a row to overflow a counter of 16 bits.
func (h history) withLongBurst(r *rand.Rand) history {
	burst := step{act: actTruth, times: pick(r, []int{1 << 15, 1 << 16, 1 << 16}) + r.IntN(3)}
	if r.IntN(4) == 0 {
		burst.act, burst.pause = pick(r, []*act{actTruthAgain, actLie}), pick(r, []int64{0, minute})
	}
	h.loops = slices.Insert(slices.Clone(h.loops), r.IntN(2), loop{1, []step{{act: actTruth, times: r.IntN(2)}, burst}})
	return h
}

// withoutExceptedLaws shows the steps of the laws that the rule breaks to both nodes.
func (c *Check) withoutExceptedLaws(h history) history {
	evicts := !c.keeps(lawCrowds) && h.has(func(s step) bool { return s.law == lawCrowds })
	for _, l := range h.loops {
		for i, s := range l.steps {
			if evicts || !c.keeps(s.law) { // in a full table, any further step may change who is evicted
				l.steps[i].law = ""
			}
		}
	}
	if evicts {
		h.renamed = 0
	}
	return h
}
