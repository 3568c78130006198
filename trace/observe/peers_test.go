package observe

import (
	"regexp"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/tests/testmem"
	"meshsim/trace"
)

// twoLiars configures delta, which lies from 25 ns on and leaves evidence, and echo,
// which lies and leaves none.
var twoLiars = MetricsConfig{
	Nodes: 5, Dishonest: []sim.NodeID{delta, echo}, Settle: 20,
	Liars: []Liar{{Node: delta, Start: 25, Exposable: true}, {Node: echo}},
}

// runningPeers returns the sink for a mesh whose nodes all run, and whose liars have made a
// statement as early as they can.
func runningPeers(cfg MetricsConfig) *Peers {
	p := NewPeers(cfg)
	for node := range sim.NodeID(cfg.Nodes) {
		p.Emit(new(up(node)))
	}
	for _, l := range cfg.Liars {
		p.OnStatement(l.Node, l.Start)
	}
	return p
}

// between moves an event to another pair of nodes.
func between(node, peer sim.NodeID, e trace.Event) trace.Event {
	e.Node, e.Peer = node, peer
	return e
}

func TestMetricsOfTrust(t *testing.T) {
	meet, verified := trustMoves(trace.TrustUnknown, trace.TrustProbing, trace.ByHandshake), trustMoves(trace.TrustProbing, trace.TrustTrusted, trace.ByVerified)
	accused, caught := trustMoves(trace.TrustTrusted, trace.TrustProbing, trace.ByConflict), trustMoves(trace.TrustProbing, trace.TrustBlocked, trace.ByMalicious)
	completed := trace.Event{Kind: trace.HandshakeCompleted, Node: alfa, Peer: delta}
	at := func(ns int64) trace.LatencySummary {
		return trace.LatencySummary{Count: 1, Sum: ns, Min: ns, Mean: ns, P50: ns, P95: ns, P99: ns, Max: ns}
	}
	open := func(ns int64) trace.LatencySummary {
		return trace.LatencySummary{P50: ns, P95: ns, P99: ns, Max: ns, Censored: 1, CensoredMean: ns}
	}
	levels := func(probing, trusted, blocked int64) trace.TrustLevels {
		return trace.TrustLevels{Unknown: 6 - probing - trusted - blocked, Probing: probing, Trusted: trusted, Blocked: blocked} // of three honest nodes
	}
	for _, tt := range []struct {
		rule   string
		events []trace.Event // event i is at 10·(i + 1); the run ends 20 later
		want   trace.TrustSummary
	}{
		{"nothing ever moves", nil, trace.TrustSummary{Levels: levels(0, 0, 0), Converged: true}},
		{"the last change", []trace.Event{meet, verified}, trace.TrustSummary{Transitions: 2, Levels: levels(0, 1, 0), Converged: true, ConvergedAtNS: 20}},
		{"trust in liars does not delay convergence", []trace.Event{meet, between(alfa, delta, meet)}, trace.TrustSummary{
			Transitions: 2, Levels: levels(1, 0, 0), MissedLiars: 1, DistrustNS: open(15), Converged: true, ConvergedAtNS: 10}},
		{"the trust of liars does not count", []trace.Event{meet, between(delta, alfa, meet)}, trace.TrustSummary{Transitions: 2, Levels: levels(1, 0, 0), Converged: true, ConvergedAtNS: 10}},
		{"forgetting is not convergence", []trace.Event{meet, restarts(trace.LoseState)}, trace.TrustSummary{Transitions: 1, Levels: levels(0, 0, 0)}},
		{"nor is regaining a part", []trace.Event{meet, verified, restarts(trace.LoseState), meet}, trace.TrustSummary{
			Transitions: 3, Levels: levels(1, 0, 0)}},
		{"but regaining all is", []trace.Event{meet, verified, restarts(trace.LoseState), meet, verified}, trace.TrustSummary{
			Transitions: 4, Levels: levels(0, 1, 0), Converged: true, ConvergedAtNS: 50}},
		{"forgetting is a change", []trace.Event{meet, restarts(trace.LoseState), down(bravo)}, trace.TrustSummary{
			Transitions: 1, Levels: levels(0, 0, 0), Converged: true, ConvergedAtNS: 20}},
		{"forgetting nothing is no change", []trace.Event{meet, between(bravo, sim.NoNode, restarts(trace.LoseState))}, trace.TrustSummary{Transitions: 1, Levels: levels(1, 0, 0), Converged: true, ConvergedAtNS: 10}},
		{"an honest node accused", []trace.Event{meet, verified, accused, caught}, trace.TrustSummary{
			Transitions: 4, Levels: levels(0, 0, 1), FalseBlocked: 1, FalseAccusations: 2, Converged: true, ConvergedAtNS: 40}},
		{"fallen, and risen", []trace.Event{meet, verified, accused, verified, accused, verified}, trace.TrustSummary{
			Transitions: 6, Levels: levels(0, 1, 0), FalseAccusations: 2, Oscillations: 2, Converged: true, ConvergedAtNS: 60}},
		{"the victim of a false block is down", []trace.Event{meet, caught, down(bravo)}, trace.TrustSummary{
			Transitions: 2, Levels: levels(0, 0, 1), FalseBlocked: 1, FalseAccusations: 1, Converged: true, ConvergedAtNS: 20}},
		{"the accuser is down", []trace.Event{meet, caught, down(alfa)}, trace.TrustSummary{Transitions: 2, Levels: levels(0, 0, 0), FalseAccusations: 1, Converged: true, ConvergedAtNS: 20}},
		{"a trusted peer is down", []trace.Event{meet, verified, down(bravo)}, trace.TrustSummary{Transitions: 2, Levels: levels(0, 0, 0), Converged: true, ConvergedAtNS: 20}},
		{"and returns", []trace.Event{meet, verified, down(bravo), up(bravo)}, trace.TrustSummary{Transitions: 2, Levels: levels(0, 1, 0), Converged: true, ConvergedAtNS: 20}},
		{"a node that is down misses no liar", []trace.Event{completed, down(alfa)}, trace.TrustSummary{Levels: levels(0, 0, 0), Converged: true}},
		{"fallen twice, and risen twice, is once", []trace.Event{meet, verified, accused, caught, trustMoves(trace.TrustBlocked, trace.TrustProbing, trace.ByOverride), verified}, trace.TrustSummary{
			Transitions: 6, Levels: levels(0, 1, 0), FalseAccusations: 2, Oscillations: 1, Converged: true, ConvergedAtNS: 60}},
		{"trusted because of others", []trace.Event{meet, withVoices(verified, "quorum", charlie, delta)}, trace.TrustSummary{Transitions: 2, Levels: levels(0, 1, 0), Convinced: 2, Converged: true, ConvergedAtNS: 20}},
		{"a liar that was met", []trace.Event{completed}, trace.TrustSummary{Levels: levels(0, 0, 0), MissedLiars: 1, DistrustNS: open(5), Converged: true}},
		{"a liar that was introduced", []trace.Event{between(alfa, delta, trustMoves(trace.TrustUnknown, trace.TrustProbing, trace.ByIntroduction))}, trace.TrustSummary{Transitions: 1, Levels: levels(0, 0, 0), Converged: true}},
		{"a liar that leaves no evidence", []trace.Event{between(alfa, echo, meet)}, trace.TrustSummary{Transitions: 1, Levels: levels(0, 0, 0), Converged: true}},
		{"a liar caught", []trace.Event{between(alfa, delta, meet), completed, between(alfa, delta, caught)}, trace.TrustSummary{
			Transitions: 2, Levels: levels(0, 0, 0), DistrustNS: at(5), Converged: true}},
		{"caught again", []trace.Event{between(alfa, delta, meet), completed, between(alfa, delta, caught), between(alfa, delta, trustMoves(trace.TrustBlocked, trace.TrustProbing, trace.ByOverride)), between(alfa, delta, caught)}, trace.TrustSummary{
			Transitions: 4, Levels: levels(0, 0, 0), Oscillations: 1, DistrustNS: at(5), Converged: true}},
		{"caught again by a node that forgot it", []trace.Event{between(alfa, delta, meet), completed, between(alfa, delta, caught), restarts(trace.LoseState), between(alfa, delta, meet), between(alfa, delta, caught)}, trace.TrustSummary{
			Transitions: 4, Levels: levels(0, 0, 0), DistrustNS: at(5), Converged: true}},
		{"blocked before it lied", []trace.Event{between(alfa, delta, meet), between(alfa, delta, caught)}, trace.TrustSummary{Transitions: 2, Levels: levels(0, 0, 0), Converged: true}},
		{"met and forgotten", []trace.Event{between(alfa, delta, meet), restarts(trace.LoseState)}, trace.TrustSummary{
			Transitions: 1, Levels: levels(0, 0, 0), MissedLiars: 1, DistrustNS: open(15), Converged: true}},
		{"met with another key", []trace.Event{between(alfa, delta, meet), between(alfa, delta, trustMoves(trace.TrustUnknown, trace.TrustProbing, trace.ByIntroduction))}, trace.TrustSummary{
			Transitions: 2, Levels: levels(0, 0, 0), Converged: true}},
	} {
		t.Run(tt.rule, func(t *testing.T) {
			o := observe(10, MetricsConfig{})
			o.Metrics.peers = runningPeers(twoLiars)
			o.emit(tt.events...)
			end := clock.Time(10*len(tt.events) + 20)
			o.Metrics.Advance(end)
			assert.False(t, o.Metrics.Summary().Trust.Converged, "not while the run goes on")
			o.Metrics.Peers().End(end)
			got := o.Metrics.Summary().Trust
			assert.GreaterOrEqual(t, got.MetLiars, got.MissedLiars)
			got.Met, got.MetLiars = 0, 0                                                                                          // see TestMetricsOfMeetings
			got.AttackerPairs, got.MetAttackers, got.BlockedAttackers, got.DetectionRatio, got.FalsePositiveRatio = 0, 0, 0, 0, 0 // see the reference model
			got.TrustedRatio, got.ExposedRatio, got.RunningPairs, got.Honest, got.Down = 0, 0, 0, 0, 0                            // likewise
			assert.Equal(t, tt.want, got)
		})
	}
}

