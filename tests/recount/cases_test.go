//go:build full

package recount

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"meshsim/fuzz/swarm"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

type testCase struct {
	name     string
	scenario func() *schema.Scenario
}

// builtins reach what few generated scenarios do.
var builtins = strings.Fields(`claim-partition consent decay equivocation false-citation forgetful-claims handshake-crash heartbeat
	identity-override line-hop-limit overflow-block overloaded-peer override replay replay-framing slander sybils`)

// In rareStates, n0 trusts both a node that claims a fact and one that denies it. n3 starts
// late and has to sync, and is paused when the last record reaches it.
const rareStates = `topology = { kind = "full", nodes = 5 }
adversary = [{ nodes = "n4", behaviour = "blackhole" }]
fault = [{ kind = "pause", nodes = "n3", at = "8s" }]
handshake = { auto = "all" }
node = [{ id = "n3", start = "3s" }]
traffic = [{ kind = "reflections", from = "n0", arrivals = "periodic", interval = "9s" }]
trust = { anchors = ["n0", "n1", "n2"] }
knowledge = { facts = [{ id = "f1", known_by = ["n1"], wrong_at = ["n2"] }] }
action = [{ at = "1s", node = "n1", kind = "claim", peer = "n0", fact = "f1" }]`

// In refusals, n0 exceeds its rate limit, and has segments in flight when n1 closes their session.
const refusals = `topology = { kind = "line", nodes = 2 }
link = { latency = "100ms" }
routing = { rate_limit = "15/s", rate_burst = 5 }
session = { enabled = true }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "50ms", count = 40 }]
action = [{ at = "1s", node = "n1", kind = "disconnect", peer = "n0" }]`

// In unreadMessages, a slow reader crashes with requests and replies, of which some are not acknowledged yet.
const unreadMessages = `topology = { kind = "line", nodes = 2 }
link = { latency = "30ms", loss = "5%" }
session = { enabled = true, read_interval = "100ms", mtu = 900 }
traffic = [{ kind = "requests", arrivals = "periodic", interval = "30ms", count = 80, size = 600 }]
fault = [{ kind = "crash", nodes = "n1", at = "2s", until = "3s" }]`

// junk has control traffic that belongs to no protocol.
const junk = `topology = { kind = "line", nodes = 2 }
adversary = [{ nodes = "n1", behaviour = "flood", rate = "1/s" }]`

// In cutOffPairs, a grayhole splits the honest nodes of a line.
const cutOffPairs = `topology = { kind = "line", nodes = 5 }
link = { latency = "90ms" }
adversary = [{ nodes = "n2", behaviour = "grayhole", share = "50%" }]
traffic = [{ to = "each", arrivals = "periodic", interval = "3300ms" }, { to = "*", rate = "0.2/s" }]
`

// In outvotedClaim, n1 claims a true fact, and all the peers that n0 trusts deny it.
const outvotedClaim = `topology = { kind = "full", nodes = 5 }
handshake = { auto = "all" }
trust = { anchors = ["n0", "n2", "n3", "n4"] }
knowledge = { facts = [{ id = "f1", known_by = ["n1"], wrong_at = ["n2", "n3", "n4"] }] }
action = [{ at = "1s", node = "n1", kind = "claim", peer = "n0", fact = "f1" }]`

const shortReach = `
topology = { kind = "line", nodes = 5 }
routing.max_hops = 2
adversary = [{ nodes = "n4", behaviour = "blackhole" }]
traffic = [{ from = "n0", to = "each", interval = "1s", class = "far" }]
`

// busyDrain sends claims and records until its last instant.
const busyDrain = `duration = "10s"
topology = { kind = "full", nodes = 3 }
link.latency = "5ms"
measure.drain = "5s"
handshake.auto = "all"
knowledge.facts = [{ id = "c", known_by = "n0" }]
traffic = [
  { kind = "claims", from = "n0", to = "each", arrivals = "periodic", interval = "2s", start = "2s" },
  { kind = "reflections", arrivals = "periodic", interval = "2s", start = "2s" },
]
`

// In youngVoters, trust is quiet for longer than settle, but not for min_age.
const youngVoters = `topology = { kind = "full", nodes = 3 }
handshake = { auto = "all" }
trust = { min_age = "1h" }`

// In lostStatements, the nodes meet, and are cut off before they state a fact.
const lostStatements = `topology = { kind = "full", nodes = 3 }
handshake = { auto = "all", tries = 1, rounds = 1 }
knowledge = { facts = [{ id = "f", known_by = "*" }] }
traffic = [{ kind = "facts", to = "each", arrivals = "periodic", interval = "1s", start = "2s", count = 1 }]
fault = [{ kind = "isolate", nodes = "*", at = "1s" }]`

