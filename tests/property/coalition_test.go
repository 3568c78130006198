package property_test

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/fuzz/nemesis"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
	"meshsim/trace"
	"meshsim/trust"
)

// The first two guarantees against coalitions in docs/trust/attacks-and-defences.md: no truthful node is accused, and no node
// accepts a claim that it knows to be false.
func TestCoalitionsCannotOverruleKnowledge(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	tempted := 0
	checkProperty(t, scenarios.Options{}, deceptionScenario, func(s *schema.Scenario) ([]trace.Sink, func(*scenarios.Result) error) {
		a := newTrustAudit(t, s)
		return []trace.Sink{a}, func(*scenarios.Result) error {
			tempted += min(1, len(a.knownFalse))
			return errors.Join(a.framed, a.deceived)
		}
	})
	if !testsize.FewDraws() {
		assert.GreaterOrEqual(t, tempted, testsize.OfDraws(20), "runs in which a node got a claim that it knew to be false")
	}
}

// The third guarantee: once an honest node blocks a liar, so do all that know the facts.
func TestOneWitnessIsEnough(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	spread := 0
	checkProperty(t, scenarios.Options{}, withheldProofs, func(s *schema.Scenario) ([]trace.Sink, func(*scenarios.Result) error) {
		a := newTrustAudit(t, s)
		return []trace.Sink{a}, func(*scenarios.Result) error {
			spread += min(1, a.convinced)
			return errors.Join(a.framed, a.checkSpread())
		}
	})
	if !testsize.FewDraws() {
		assert.GreaterOrEqual(t, spread, testsize.OfDraws(50), "runs in which a proof convinced a node")
	}
}

// The properties would prove nothing if nodes that believe hearsay passed them too.
func TestGuaranteesAgainstCoalitionsCatchHearsay(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for _, c := range []struct {
		name  string
		draw  func(*rapid.T) *schema.Scenario
		bug   wrongCode
		check func(*trustAudit) error
	}{
		{"accusations", deceptionScenario, warnWithoutProof, func(a *trustAudit) error { return a.framed }},
		{"claims", deceptionScenario, ignoreExpertise, func(a *trustAudit) error { return a.deceived }},
		{"detection", withheldProofs, warnWithoutProof, (*trustAudit).checkSpread},
	} {
		t.Run(c.name, func(t *testing.T) {
			for example := range 30 {
				s := rapid.Custom(c.draw).Example(example)
				caught := newTrustAudit(t, s)
				c.bug.run(t, s, caught)
				if c.check(caught) != nil {
					correct := newTrustAudit(t, s)
					scenariotest.Run(t, s, scenarios.Options{Sinks: []trace.Sink{correct}})
					require.NoError(t, c.check(correct))
					return
				}
			}
			t.Fatal("no example catches it")
		})
	}
}

func warnWithoutProof(s *schema.Scenario, _ *scenarios.Options) { s.Trust.Warnings = "first_hand" }

// ignoreExpertise makes the experts judge claims about rare facts by the votes of others.
func ignoreExpertise(s *schema.Scenario, _ *scenarios.Options) {
	for i, fact := range s.Knowledge.Facts {
		if fact.Domain == rareDomain {
			s.Knowledge.Facts[i].KnownBy = schema.NodeList{schema.Adversaries}
		}
	}
}

func TestBuiltInCoalitionNeedsProofs(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	failures := func(warnings string) (n int) {
		for seed := range sim.Seed(20) {
			s := scenariotest.Load(t, "coalition", scenarios.WithSet("trust.warnings="+warnings, "fuzz.adversaries=3"))
			s.Seed = seed + 1
			s, err := nemesis.Attack(s)
			require.NoError(t, err)
			if scenariotest.Run(t, s, scenarios.Options{}).Verdict == scenarios.Failed {
				n++
			}
		}
		return n
	}
	assert.Positive(t, failures("first_hand"))
	assert.Zero(t, failures("proof"))
}

// trustAudit is a sink that compares the decisions of honest nodes with the scenario.
type trustAudit struct {
	scenario   *schema.Scenario
	ids        []string
	blocks     map[[2]sim.NodeID]conviction // current ones, by node and peer
	knownFalse map[heldClaim]bool
	convinced  int   // blocks by proof
	framed     error // a violation of the first guarantee
	deceived   error // of the second
}

type conviction struct {
	at time.Duration
	by string
}

type heldClaim struct {
	node, sender sim.NodeID
	id           string
}

func newTrustAudit(t *testing.T, s *schema.Scenario) *trustAudit {
	m, err := topology.New(s)
	require.NoError(t, err)
	return &trustAudit{scenario: s, ids: m.IDs(), blocks: map[[2]sim.NodeID]conviction{}, knownFalse: map[heldClaim]bool{}}
}

