package scenarios_test

import (
	"fmt"
	"slices"
	"time"

	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// ring is a ring of six nodes that write to each other for five seconds.
func ring() *scenarios.Scenario {
	return &scenarios.Scenario{
		Name: "ring", Seed: 1, Duration: 5 * time.Second,
		Topology: schema.Topology{Kind: schema.Ring{Nodes: 6}},
		Link:     schema.Link{Latency: schema.Constant(10 * time.Millisecond)},
		Traffic: []schema.Traffic{{
			Name: "chat", Kind: schema.Messages{}, To: schema.Target{How: schema.ToEach}, Arrivals: "periodic", Interval: time.Second, Stop: 4 * time.Second,
		}},
	}
}

// show runs a scenario and prints what became of its messages.
func show(s *scenarios.Scenario, o scenarios.Options) {
	r, err := s.Run(o)
	if err != nil {
		fmt.Println(err)
		return
	}
	t := r.Metrics.Traffic
	fmt.Printf("%s: %d of %d arrive, after %v on average\n", r.Verdict, t.Delivered, t.Sent, time.Duration(t.LatencyNS.Mean))
}

// clockwise sends everything one way round a ring.
type clockwise struct{ next sim.NodeID }

func (p clockwise) Next(v mesh.View, e *mesh.Envelope, _ sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	if !v.Usable(e, p.next) {
		return buf // there is no route
	}
	return append(buf, p.next)
}

// A routing policy of one's own decides where envelopes go next. Everything else is the
// scenario's: sessions, handshakes, adversaries, faults.
func Example_policy() {
	s := ring()
	show(s, scenarios.Options{})
	show(s, scenarios.Options{NewPolicy: func(env world.NodeEnv) (mesh.ForwardingPolicy, error) {
		return clockwise{(env.Self + 1) % sim.NodeID(len(env.Names))}, nil
	}})
	// Output:
	// passed: 120 of 120 arrive, after 18ms on average
	// passed: 120 of 120 arrive, after 30ms on average
}

// greeter is a protocol that counts how many of its neighbours say hello.
type greeter struct {
	env   world.NodeEnv
	heard float64
}

func (g *greeter) Types() []string { return []string{"HI"} }

func (g *greeter) Take(c *mesh.Context, e *mesh.Envelope, _ sim.NodeID) trace.Reason {
	g.heard++
	c.Report("greetings", g.heard) // program('n0').greetings in expectations
	c.Event("greeted", map[string]string{"by": g.env.Names[e.Origin]})
	return trace.NoReason
}

func (g *greeter) Tell(c *mesh.Context, in *mesh.Input) {
	if in.Kind == mesh.Start {
		c.Wake(time.Second, 0)
	} else if in.Kind == mesh.Timer {
		hi, _ := mesh.ParseOpenPayload([]byte(`{"text":"hi"}`), -1)
		c.SendControl("HI", hi, g.env.Neighbours)
	}
}

// A protocol of one's own runs beside those of the scenario. What it reports is read by
// expectations.
func Example_protocol() {
	s := ring()
	s.Expects = []schema.Expect{{Name: "both neighbours say hello", AtEnd: "all(nodes, program(#).greetings == 2)"}}
	show(s, scenarios.Options{NewProtocols: func(env world.NodeEnv) ([]mesh.Protocol, error) {
		return []mesh.Protocol{&greeter{env: env}}, nil
	}})
	// Output:
	// passed: 120 of 120 arrive, after 18ms on average
}

// A link model of one's own is a table of latencies, measured or computed, from which each
// copy draws one.
func Example_linkModel() {
	s := ring()
	table := "latency\n"
	for i := range 100 { // most take 5 ms, one in ten waits for a sleeping radio
		if i%10 == 0 {
			table += "100ms\n"
		} else {
			table += "5ms\n"
		}
	}
	s.Embed("radio.csv", []byte(table))
	s.Link.Latency = schema.Latency{Kind: schema.EmpiricalLatency{File: "radio.csv"}}
	show(s, scenarios.Options{})
	// Output:
	// passed: 120 of 120 arrive, after 28.791666ms on average
}

// A fault of one's own is a schedule: here the links of n0 are down for the first tenth of
// every second, as if it slept.
func Example_fault() {
	s := ring()
	var asleep []schema.LinkOutage
	for second := range 4 {
		at := time.Duration(second) * time.Second
		for _, link := range []string{"n0<->n1", "n0<->n5"} {
			asleep = append(asleep, schema.LinkOutage{Link: link, At: at, Until: at + 100*time.Millisecond})
		}
	}
	s.Faults = []schema.Fault{{Name: "sleep", Kind: schema.Flap{Links: schema.LinkSet{"n0<->n1", "n0<->n5"}, Outages: asleep}, Until: 4 * time.Second}}
	show(s, scenarios.Options{})
	// Output:
	// passed: 80 of 120 arrive, after 20ms on average
}

// An invariant of one's own sees every event, and counts like the built-in ones.
func Example_check() {
	s := ring()
	r, err := s.Run(scenarios.Options{NewChecks: func(names []string) []trace.CheckingSink {
		return []trace.CheckingSink{trace.NewCheck("n3_forwards_nothing", func(e *trace.Event) string {
			if e.Kind == trace.EnvelopeForwarded && names[e.Node] == "n3" {
				return "n3 forwards a message of " + names[e.Origin]
			}
			return ""
		})}
	}})
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Println(r.Verdict, "by", r.Failure())
	// Output:
	// failed by invariant n3_forwards_nothing: n3 forwards a message of n2
}

// All nodes of a run can be looked at, at any time.
func Example_inspect() {
	s := ring()
	m, err := s.Inspect(2*time.Second, []string{"n0"}, scenarios.Options{})
	if err != nil {
		fmt.Println(err)
		return
	}
	i := slices.IndexFunc(m.Nodes[0].Routes, func(r world.NextHops) bool { return r.Destination == "n2" })
	fmt.Println("n0 reaches n2 over", m.Nodes[0].Routes[i].Next)
	// Output:
	// n0 reaches n2 over [n1]
}