// A liar that was blocked was met all the same.
func TestMetricsOfMeetings(t *testing.T) {
	o := observe(10, MetricsConfig{})
	o.Metrics.peers = runningPeers(twoLiars)
	meet, caught := trustMoves(trace.TrustUnknown, trace.TrustProbing, trace.ByHandshake), trustMoves(trace.TrustProbing, trace.TrustBlocked, trace.ByMalicious)
	o.Metrics.Advance(100)
	o.emit(between(alfa, bravo, meet), between(alfa, delta, meet), between(alfa, delta, caught))
	got := o.Metrics.Summary().Trust
	assert.Equal(t, [3]int64{1, 1, 0}, [3]int64{got.Met, got.MetLiars, got.MissedLiars})
}

// TestMetricsOfConvergence checks the settling time to the nanosecond.
func TestMetricsOfConvergence(t *testing.T) {
	for end, converged := range map[clock.Time]bool{29: false, 30: true} {
		p := runningPeers(twoLiars)
		e := trustMoves(trace.TrustUnknown, trace.TrustProbing, trace.ByHandshake)
		e.T = 10
		p.Emit(&e)
		p.End(end)
		got := p.counts(trace.TrustSummary{})
		assert.Equal(t, converged, got.Converged, end)
		assert.Equal(t, converged, got.ConvergedAtNS == 10, end)
	}
}