// behavioursOf returns the behaviours of the node that owns an id.
func behavioursOf(s *schema.Scenario, id string) (kinds []schema.AdversaryKind) {
	owner, _, _ := strings.Cut(id, "+")
	for _, a := range s.Adversaries {
		if slices.Contains(a.Nodes.IDs, owner) {
			kinds = append(kinds, a.Behaviour)
		}
	}
	return kinds
}

func (a *trustAudit) honest(node sim.NodeID) bool {
	return behavioursOf(a.scenario, a.ids[node]) == nil
}

func (a *trustAudit) liesAbout(node sim.NodeID, domain string) bool {
	return slices.ContainsFunc(behavioursOf(a.scenario, a.ids[node]), func(kind schema.AdversaryKind) bool {
		switch kind := kind.(type) {
		case schema.Lie:
			return kind.Domain == "" || kind.Domain == domain
		case schema.Equivocate:
			return true
		}
		return false
	})
}

// knows reports whether an honest node knows the facts whose ids have this prefix.
func (a *trustAudit) knows(node sim.NodeID, prefix string) bool {
	return slices.ContainsFunc(a.scenario.Knowledge.Facts, func(f schema.Fact) bool {
		return strings.HasPrefix(f.ID, prefix) && (f.Domain == commonDomain || slices.Contains(f.KnownBy, a.ids[node]))
	})
}

func (a *trustAudit) Emit(e *trace.Event) {
	switch {
	case e.Kind == trace.NodeUp && e.Lose >= trace.LoseState:
		maps.DeleteFunc(a.blocks, func(pair [2]sim.NodeID, _ conviction) bool { return pair[0] == e.Node })
	case e.Kind == trace.TrustUpdated && a.honest(e.Node):
		a.noteLevel(e)
	case e.Kind == trace.ClaimReceived && a.honest(e.Node) && !e.Holds && a.knows(e.Node, e.Statement):
		a.knownFalse[heldClaim{e.Node, e.Peer, e.Claim}] = true
	case e.Kind == trace.ClaimResolved && e.State == "accepted" && a.knownFalse[heldClaim{e.Node, e.Peer, e.Claim}]:
		a.deceived = fmt.Errorf("%s accepted a claim by %s that it knows to be false", a.ids[e.Node], a.ids[e.Peer])
	}
}

func (a *trustAudit) noteLevel(e *trace.Event) {
	to := trust.Level(e.To)
	lowered := to == trust.Blocked || trust.Level(e.From) == trust.Trusted && to != trust.Trusted
	truthful := !a.liesAbout(e.Peer, commonDomain) && !a.liesAbout(e.Peer, rareDomain)
	if lowered && truthful {
		a.framed = fmt.Errorf("%s lowered the truthful %s to %v by %s", a.ids[e.Node], a.ids[e.Peer], to, e.By)
	}
	pair := [2]sim.NodeID{e.Node, e.Peer}
	if to != trust.Blocked {
		delete(a.blocks, pair)
		return
	}
	a.blocks[pair] = conviction{time.Duration(e.T), e.By}
	if e.By == "proof" {
		a.convinced++
	}
}

// checkSpread checks the third guarantee at the end of a witnessScenario.
func (a *trustAudit) checkSpread() error {
	nodes := sim.NodeID(len(a.ids))
	for holder := range nodes {
		for liar := range nodes {
			for node := range nodes {
				if !a.mustConvince(holder, liar, node) {
					continue
				}
				if _, blocks := a.blocks[[2]sim.NodeID{node, liar}]; !blocks {
					return fmt.Errorf("%s blocks %s, but %s doesn't", a.ids[holder], a.ids[liar], a.ids[node])
				}
			}
		}
	}
	return nil
}

// mustConvince reports whether the premises hold for the holder's proof to reach and convince a node.
func (a *trustAudit) mustConvince(holder, liar, node sim.NodeID) bool {
	c, blocks := a.blocks[[2]sim.NodeID{holder, liar}]
	isWitness := c.by == "contradiction" || c.by == "equivocation"
	hasProof := isWitness || c.by == "proof"
	if !blocks || !hasProof || c.at > lastStatement || !a.honest(node) {
		return false
	}
	allCanCheck := c.by == "equivocation" || !a.knows(holder, rareDomain) || !a.liesAbout(liar, rareDomain)
	// Only scenarios with a chain of experts have droppers.
	hasChain := slices.ContainsFunc(a.scenario.Adversaries, func(e schema.Adversary) bool { return assemble.ForwardsBadly(e.Behaviour) })
	return allCanCheck || a.knows(node, rareDomain) && (isWitness || hasChain)
}
