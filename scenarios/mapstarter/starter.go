// Package mapstarter writes a starter scenario for a user's map: one tests routing, the hop limit and trust,
// and the other every single failure.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
package mapstarter

import (
	_ "embed"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"text/template"
	"time"

	"meshsim/internal/diagnostic"
	"meshsim/internal/text/human"
	"meshsim/netmodel/graph"
	"meshsim/scenarios"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

const (
	minNodes    = 4   // one to crash, one to lie, and two to trust each other
	testedNodes = 50  // the guarantees end here
	maxNodes    = 100 // every pair exchanges facts, so a run's cost grows faster than the square

	maxLoss    = 0.65             // of a route; beyond that, some handshakes take many minutes
	maxLatency = 15 * time.Second // of a route; half of the default trust.timestamp_window

	shortestRound = 10 * time.Second
	statementBits = 6400
	probeBits     = 1600 // a message of the default size
	probes        = 50   // per pair and round, at most
	flapRisk      = 1e-3 // the accepted probability that lost hellos take a link down while routes must be stable
)

//go:embed starter.tmpl
var text string

var starter = parse(text)

func parse(text string) *template.Template {
	return template.Must(template.New("").Funcs(template.FuncMap{
		"toml": func(v any) string { return schema.FormatValue(reflect.ValueOf(v)) },
		"line": diagnostic.OneLine, // a line break would end a comment
		"time": schema.FormatDuration,
		"expr": exprString,

		"secondBefore": func(d time.Duration) time.Duration { return d - time.Second },
	}).Parse(text))
}

// exprString returns a string literal of the expression language.
func exprString(text string) string {
	return "'" + strings.NewReplacer(`\`, `\\`, `'`, `\'`).Replace(text) + "'"
}

// Starter has the values of starter.tmpl.
type Starter struct {
	Map

	Nodes         int
	Crashed, Liar string
	CrashedID     string // for expressions, which take no labels
	Detoured      bool   // the crashed node is a relay

	Hops       int // of the longest route in the whole map
	DetourHops int // of the longest route after failures
	MaxHops    int
	TooFewHops int // a hop limit that fails the test, or 0 if there is none

	Round      time.Duration // in which each node can state a fact to all others
	WhySlow    string        // why Round is longer than usual, or ""
	PacingRate schema.BitRate

	DeadInterval time.Duration
	WhyPatient   string        // why DeadInterval is longer than the default, or ""
	Failover     time.Duration // the limit for routes to recover
	TooSlow      time.Duration // a dead interval that fails the test

	Untimed bool // some latencies are missing, so the probes have no deadline
	Probes
}

// Plan chooses the nodes and limits. Its error says why the test can't pass on the mesh.
func (s *Starter) Plan(m *scenarios.Mesh) error {
	s.Nodes = len(m.Nodes)
	if s.Nodes < minNodes || s.Nodes > maxNodes {
		return fmt.Errorf("has %s; this template needs %d to %d", human.Plural(int64(s.Nodes), "node", "nodes"), minNodes, maxNodes)
	}
	g, err := m.Graph()
	if err != nil {
		return err
	}
	whole := surveyOf(m, g)
	if whole.missing != nil {
		return whySplit(m, whole, s.File)
	}
	crashed, hops := whole.withoutBusiest(m)
	var blocked *survey // a liar relays nothing once it is blocked
	if crashed != nil {
		blocked, _ = crashed.withoutBusiest(m)
	}
	if blocked == nil {
		return errors.New("has no two nodes that can fail without cutting others off")
	}
	longest := blocked.longest
	if err := checkNames(m, crashed.failed, blocked.failed); err != nil {
		return err
	}
	s.Crashed = nameOf(m, crashed.failed)
	crashedNode, _ := m.Lookup(crashed.failed)
	s.CrashedID = m.NameOf(crashedNode)
	s.Detoured = whole.relayed[crashed.failed] > 0
	s.Liar = nameOf(m, blocked.failed)

	s.Hops = whole.longest.hops
	s.DetourHops = max(s.Hops, hops, longest.hops)
	// Both limits leave a margin, because link_state may take another route of the same cost.
	s.MaxHops = s.DetourHops/4*4 + 4
	s.TooFewHops = min(longest.hops-1, max(1, blocked.graph.Hops().Diameter-1))

	var worst survey
	for _, phase := range []*survey{whole, crashed, blocked} {
		worst.add(phase.routes...)
	}
	if err := s.checkRoutes(m, &worst); err != nil {
		return err
	}
	s.Untimed = len(m.MissingLatencies()) > 0
	s.setTimes(&worst)
	early := whole.preferringLinks(m).fromNeighbours(crashed.failed, blocked.failed)
	late := blocked.preferringLinks(m).covering(m, longest.to)
	if err := s.setProbes(m, early, late, s.load(worst.thinnest)); err != nil {
		return err
	}
	s.addNotes(m, g)
	return nil
}

// addNotes says what the test doesn't cover.
func (s *Starter) addNotes(m *scenarios.Mesh, g *graph.Graph) {
	if s.Untimed {
		s.Notes = append(s.Notes, "since latencies are missing, this test checks that probes arrive, but not when")
	}
	if s.hidingLoss > 0 {
		const note = "since healthy routes lose up to %s, this test may miss a link that loses %s"
		s.Notes = append(s.Notes, fmt.Sprintf(note, percent(s.hidingLoss), percent(noticedLoss)))
	}
	if s.Nodes > testedNodes {
		const note = "trust is tested on up to %d nodes; with %d, runs are slow and may need more time"
		s.Notes = append(s.Notes, fmt.Sprintf(note, testedNodes, s.Nodes))
	}
	points, bridges, _ := g.SinglePoints(true)
	if len(points) == 0 { // every bridge ends at one of them
		return
	}
	var names []string
	for _, n := range points {
		names = append(names, nameOf(m, g.Name(n)))
	}
	const note = "this test spares the topology's single points of failure: %s (%s) and %s; meshsim topology ranks them with --rank"
	s.Notes = append(s.Notes, fmt.Sprintf(note,
		human.Plural(int64(len(names)), "node", "nodes"), human.List(names, 3), human.Plural(int64(len(bridges)), "link", "links")))
}

// checkRoutes says why trust can't work on the worst routes of the run.
// The rates are those of "Pacing" in docs/spec/guarantees.md.
func (s *Starter) checkRoutes(m *scenarios.Mesh, worst *survey) error {
	describe := func(r route) string {
		return fmt.Sprintf("before or after %s crashes and %s is blocked, the route %s", s.Crashed, s.Liar, r.ends(m))
	}
	rate := worst.thinnest.bitRate()
	needed := max(9600, 1500*float64(s.Nodes))
	switch {
	case worst.lossiest.loss > maxLoss:
		return fmt.Errorf("is too lossy for trust: %s loses %s; allowed: %s",
			describe(worst.lossiest), percent(worst.lossiest.loss), percent(maxLoss))
	case rate < needed:
		return fmt.Errorf("has too little bandwidth for trust: %s carries %g kbit/s; %d nodes need %g kbit/s",
			describe(worst.thinnest), rate/1000, s.Nodes, needed/1000)
	case worst.slowest.latency > maxLatency:
		return fmt.Errorf("is too slow for trust: %s takes %s; allowed: %s", describe(worst.slowest), worst.slowest.latency, maxLatency)
	}
	return nil
}

// load returns the seconds for which one statement from every node occupies a route's thinnest link.
func (s *Starter) load(r route) float64 { return float64(s.Nodes) * statementBits * r.bitTime }

// setTimes derives the round and the time to recover from the worst routes of the run.
func (s *Starter) setTimes(worst *survey) {
	load := s.load(worst.thinnest)
	latency := worst.slowest.latency.Seconds()
	delivery := 1 - worst.lossiest.loss

	s.Round = shortestRound
	s.lengthenRound(2*float64(s.Nodes)*load, "a round takes this long on the link with the least bandwidth")
	if s.Round > shortestRound {
		s.PacingRate = schema.BitRate(worst.thinnest.bitRate() / 2)
	}
	probing := float64(s.Nodes) * probes * probeBits * worst.thinnest.bitTime
	s.lengthenRound(2*probing, "the probes may fill only half of the link with the least bandwidth")
	s.lengthenRound(4*latency, "two round trips on the slowest route")
	// A request and its answer must both arrive. The factor keeps the shortest round up to 20 % loss.
	s.lengthenRound(6.4/delivery/delivery, "time for retries, since a route loses "+percent(worst.lossiest.loss))

	halfRecovery := effective.DeadInterval(s.routed())/2 + s.routingDelay() + 3*time.Second
	s.lengthenRound(halfRecovery.Seconds(), "routes must recover from the crash within two rounds")

	// The routes to the sink use both directions of about one link per node.
	// A search with faults watches them for half of the run.
	s.DeadInterval, s.WhyPatient = s.deadIntervalFor(worst.linkLoss, s.After(2*s.Nodes*5))
	s.Failover = s.DeadInterval + s.routingDelay() + roundUp(4.5/delivery+2*load+latency)
	s.TooSlow = 2 * s.Failover
}

func (s *Starter) lengthenRound(seconds float64, why string) {
	if round := roundUp(seconds); round > s.Round {
		s.Round = round
		s.WhySlow = why
	}
}

// TOML returns the scenario.
func (s *Starter) TOML() ([]byte, error) { return s.render(starter, s) }

// After returns the time after some rounds.
func (s *Starter) After(rounds int) time.Duration { return time.Duration(rounds) * s.Round }

// roundUp returns the next of 10ms, 20ms, 50ms, 100ms, ….
func roundUp(seconds float64) time.Duration {
	for unit := 10 * time.Millisecond; ; unit *= 10 {
		for _, step := range []time.Duration{unit, 2 * unit, 5 * unit} {
			if step.Seconds() >= seconds {
				return step
			}
		}
	}
}

func percent(fraction float64) string { return human.Percent(fraction, 'f', 0) + " %" }

// NeedsETX reports whether a map has links so lossy that routes should avoid them.
func NeedsETX(m *topology.Mesh) bool {
	const lossy = sim.One / 20
	return slices.ContainsFunc(m.Links, func(l topology.MeshLink) bool { return l.Loss > lossy })
}