// In honestBacklog, messages between honest nodes still wait for a slow link at the end.
const honestBacklog = `topology = { kind = "line", nodes = 3 }
link = { bandwidth = "8kbit/s" }
adversary = [{ nodes = "n2", behaviour = "blackhole" }]
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "500ms", size = 1000 }]`

// In forgottenIDs, n2 restarts between the two copies of each message.
const forgottenIDs = `topology = { kind = "full", nodes = 4 }
links = [{ between = ["n1", "n2"], latency = "1s" }]
routing.strategy = "flood"
adversary = [{ nodes = "n3", behaviour = "blackhole" }]
traffic = [{ from = "n0", to = "n2", class = "web", interval = "10ms", count = 3 }, { from = "n0", to = "*", interval = "10ms", count = 2 }]
fault = [{ kind = "crash", nodes = "n2", at = "0.5s", until = "0.6s", lose = "state" }]`

// vectors has distance vectors, and messages of a protocol that no node runs.
const vectors = `
topology = { kind = "line", nodes = 3 }
routing = { strategy = "distance_vector", hello_interval = "200ms" }
traffic = [{ to = "each", type = "LIP_FETCH", interval = "1s" }]
`

// In waitingIntroduction, nothing but an introduction that can't arrive keeps trust from converging.
const waitingIntroduction = `topology = { kind = "full", nodes = 3 }
link.bandwidth = "100bit/s"
action = [{ at = "1s", node = "n0", kind = "introduce", peer = "n1", subject = "n2" }]`

// In waitingClaims, claims wait for their turns when n0 crashes, and when the run ends.
const waitingClaims = `topology = { kind = "full", nodes = 3 }
link.bandwidth = "8kbit/s"
knowledge.facts = [{ id = "f", known_by = "*" }]
traffic = [{ kind = "claims", to = "each", interval = "300ms" }]
fault = [{ kind = "crash", nodes = "n0", at = "5s", until = "6s", lose = "nothing" }]`

// In delayedUntilFull, the store of n1 fills up while n1 delays a packet that has reached it.
const delayedUntilFull = `topology = { kind = "line", nodes = 3 }
routing.strategy = "epidemic"
store = { size = "1500B", drop = "newest" }
node = [{ id = "n2", start = "8s" }]
adversary = [{ nodes = "n1", behaviour = "delay", by = "2s" }]
traffic = [
  { from = "n0", to = "n2", arrivals = "periodic", interval = "100ms", count = 1, size = 1000, start = "1s" },
  { from = "n1", to = "n2", arrivals = "periodic", interval = "100ms", count = 1, size = 1000, start = "2s" },
]`