// referencePair is the result of reading the events of one pair of nodes in sequence.
type referencePair struct {
	level                             trace.Trust
	met                               bool
	metBeforeRestart                  bool
	lost                              []trace.Trust // in restarts, and not regained
	changes                           []clock.Time
	directions                        string // of the changes: f for a fall, r for a rise
	accusations, oscillations, voices int64
	caught                            []int64
}

func referencePairOf(node, peer sim.NodeID, events []trace.Event, cfg *MetricsConfig) (p referencePair) {
	start := func() {
		p.level, p.met = trace.TrustUnknown, false
		if cfg.Anchors.Has(node, peer) {
			p.level, p.met = trace.TrustTrusted, true
		}
	}
	good := func(l trace.Trust) int {
		return map[trace.Trust]int{trace.TrustBlocked: 0, trace.TrustUnknown: 1, trace.TrustProbing: 2, trace.TrustTrusted: 3}[l]
	}
	start()
	best := false // the level was higher since it last rose
	for _, e := range events {
		before := p.level
		switch {
		case e.Node != node, e.Kind != trace.NodeUp && e.Peer != peer:
			continue
		case e.Kind == trace.NodeUp && e.Lose >= trace.LoseState:
			p.lost = append(p.lost, p.level)
			p.metBeforeRestart = p.metBeforeRestart || p.met
			start()
			best = false
		case e.Kind == trace.HandshakeCompleted:
			p.met = true
		case e.Kind == trace.TrustUpdated:
			p.met = p.met && e.From != trace.TrustUnknown || e.Evidence.String() == "handshake"
			p.level = e.To
			p.voices += int64(len(e.Voices))
			if word := e.Evidence.String(); word == "conflict" || word == "malicious" {
				p.accusations++
			}
			if good(p.level) > good(before) && best {
				p.oscillations++
				best = false
			} else if good(p.level) < good(before) {
				best = true
			}
			met := p.met || p.metBeforeRestart
			for _, l := range cfg.Liars {
				if l.Node == peer && l.Exposable && p.level == trace.TrustBlocked && met && e.T >= l.Start && len(p.caught) == 0 {
					p.caught = append(p.caught, int64(e.T-l.Start))
				}
			}
		}
		p.lost = slices.DeleteFunc(p.lost, func(l trace.Trust) bool { return p.level == trace.TrustBlocked || good(l) <= good(p.level) })
		if p.level != before {
			p.changes = append(p.changes, e.T)
			p.directions += map[bool]string{true: "f", false: "r"}[good(p.level) < good(before)]
		}
	}
	return p
}

