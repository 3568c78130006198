package mesh

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// referenceClaims is a reference model of a node's claims: it keeps everything that it
// ever received, and recomputes all results each time.
type referenceClaims struct {
	trusts     *fakeTrust
	overloaded bool
	most       int
	policy     ClaimOverflow
	claims     []*referenceClaim // received ones
	told       []string
}

type referenceClaim struct {
	id     string
	sender sim.NodeID
	of     statement
	cited  citation
	state  string
	says   map[sim.NodeID]claimVote
}

func (c *referenceClaim) waits() bool { return c.state == "pending" || c.state == "disputed" }

// side returns the peers whose vote for one side counts.
func (s *referenceClaims) side(c *referenceClaim, says claimVote) (voices []sim.NodeID) {
	for peer := range sim.NodeID(harnessNodes) {
		alone := s.trusts.keys[peer] != s.trusts.keys[0] && s.trusts.keys[peer] != s.trusts.keys[c.sender]
		for _, other := range voices {
			alone = alone && s.trusts.keys[peer] != s.trusts.keys[other]
		}
		if c.says[peer] == says && s.trusts.levels[peer] == trust.Trusted && alone {
			voices = append(voices, peer)
		}
	}
	return voices
}

// judge applies the rules of docs/spec/protocols.md, "Claims", from top to bottom, once.
func (s *referenceClaims) judge(c *referenceClaim) bool {
	tier := TierUnknown
	said := false
	for _, source := range testFacts.Sources {
		if source.URI == c.cited.uri {
			tier = source.Tier
			said = string(source.Key.sign(fmt.Appendf(nil, "%s|f%d|%t", source.URI, c.of.fact, c.of.holds))) == string(c.cited.evidence)
		}
	}
	pro, con := s.side(c, agrees), s.side(c, contradicts)
	to := func(state string, rule int, voices ...sim.NodeID) bool {
		if state == c.state {
			return false
		}
		c.state = state
		s.told = append(s.told, fmt.Sprint(c.id, " ", state, " ", rule, voices))
		return true
	}
	switch {
	case tier == TierBlocked || s.trusts.levels[c.sender] == trust.Blocked:
		return to("rejected", 1)
	case s.overloaded:
		return false
	case c.state == "disputed" && len(pro) >= 2 && len(con) < 2:
		return to("accepted", 7, pro...)
	case c.state == "disputed" && len(con) >= 2 && len(pro) < 2:
		return to("rejected", 7, con...)
	case len(con) > 0:
		return to("disputed", 3, con...)
	case s.trusts.levels[c.sender] != trust.Trusted:
		return false
	case (tier == TierMedium || tier == TierHigh) && said:
		return to("accepted", 5)
	case len(pro) >= 2:
		return to("accepted", 6, pro...)
	}
	return false
}

func (s *referenceClaims) waiting() (all []*referenceClaim) {
	for _, c := range s.claims {
		if c.waits() {
			all = append(all, c)
		}
	}
	return all
}

func (s *referenceClaims) review() {
	for _, c := range s.waiting() {
		for c.waits() && s.judge(c) {
		}
	}
}

func (s *referenceClaims) receive(c *referenceClaim) {
	if slices.ContainsFunc(s.claims, func(known *referenceClaim) bool { return known.id == c.id }) {
		return
	}
	s.claims = append(s.claims, c)
	s.told = append(s.told, c.id+" received")
	s.review()
	if all := s.waiting(); len(all) > s.most {
		victim := c
		if s.policy == ClaimDropOldest {
			victim = all[0]
		}
		victim.state = "dropped"
		s.told = append(s.told, victim.id+" dropped 0 []")
	}
}

// claimsComparison compares a node with its reference model, and tracks which questions
// its peers got.
type claimsComparison struct {
	*claimsHarness
	reference *referenceClaims
	asked     map[string]bool // by peer and claim
	count     map[string]int  // claims in each state
	state     map[string]string
}

func newClaimsComparison(t *rapid.T) *claimsComparison {
	policy := rapid.SampledFrom([]ClaimOverflow{ClaimDropOldest, ClaimDropNewest, ClaimError}).Draw(t, "policy")
	d := newClaimsHarness(t, func(c *ClaimsConfig) { c.Max, c.Overflow = 3, policy })
	for id := range sim.NodeID(harnessNodes) {
		d.trusts.levels[id] = rapid.SampledFrom([]trust.Level{trust.Probing, trust.Trusted, trust.Trusted}).Draw(t, "level")
	}
	if rapid.Bool().Draw(t, "some share a key") {
		d.trusts.keys[8], d.trusts.keys[9] = d.trusts.keys[7], d.trusts.keys[1]
	}
	return &claimsComparison{
		claimsHarness: d, reference: &referenceClaims{trusts: d.trusts, most: 3, policy: policy},
		asked: map[string]bool{}, count: map[string]int{}, state: map[string]string{},
	}
}

