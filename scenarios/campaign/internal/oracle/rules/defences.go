package rules

import (
	"slices"

	"meshsim/clock"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/trace"
	"meshsim/trust"
)

// blocks checks that a block action takes effect at once, and that nothing else is recorded as one.
// See docs/protocols.md, "Trust".
func blocks(r *replay) *finding {
	m := newJudgementModel(r)
	return r.followHonest(trustTopics, func(e *trace.Event) *finding {
		m.followLevels(e)
		if _, ordered := r.Obeyed(e).(schema.Block); ordered && !r.HasFault("pause") && m.levels[pair{e.Node, e.Peer}] != trust.Blocked && !m.concludes(e, e.Peer, trust.Block) {
			return object(e, "%s ignores the action that blocks %s", r.Name(e.Node), r.Name(e.Peer))
		}
		if e.Kind != trace.TrustUpdated || trust.Event(e.Evidence) != trust.Block {
			return nil
		}
		if e.Cause != 0 {
			action := &r.Events[e.Cause-1]
			if _, ordered := r.Obeyed(action).(schema.Block); ordered && action.Node == e.Node && action.Peer == e.Peer {
				return nil
			}
		}
		return object(e, "%s blocks %s without an action", r.Name(e.Node), r.Name(e.Peer))
	})
}

// strikes checks that a node blocks a peer at the configured number of strikes, and no earlier. The
// judgements rule checks that each false proposal is one conflict. See docs/protocols.md, "Defences".
func strikes(r *replay) *finding {
	t := &r.Scenario.Trust
	if t.Strikes == 0 {
		return nil
	}
	times := map[pair][]clock.Time{}
	return r.followSteady(trustTopics, func(e *trace.Event) *finding {
		switch of := (pair{e.Node, e.Peer}); {
		case e.Kind == trace.NodeUp && e.Lose >= trace.LoseState:
			forgetPeers(times, e.Node)
		case r.Overrides(e):
			delete(times, of)
		case e.Kind != trace.TrustUpdated:
		case e.By == "strikes" && len(times[of]) < int(t.Strikes):
			return object(e, "%s blocks %s after %d of %d strikes", r.Name(e.Node), r.Name(e.Peer), len(times[of]), t.Strikes)
		case e.By == "contradiction", e.By == "citation":
			expired := func(at clock.Time) bool { return t.StrikeExpire > 0 && e.T.Sub(at) >= t.StrikeExpire }
			times[of] = append(slices.DeleteFunc(times[of], expired), e.T)
			if len(times[of]) >= int(t.Strikes) && trust.Level(e.To) != trust.Blocked && !r.blocksNext(e) {
				return object(e, "%s does not block %s after %d strikes", r.Name(e.Node), r.Name(e.Peer), len(times[of]))
			}
		}
		return nil
	})
}

// blocksNext reports whether the event after a trust change blocks the same peer.
func (r *replay) blocksNext(e *trace.Event) bool {
	if int(e.Seq) == len(r.Events) {
		return false
	}
	next := &r.Events[e.Seq]
	return next.Kind == trace.TrustUpdated && next.Node == e.Node && next.Peer == e.Peer && trust.Level(next.To) == trust.Blocked
}

// voteAge checks that no decision counts a voter that is younger than min_age. The claim_rules and
// closure oracles check that its vote counts later. See docs/protocols.md, "Defences".
func voteAge(r *replay) *finding {
	if r.Scenario.Trust.MinAge == 0 {
		return nil
	}
	m := newJudgementModel(r)
	return r.followSteady(trustTopics|record.Kinds(trace.ClaimResolved), func(e *trace.Event) *finding {
		for _, voter := range e.Voices {
			if of := (pair{e.Node, voter}); !m.mayVote(of, e.T) {
				return object(e, "%s counts the vote of %s, which is too young until %v", r.Name(e.Node), r.Name(voter), m.ofAge[of])
			}
		}
		m.followLevels(e)
		return nil
	})
}
