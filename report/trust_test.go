package report

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/load"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace"
)

func sidesOf(r *Run) map[string]side {
	sides := map[string]side{}
	for _, s := range newPage([]*Run{r}).Sections {
		sides[s.ID] = s.Sides[0]
	}
	return sides
}

func rowTexts(t *table) (all []string) {
	for _, r := range t.Rows {
		line := []string{r.Name, r.Aside}
		for _, c := range r.Cells {
			line = append(line, c.Text)
		}
		all = append(all, strings.ReplaceAll(strings.Join(line, "|"), nbsp, " "))
	}
	return all
}

func rates(r *Run, node, peer sim.NodeID, from, to trace.Trust) {
	e := trace.Event{Kind: trace.TrustUpdated, T: clock.Time(1500 * time.Millisecond), Node: node, Peer: peer}
	if e.From, e.To = from, to; to == blocked {
		e.Evidence, e.By, e.Voices = conflict, "warnings", []sim.NodeID{1}
	}
	r.Emit(&e)
}

func decides(r *Run, node, sender sim.NodeID, id string, holds bool, state string) {
	e := trace.Event{Kind: trace.ClaimReceived, T: clock.Time(1600 * time.Millisecond), Node: node, Peer: sender}
	e.Claim, e.Holds = id, holds
	r.Emit(&e)
	e.Kind, e.State, e.Voices = trace.ClaimResolved, state, []sim.NodeID{sender}
	r.Emit(&e)
}

// deceived extends small: the first node trusts the liar, accepts its claim and blocks the third.
func deceived(names []string) *Run {
	r := small(names)
	rates(r, 0, 3, unknown, trusted)
	rates(r, 0, 1, unknown, trusted)
	rates(r, 0, 2, unknown, blocked)
	rates(r, 3, 1, unknown, blocked) // the liar's opinion doesn't count
	decides(r, 0, 3, names[1], false, "accepted")
	decides(r, 2, 1, "true", true, "rejected")
	decides(r, 3, 0, "repeated", false, "accepted") // nor does its decision
	return r
}

func TestTrustSection(t *testing.T) {
	r := deceived([]string{"a", "b", "c", "d"})
	s := sidesOf(r)["suspects"]
	assert.Equal(t, "Adversaries blocked by an honest node at the end: 1 of 1. Running honest nodes that still trust an adversary: 1 of 3 (a). "+
		"b was the first to block an adversary, d, at 1 s. The detection rate is 33.3 % of all (honest node, adversary) pairs. "+
		"a has the largest fraction of adversaries among its trusted peers, 1 of 2. 1 honest node is blocked by another: c.", strings.ReplaceAll(s.Find, nbsp, " "))
	assert.Equal(t, []string{"◆ d|lie|1|1|a|1|1 s|1 s|b (contradicted a known fact)",
		"c|honest|1|0||1|1.5 s|1.5 s|a (accusations by peers)"}, rowTexts(s.Table))

	m := sidesOf(r)["trust"].Trust.Matrix
	assert.Equal(t, []any{adversaryMark + "d", "a", m.Cell}, []any{m.Columns[0].Text, m.Columns[1].Text, m.Framed})

	r.Emit(&trace.Event{Kind: trace.NodeDown, T: clock.Time(1900 * time.Millisecond), Node: 0, Peer: sim.NoNode})
	assert.Contains(t, sidesOf(r)["suspects"].Find, "No running honest node trusts an adversary.")
}

func TestClaimsSection(t *testing.T) {
	sides := sidesOf(deceived([]string{"a", "b", "c", "d"}))
	assert.Equal(t, "False claims accepted: 1 of 1. True claims rejected: 1 of 1.", sides["claims"].Find)
	assert.Equal(t, []string{"True claims||1|0|1", "False claims||1|1|0", "False claims from d|lie|1|1|0"}, rowTexts(sides["claims"].Claims.Table))
	mistakes := sides["claims"].Claims.Mistakes
	require.Len(t, mistakes, 1)
	assert.Equal(t, "a accepts the false claim b from d, with votes from d", mistakes[0].Text)
	assert.Contains(t, sides["mesh"].Mesh.Moments, mistakes[0])
}

// A trace without its scenario must not call any node honest.
func TestTrustFromATraceAlone(t *testing.T) {
	r := deceived([]string{"a", "b", "c", "d"})
	r.Verdict, r.Adversaries = "", nil
	assert.Equal(t, "3 nodes are blocked by another: b, c and d. The trace doesn't say which nodes are adversaries.", sidesOf(r)["suspects"].Find)
	assert.NotContains(t, written(t, r), "honest")
}

func TestHostileNamesInTrustAndClaims(t *testing.T) {
	for _, page := range []string{written(t, deceived(hostile)), written(t, deceived(hostile), small(hostile))} {
		assert.NotContains(t, page, "<script>alert")
		assert.NotContains(t, page, "<img")
		assert.Contains(t, page, "accepts the false claim =1&#43;1 from &lt;/script&gt;")
	}
}

func TestLargeMeshShowsAnExcerpt(t *testing.T) {
	names := make([]string, 200)
	for i := range names {
		names[i] = fmt.Sprint("n", i)
	}
	r := &Run{Collector: NewCollector(Mesh{Names: names, Duration: 2 * time.Second}), Compare: strings.Compare}
	r.Adversaries = []Adversary{{Behaviour: "lie", Nodes: []sim.NodeID{7}}}
	rates(r, 99, 7, unknown, trusted)
	m := r.trustView(r.exposure()).Matrix
	assert.Equal(t, []any{40, "n99", 1, adversaryMark + "n7"}, []any{len(m.Rows), m.Rows[0].Text, len(m.Columns), m.Columns[0].Text})
}

// The page counts by itself; the metrics of the run are the model.
func TestTrustAgreesWithTheResult(t *testing.T) {
	for _, name := range []string{"liars-partition", "sybils", "slander", "forgetful-claims", "anchors"} {
		c, result := collect(t, name)
		r := &Run{Collector: c, Verdict: result.Verdict, Compare: strings.Compare}
		s, err := load.File(nil, name)
		require.NoError(t, err)
		mesh, err := topology.New(s)
		require.NoError(t, err)
		for _, m := range assemble.Misconducts(s, mesh) {
			r.Adversaries = append(r.Adversaries, Adversary{Behaviour: m.Behaviour, Nodes: m.Nodes})
		}
		var trusting, blocking, falseBlocks int
		x, eclipse := r.exposure(), 0.
		for _, s := range x.suspects {
			if s.behaviour == "" {
				falseBlocks += len(s.blockedBy)
				continue
			}
			trusting, blocking = trusting+len(s.trustedBy), blocking+len(s.blockedBy)
		}
		for _, j := range x.judges {
			eclipse = max(eclipse, float64(j.adversaries)/float64(max(j.all, 1)))
		}
		trust, claims := result.Metrics.Trust, result.Metrics.Claims
		assert.Equal(t, fmt.Sprint(trust.TrustedLiars, trust.BlockedAttackers, trust.FalseBlocked, trust.EclipseRatio), fmt.Sprint(trusting, blocking, falseBlocks, eclipse), name)
		truths, lies, _ := r.claimTallies()
		assert.Equal(t, []int64{claims.Received, claims.FalseAccepted, claims.TrueRejected, claims.Dropped},
			[]int64{truths.received() + lies.received(), lies["accepted"], truths["rejected"], truths["dropped"] + lies["dropped"]}, name)
	}
}