func cases(t *testing.T) (all []testCase) {
	add := func(name string, seed int, scenario func() *schema.Scenario) {
		all = append(all, testCase{name, scenario},
			testCase{name + "-unfinished", func() *schema.Scenario { return unfinished(scenario(), seed) }})
	}
	for i := range testsize.Pick(25, 130) {
		add(fmt.Sprint("draw-", i), 2*i, func() *schema.Scenario { return swarm.Draw(sim.Seed(i)) })
		add(fmt.Sprint("closeup-", i), 2*i+1, func() *schema.Scenario { return swarm.CloseUp(sim.Seed(i), 0) })
	}
	for i := range testsize.Pick(10, 40) {
		add(fmt.Sprint("paced-", i), i, func() *schema.Scenario {
			s := swarm.CloseUp(sim.Seed(i), 1)
			s.Trust.Pacing = new(true)
			return s
		})
	}
	for i, text := range []string{waitingIntroduction, waitingClaims} {
		add(fmt.Sprint("paced-waiting-", i), i, func() *schema.Scenario { return scenariotest.MustParse(t, text) })
	}
	for i, name := range builtins {
		add(name, i, func() *schema.Scenario { return scenariotest.Load(t, name) })
	}
	add("evictions", 0, func() *schema.Scenario { return scenariotest.MustParse(t, scenariotest.Evictions) })
	add("cut-off", 1, func() *schema.Scenario { return scenariotest.MustParse(t, cutOffPairs) })
	add("cut-off-sessions", 2, func() *schema.Scenario { return scenariotest.MustParse(t, cutOffPairs+"session.enabled = true") })
	add("unread", 1, func() *schema.Scenario { return scenariotest.MustParse(t, unreadMessages) })
	add("junk", 1, func() *schema.Scenario { return scenariotest.MustParse(t, junk) })
	add("vectors", 1, func() *schema.Scenario { return scenariotest.MustParse(t, vectors) })
	add("runners", 1, func() *schema.Scenario { return scenariotest.MustParse(t, runners) })
	for seed, found := sim.Seed(1000), 0; found < testsize.Pick(5, 25); seed++ {
		if swarm.Draw(seed).Routing.Stores() {
			add(fmt.Sprint("stores-", seed), found, func() *schema.Scenario { return swarm.Draw(seed) })
			found++
		}
	}
	for i, strategy := range scenariotest.StoreStrategies {
		add(strategy, i, func() *schema.Scenario { return scenariotest.BusyFerry(t, strategy) })
	}
	for i, strategy := range []string{"flood", "managed_flood", "shortest_path", "distance_vector", "epidemic"} {
		add("radio-"+strategy, i, func() *schema.Scenario {
			return scenariotest.MustParse(t, busyAir+fmt.Sprintf("routing.strategy = %q", strategy))
		})
	}
	add("forgotten-ids", 1, func() *schema.Scenario { return scenariotest.MustParse(t, forgottenIDs) })
	add("delayed-until-full", 1, func() *schema.Scenario { return scenariotest.MustParse(t, delayedUntilFull) })
	add("young-voters", 1, func() *schema.Scenario { return scenariotest.MustParse(t, youngVoters) })
	add("lost-statements", 1, func() *schema.Scenario { return scenariotest.MustParse(t, lostStatements) })
	add("refusals", 1, func() *schema.Scenario { return scenariotest.MustParse(t, refusals) })
	for _, c := range [][2]string{{"rare-states", rareStates}, {"outvoted-claim", outvotedClaim}, {"honest-backlog", honestBacklog}, {"held-and-cut", heldAndCut}} {
		all = append(all, testCase{c[0], func() *schema.Scenario { return scenariotest.MustParse(t, c[1]) }})
	}
	for _, keys := range []string{"session.enabled = true", "routing.strategy = 'epidemic'", "routing.strategy = 'contact_graph'"} {
		all = append(all, testCase{"short-reach " + keys, func() *schema.Scenario { return scenariotest.MustParse(t, shortReach+keys) }})
	}
	all = append(all, testCase{"busy-drain", func() *schema.Scenario { return must(load.Bytes([]byte(busyDrain), "x.toml")) }})
	return append(all, testCase{"long-whitewash", func() *schema.Scenario {
		return must(load.File(scenariotest.Files("x.toml", longWhitewash), "x.toml"))
	}})
}

// unfinished cuts a scenario short, and adds what leaves work open at either end of the
// measurement: warm-up, drain, requests, deadlines, slow links and faults without an end.
func unfinished(s *schema.Scenario, seed int) *schema.Scenario {
	random := rand.New(rand.NewPCG(uint64(seed), 0))
	sometimes := func() bool { return random.IntN(3) == 0 }
	percent := func(low, high int) schema.Duration {
		return s.Duration / 100 * schema.Duration(low+random.IntN(high-low))
	}
	s = s.Clone()
	s.Expects, s.Measure = nil, schema.Measure{}
	if shorter := percent(30, 100); len(s.Mobility) == 0 { // moving nodes would lose the links that faults name
		s.Duration = shorter
	}
	if sometimes() {
		s.Measure.Warmup = percent(1, 60)
	}
	if sometimes() {
		s.Measure.Drain = percent(1, 10)
	}
	s.Traffic = append(s.Traffic, schema.Traffic{
		Name: "added", Kind: schema.Requests{Type: "ASK", ReplySize: 100}, From: schema.NodeSet{Random: 2}, Interval: percent(2, 6), Class: "added",
		Arrivals: "poisson", Size: schema.Bytes(200),
	})
	if random.IntN(8) == 0 {
		s.Traffic[len(s.Traffic)-1].To.How = schema.ToAll
	}
	for i := range s.Traffic {
		if t := &s.Traffic[i]; t.Counts() && !sometimes() {
			t.Class, t.Deadline = "added", schema.Duration(time.Millisecond<<random.IntN(9))
		}
	}
	if sometimes() && s.Radio == nil {
		s.Link.Bandwidth = schema.BitRate(8<<random.IntN(6)) * schema.KbitPerSecond
	}
	for _, kind := range []schema.FaultKind{
		schema.Hold{Links: schema.LinkSet{schema.Drawn(1)}}, schema.Pause{Nodes: schema.NodeList{schema.Drawn(1)}},
	} {
		_, needsWire := kind.(schema.Hold) // the nodes of a field may never meet
		if sometimes() && (!needsWire || slices.ContainsFunc(must(topology.New(s)).Links, func(l topology.MeshLink) bool { return !l.Radio })) {
			s.Faults = append(s.Faults, schema.Fault{Name: "added-" + schema.KindName(kind), Kind: kind, At: percent(70, 100)})
		}
	}
	return s
}