// check compares the events of node and reference model, and checks whom the node
// asked.
func (d *claimsComparison) check(t *rapid.T) {
	var told []string
	for _, e := range d.events {
		words := e.Claim + " received"
		was, known := d.state[e.Claim]
		if e.Kind == trace.ClaimReceived {
			require.False(t, known, "received once")
			e.State = "pending"
			d.count["received"]++
		} else {
			words = fmt.Sprint(e.Claim, " ", e.State, " ", e.Rule, e.Voices)
			require.Contains(t, []string{"pending", "disputed"}, was, "what is final stays")
			d.count[was]--
		}
		d.state[e.Claim] = e.State
		d.count[e.State]++
		told = append(told, words)
	}
	require.Equal(t, d.reference.told, told)
	d.reference.told = nil
	require.Equal(t, d.count["received"], d.count["pending"]+d.count["accepted"]+d.count["rejected"]+d.count["disputed"]+d.count["dropped"])
	require.Equal(t, d.count["pending"]+d.count["disputed"], len(d.waiting))
	require.LessOrEqual(t, len(d.waiting), d.Max)
	questions := map[string]int{}
	for _, e := range d.sent {
		if m := e.Payload.(*lipMessage); m.lipExchange == lipQuery {
			require.Equal(t, trust.Trusted, d.trusts.levels[e.Destination])
			questions[m.claim]++
			d.asked[fmt.Sprint(e.Destination, m.claim)] = true
		}
	}
	for _, n := range questions {
		require.LessOrEqual(t, n, 4, "two quorums at a time")
	}
	d.takeEvents()
}

// randomStep makes a random change. Messages of blocked peers are ignored.
func (d *claimsComparison) randomStep(t *rapid.T, says func(peer sim.NodeID, c *referenceClaim) claimVote) {
	peer := sim.NodeID(rapid.IntRange(1, harnessNodes-1).Draw(t, "peer"))
	mute := d.trusts.levels[peer] == trust.Blocked
	switch rapid.SampledFrom([]string{"claim", "answer", "answer", "all answer", "level", "presence", "timer", "restart"}).Draw(t, "step") {
	case "claim":
		of := statement{rapid.IntRange(0, 2).Draw(t, "fact"), rapid.Bool().Draw(t, "holds")}
		c := &referenceClaim{id: fmt.Sprint(peer, "/", rapid.IntRange(0, 5).Draw(t, "claim")), sender: peer, of: of, state: "pending", says: map[sim.NodeID]claimVote{}}
		if rapid.Bool().Draw(t, "cites") {
			tier := Tier(rapid.IntRange(0, int(TierBlocked)).Draw(t, "tier"))
			c.cited = cites(tier, of, rapid.SampledFrom([]string{"good", "forged", "other", "none"}).Draw(t, "evidence"))
		}
		d.claimFrom(peer, c.id, of, c.cited)
		if !mute {
			d.reference.receive(c)
		}
	case "answer":
		if len(d.reference.claims) == 0 {
			return
		}
		c := rapid.SampledFrom(d.reference.claims).Draw(t, "about")
		d.answer(peer, c, says(peer, c))
	case "all answer":
		for _, c := range d.reference.waiting() {
			for peer := range sim.NodeID(harnessNodes) {
				if d.asked[fmt.Sprint(peer, c.id)] {
					d.answer(peer, c, says(peer, c))
				}
			}
		}
	case "level":
		d.setLevel(peer, rapid.SampledFrom([]trust.Level{trust.Unknown, trust.Probing, trust.Trusted, trust.Trusted, trust.Blocked}).Draw(t, "level"))
		d.reference.review()
	case "presence":
		d.reference.overloaded = rapid.Bool().Draw(t, "overloaded")
		d.setPresence(map[bool]Presence{true: Overloaded, false: Diffuse}[d.reference.overloaded])
		d.reference.review()
	case "timer":
		if len(d.timers) > 0 {
			d.fireTimer()
		}
	case "restart":
		d.timers = nil
		d.step(Input{Kind: Start, Tag: 2})
	}
	d.check(t)
}