// TestMetricsOfTrustAgainstReferenceModel compares the metrics with a reader that
// handles one pair of nodes at a time.
func TestMetricsOfTrustAgainstReferenceModel(t *testing.T) {
	fallsTwice := regexp.MustCompile("f.*r.*f")
	rapid.Check(t, func(t *rapid.T) {
		cfg := twoLiars
		if rapid.Bool().Draw(t, "anchors") {
			cfg.Anchors = Anchors{alfa: {bravo, delta}, charlie: nil, delta: {alfa}}
		}
		node := rapid.Map(rapid.IntRange(0, cfg.Nodes-1), func(i int) sim.NodeID { return sim.NodeID(i) })
		var events []trace.Event
		running := slices.Repeat([]bool{true}, cfg.Nodes)
		for i := range rapid.IntRange(0, 40).Draw(t, "events") {
			e := trace.Event{Node: node.Draw(t, "node"), T: 25 + clock.Time(i*rapid.IntRange(0, 3).Draw(t, "gap"))}
			if i > 0 {
				e.T = max(e.T, events[i-1].T)
			}
			e.Peer = node.Filter(func(p sim.NodeID) bool { return p != e.Node }).Draw(t, "peer")
			switch e.Kind = rapid.SampledFrom([]trace.Kind{trace.TrustUpdated, trace.TrustUpdated, trace.TrustUpdated, trace.HandshakeCompleted, trace.NodeUp, trace.NodeDown}).Draw(t, "kind"); e.Kind {
			case trace.NodeDown:
				running[e.Node] = false
			case trace.NodeUp:
				running[e.Node] = true
				e.Lose = rapid.SampledFrom([]trace.StateLoss{trace.LoseNothing, trace.LoseState}).Draw(t, "lose")
			case trace.TrustUpdated:
				e.From = trace.Trust(rapid.IntRange(0, int(trace.TrustCount)-1).Draw(t, "from"))
				e.To = trace.Trust(rapid.IntRange(0, int(trace.TrustCount)-1).Draw(t, "to"))
				e.Evidence = trace.Evidence(rapid.IntRange(0, int((trace.ByBlock+1))-1).Draw(t, "evidence"))
				e.Voices = rapid.SliceOfN(node, 0, 3).Draw(t, "voices")
			}
			events = append(events, e)
		}
		p := runningPeers(cfg)
		for i := range events {
			p.Emit(&events[i])
			p.counts(trace.TrustSummary{})                                      // fills the cache that later events must invalidate
			(&Metrics{protocols: protocols{peers: p}}).TrustOfPair(alfa, delta) // must change nothing
		}
		end := clock.Time(rapid.IntRange(145, 185).Draw(t, "end"))
		p.End(end)

		var want trace.TrustSummary
		var times Histogram
		var changes []clock.Time
		var ages []time.Duration
		forgotten, exposed := false, map[sim.NodeID]bool{}
		oscillates, judged := false, int64(0)
		for node := range sim.NodeID(cfg.Nodes) {
			var trustedHonest, trustedAttackers int64
			for peer := range sim.NodeID(cfg.Nodes) {
				pair := referencePairOf(node, peer, events, &cfg)
				honest := node < delta && node != peer
				if node != peer {
					require.Equal(t, pair.level, p.Level(node, peer))
				}
				if !honest {
					continue
				}
				want.Oscillations += pair.oscillations
				want.Convinced += pair.voices
				for _, ns := range pair.caught {
					times.Add(ns)
				}
				if peer >= delta && running[node] {
					want.AttackerPairs++
					want.MetAttackers += oneIf(pair.met)
					want.BlockedAttackers += oneIf(pair.level == trace.TrustBlocked)
					if pair.level == trace.TrustBlocked {
						exposed[peer] = true
					}
					trustedAttackers += oneIf(pair.level == trace.TrustTrusted)
				}
				if peer < delta {
					want.RunningPairs += oneIf(running[node] && running[peer])
					want.FalseAccusations += pair.accusations
					changes = append(changes, pair.changes...)
					oscillates = oscillates || fallsTwice.MatchString(pair.directions)
					forgotten = forgotten || len(pair.lost) > 0 && running[node] && running[peer]
					if !running[node] || !running[peer] {
						pair.met = false
						if !running[node] || pair.level != trace.TrustBlocked {
							pair.level = trace.TrustUnknown
						}
					}
					*[]*int64{&want.Levels.Unknown, &want.Levels.Probing, &want.Levels.Trusted, &want.Levels.Blocked}[pair.level]++
					if pair.met {
						want.Met++
					}
					judged += oneIf(pair.met || pair.level == trace.TrustBlocked)
					trustedHonest += oneIf(pair.level == trace.TrustTrusted)
				} else if peer == delta && (pair.met || pair.metBeforeRestart) && running[node] {
					want.MetLiars++
					if pair.level != trace.TrustBlocked {
						want.MissedLiars++
						if len(pair.caught) == 0 {
							ages = append(ages, end.Sub(25))
						}
					}
				}
			}
			want.TrustedLiars += trustedAttackers
			want.EclipseRatio = max(want.EclipseRatio, trace.Ratio(trustedAttackers, trustedAttackers+trustedHonest))
		}
		for node := range sim.NodeID(delta) {
			want.Honest++
			want.Down += oneIf(!running[node])
		}
		want.TrustedRatio = trace.Ratio(want.Levels.Trusted, want.RunningPairs)
		want.ExposedRatio = trace.Ratio(int64(len(exposed)), int64(len(cfg.Dishonest)))
		want.DetectionRatio, want.FalsePositiveRatio = trace.Ratio(want.BlockedAttackers, want.AttackerPairs), trace.Ratio(want.Levels.Blocked, judged)
		for _, e := range events {
			if e.Kind == trace.TrustUpdated {
				want.Transitions++
			}
		}
		want.FalseBlocked = want.Levels.Blocked
		slices.Sort(changes)
		var changed, longest clock.Time
		for i, at := range changes {
			if i > 0 {
				longest = max(longest, at-changed)
			}
			changed = at
		}
		if end >= changed+20 && !forgotten && (!oscillates || end-changed > longest) {
			want.Converged, want.ConvergedAtNS = true, int64(changed)
		}
		require.Equal(t, want, p.counts(trace.TrustSummary{}))
		require.Equal(t, summarize(&times, censoredAt(ages)), p.distrustTimes(end))
		require.Equal(t, changed, p.Changed())
	})
}

