package mapstarter

import (
	_ "embed"
	"fmt"
	"math"
	"slices"
	"time"

	"meshsim/internal/text/human"
	"meshsim/netmodel/graph"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

const (
	minFailoverNodes = 3
	probeBytes       = 32
	shortestProbeGap = time.Second
	spreadTime       = 3 * time.Second // for the news of a failure to reach all nodes, without loss or latency
	notableLoss      = 0.2             // of a route

	badLinkLoss     = 0.7 // the test must notice such a link
	maxLossProbes   = 200
	shortestLossGap = 100 * time.Millisecond
)

//go:embed failover.tmpl
var failoverText string

var failover = parse(failoverText)

// Failover has the values of failover.tmpl, which tests every single failure.
type Failover struct {
	Map

	Nodes, Links     int
	Hops, DetourHops int // of the longest route, before and after a failure
	MaxHops          int

	At, Duration   time.Duration
	DeadInterval   time.Duration
	WhyPatient     string // why DeadInterval is longer than the default, or ""
	Limit, TooSlow time.Duration

	ProbeStart, ProbeInterval time.Duration
	ProbeBytes                int
	Sample                    *Sample // nil if all nodes send probes
	Loss                      LossCheck

	// Hardest is the failure with the longest detour among those that cut no node off, or nil if there is none.
	Hardest *topology.Failure
}

// Plan chooses the times and limits. Its error says why no such test makes sense on the mesh.
func (f *Failover) Plan(m *scenarios.Mesh) error {
	f.Nodes = len(m.Nodes)
	f.Links = len(m.SelectedFailures(&schema.EachFailure{Links: schema.AllBut()}))
	if f.Nodes < minFailoverNodes || f.Nodes > maxNodes {
		return fmt.Errorf("has %s; this template needs %d to %d", human.Plural(int64(f.Nodes), "node", "nodes"), minFailoverNodes, maxNodes)
	}
	g, err := m.Graph()
	if err != nil {
		return err
	}
	whole := surveyOf(m, g)
	if whole.missing != nil {
		return whySplit(m, whole, f.File)
	}
	worst, crossed := f.surveyFailures(m, whole)
	if worst.lossiest.loss > maxLoss {
		return fmt.Errorf("is too lossy to time a failover: before or after a failure, the route %s loses %s; allowed: %s; "+
			"meshsim topology ranks the failures with --rank", worst.lossiest.ends(m), percent(worst.lossiest.loss), percent(maxLoss))
	}
	if worst.lossiest.loss > notableLoss {
		const note = "before or after a failure, the route %s loses %s; the limit on loss allows for that on every route"
		f.Notes = append(f.Notes, fmt.Sprintf(note, worst.lossiest.ends(m), percent(worst.lossiest.loss)))
	}
	f.Hops = whole.longest.hops
	f.DetourHops = worst.longest.hops
	f.MaxHops = min(f.DetourHops/4*4+4, 255) // link_state may take another route of the same cost
	f.Allowed = slices.Insert(f.Allowed, 0, "undelivered")
	f.Sample = newSample(m, crossed)
	f.setTimes(worst)
	return nil
}

// surveyFailures returns the worst routes of all runs and the links that routes cross, and notes the failures that cut nodes off.
func (f *Failover) surveyFailures(m *scenarios.Mesh, whole *survey) (*survey, coverage) {
	worst := &survey{}
	worst.addWorstOf(whole)
	crossed := coverage{}
	var critical []string
	hardestHops := 0
	for _, failure := range m.SelectedFailures(&schema.EachFailure{}) {
		after := surveyAfter(m, whole.graph, failure)
		worst.addWorstOf(after)
		crossed.add(after)
		if after.missing != nil {
			critical = append(critical, failure.Name)
		} else if after.longest.hops > hardestHops {
			hardestHops = after.longest.hops
			f.Hardest = &failure
		}
	}
	if len(critical) > 0 {
		const note = "this test will fail, since the topology has %s: %s; add links (meshsim topology suggests some with --suggest 3), " +
			"or list the nodes that may lose their path in each_failure.may_cut_off"
		f.Notes = append(f.Notes, fmt.Sprintf(note, singlePoints(len(critical)), human.List(critical, 8)))
	}
	return worst, crossed
}

func singlePoints(n int) string {
	if n == 1 {
		return "a single point of failure"
	}
	return fmt.Sprintf("%d single points of failure", n)
}

// surveyAfter surveys the routes after a single failure, which a parallel link may make up for.
func surveyAfter(m *scenarios.Mesh, g *graph.Graph, failure topology.Failure) *survey {
	if failure.Kind == topology.LinkFailure {
		if after := m.AfterTakeover(failure.Links[0]); after != nil {
			rest, _ := after.Graph() // it is as valid as that of m
			return surveyOf(after, rest)
		}
	}
	return surveyOf(m, without(g, failure))
}

func without(g *graph.Graph, failure topology.Failure) *graph.Graph {
	if failure.Kind == topology.NodeFailure {
		rest, _ := g.Without([]int{int(failure.Nodes[0])}, nil)
		return rest
	}
	a, b := int(failure.Links[0].From), int(failure.Links[0].To)
	rest, _ := g.Without(nil, [][2]int{{a, b}, {b, a}})
	return rest
}

func (f *Failover) setTimes(worst *survey) {
	latency := worst.slowest.latency
	loss := worst.lossiest.loss
	pairs := float64(f.Nodes * (f.Nodes - 1))
	runs := float64(f.Nodes + f.Links)

	// At most a quarter of all pairs cross a link in one direction. Their probes may fill a quarter of it.
	onLink := pairs / 4
	if f.Sample != nil {
		onLink = min(onLink, float64(len(f.Sample.Covering)*(f.Nodes-1)))
	}
	f.ProbeBytes = probeBytes
	roundTime := 4 * onLink * probeBytes * 8 * worst.thinnest.bitTime
	f.ProbeInterval = max(shortestProbeGap, roundUp(roundTime))

	// Lost updates are repeated, so a lossy mesh takes longer to agree on its routes.
	spread := time.Duration(float64(spreadTime)/(1-loss)) + 2*latency + f.routingDelay()
	f.ProbeStart = wholeSeconds(2*spread + 2*time.Second)
	f.At = f.ProbeStart + 2*f.ProbeInterval

	// Each run watches both directions of each link for about a minute.
	f.DeadInterval, f.WhyPatient = f.deadIntervalFor(worst.linkLoss, time.Duration(runs)*2*time.Duration(f.Links)*time.Minute)

	// A gap between two arrivals also includes the probes that are lost by chance just before and after the outage.
	riskOfPair := falseAlarmRisk / (runs * float64(f.Nodes))
	lostInRow := 0.0
	if loss > 0 {
		lostInRow = math.Floor(math.Log(riskOfPair) / math.Log(loss))
	}
	f.Limit = wholeSeconds(f.DeadInterval + spread + time.Duration(lostInRow+2)*f.ProbeInterval)
	f.TooSlow = 2 * f.Limit

	f.Loss = newLossCheck(loss, badLinkLoss, riskOfPair, maxLossProbes)
	f.Loss.Start = f.At + f.Limit
	f.Loss.Interval = max(shortestLossGap, roundUp(roundTime))
	probing := max(2*f.ProbeInterval, time.Duration(f.Loss.Count)*f.Loss.Interval)
	f.Duration = f.Loss.Start + (probing + latency + time.Second - 1).Truncate(time.Second)
}

func wholeSeconds(d time.Duration) time.Duration { return d.Round(time.Second) }

// TOML returns the scenario.
func (f *Failover) TOML() ([]byte, error) { return f.render(failover, f) }