// answer delivers a peer's answer about a claim. It has no effect if the peer is
// blocked or was not asked.
func (d *claimsComparison) answer(peer sim.NodeID, c *referenceClaim, word claimVote) {
	d.latest = claim{id: c.id, statement: c.of}
	d.answerFrom(peer, word)
	if d.trusts.levels[peer] != trust.Blocked && d.asked[fmt.Sprint(peer, c.id)] && c.waits() {
		c.says[peer] = word
		for c.waits() && d.reference.judge(c) {
		}
	}
}

// TestClaimsAgainstReferenceModel checks that a node agrees with the reference model
// after any sequence of events, that each claim is counted once, that final states
// don't change, and that in the end all trusted peers were asked.
func TestClaimsAgainstReferenceModel(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		d := newClaimsComparison(t)
		anything := func(sim.NodeID, *referenceClaim) claimVote {
			return rapid.SampledFrom([]claimVote{agrees, contradicts, silent}).Draw(t, "says")
		}
		for range rapid.IntRange(1, 60).Draw(t, "steps") {
			d.randomStep(t, anything)
		}
		d.reference.overloaded = false
		d.setPresence(Focused)
		d.reference.review()
		d.check(t)
		for range 30 {
			for _, c := range d.reference.waiting() {
				for peer := range sim.NodeID(harnessNodes) {
					if d.asked[fmt.Sprint(peer, c.id)] && c.says[peer] == silent {
						d.answer(peer, c, silent)
						d.check(t)
					}
				}
			}
			if len(d.timers) > 0 {
				d.fireTimer()
				d.check(t)
			}
		}
		for _, c := range d.reference.waiting() {
			for peer := range sim.NodeID(harnessNodes) {
				if d.trusts.levels[peer] == trust.Trusted && peer != c.sender && peer != 0 {
					require.True(t, d.asked[fmt.Sprint(peer, c.id)], "%v about %s", peer, c.id)
				}
			}
		}
	})
}

// TestLiarsNeedAQuorum checks that nothing false is accepted as long as fewer than a
// quorum of the trusted peers lie, counted by keys.
func TestLiarsNeedAQuorum(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		d := newClaimsComparison(t)
		liars := rapid.SliceOfNDistinct(rapid.IntRange(1, harnessNodes-1), 1, 4, rapid.ID).Draw(t, "liars")
		says := func(peer sim.NodeID, c *referenceClaim) claimVote {
			lies := slices.Contains(liars, int(peer))
			switch {
			case !lies && rapid.Bool().Draw(t, "ignorant"):
				return silent
			case lies == c.of.holds:
				return contradicts
			default:
				return agrees
			}
		}
		for range rapid.IntRange(1, 80).Draw(t, "steps") {
			d.randomStep(t, says)
			var trusted []*PublicKey
			for _, l := range liars {
				if k := d.trusts.keys[l]; d.trusts.levels[l] == trust.Trusted && !slices.Contains(trusted, k) {
					trusted = append(trusted, k)
				}
			}
			for _, c := range d.reference.claims {
				if c.state == "accepted" {
					c.state = "accepted before"
					require.True(t, c.of.holds || len(trusted) >= d.Quorum, "%s with %d trusted liars", c.id, len(trusted))
				}
			}
		}
	})
}

// TestClaimsAreConserved checks the counts when accusations change trust levels.
func TestClaimsAreConserved(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		d := newClaimsHarness(t, func(c *ClaimsConfig) {
			c.Max, c.Overflow = 2, rapid.SampledFrom([]ClaimOverflow{ClaimDropOldest, ClaimDropNewest, ClaimError, ClaimBlock}).Draw(t, "policy")
		})
		d.trusts.notify = d.Claims
		state, received, final := map[string]string{}, 0, 0
		for range rapid.IntRange(1, 40).Draw(t, "steps") {
			peer := rapid.IntRange(1, 4).Draw(t, "peer")
			d.run(fmt.Sprintf(rapid.SampledFrom([]string{
				"claim %d", "claim %d high forged", "claim %d medium none", "denial %d high good", "claim %d high good", "%d trusted", "%d probing", "yes %d", "no %d",
			}).Draw(t, "step"), peer))
			for _, e := range d.events {
				if e.Kind == trace.ClaimReceived {
					received++
					require.NotContains(t, state, e.Claim)
					state[e.Claim] = "pending"
					continue
				}
				require.Contains(t, []string{"pending", "disputed"}, state[e.Claim])
				if state[e.Claim] = e.State; e.State != "disputed" {
					final++
				}
			}
			require.Equal(t, received, final+len(d.waiting))
			require.LessOrEqual(t, len(d.waiting), d.Max)
			d.takeEvents()
			if len(d.latest.id) == 0 {
				d.latest = claim{id: "none"}
			}
		}
	})
}