func oneIf(condition bool) int64 {
	if condition {
		return 1
	}
	return 0
}

// TestMetricsOfTrustDoNotAllocate checks that a node's trust allocates only when it
// first changes.
func TestMetricsOfTrustDoNotAllocate(t *testing.T) {
	p := runningPeers(twoLiars)
	events := []trace.Event{trustMoves(trace.TrustUnknown, trace.TrustProbing, trace.ByHandshake), trustMoves(trace.TrustProbing, trace.TrustBlocked, trace.ByMalicious), trustMoves(trace.TrustBlocked, trace.TrustProbing, trace.ByOverride), {Kind: trace.HandshakeCompleted, Node: alfa, Peer: delta}}
	assert.Zero(t, testmem.AllocsPerRun(100, func() {
		for i := range events {
			events[i].T = clock.Time(time.Second)
			p.Emit(&events[i])
		}
		p.counts(trace.TrustSummary{})
	}))
}

// An honest peer dilutes the attackers among a node's trusted peers only while it runs.
func TestEclipseRatioFollowsHonestPeers(t *testing.T) {
	p, verified := runningPeers(twoLiars), trustMoves(trace.TrustProbing, trace.TrustTrusted, trace.ByVerified)
	for _, step := range []struct {
		e    trace.Event
		want float64
	}{{between(alfa, delta, verified), 1}, {between(alfa, bravo, verified), 0.5}, {down(bravo), 1}, {down(alfa), 0}} {
		p.Emit(&step.e)
		assert.Equal(t, step.want, p.counts(trace.TrustSummary{}).EclipseRatio)
	}
}
