package main

import (
	"flag"
	"slices"
	"strings"
	"testing"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

var seeds = flag.Int("seeds", 1, "number of meshes for each case of TestDelivery")

const unwatched = "node_defaults.params.watch=false"

var options = scenarios.Options{NewNode: newWatchdog}

// run runs holes.toml with some keys changed.
func run(t *testing.T, o scenarios.Options, seed int, set ...string) *scenarios.Result {
	t.Helper()
	s, err := scenarios.Load(nil, "holes.toml", scenarios.WithSeed(sim.Seed(seed)), scenarios.WithSet(set...))
	if err != nil {
		t.Fatal(err)
	}
	r, err := s.Run(o)
	if err != nil {
		t.Fatal(err)
	}
	if !r.OK && !strings.Contains(r.Failure(), s.Expects[0].Name) {
		t.Fatal(r.Failure())
	}
	return r
}

// delivery returns the percentage of messages that arrived, of those with an honest path.
func delivery(r *scenarios.Result) float64 { return 100 * r.Metrics.Traffic.Connected.DeliveryRatio }

func TestScenarioNeedsTheWatchdog(t *testing.T) {
	if r := run(t, options, 1); r.Verdict != scenarios.Passed {
		t.Errorf("with the watchdog: %s", r.Verdict)
	}
	if r := run(t, options, 1, unwatched); r.Verdict != scenarios.Failed {
		t.Errorf("without the watchdog: %s", r.Verdict)
	}
}

// The watchdog either gains over 10 percentage points, or under 3.
func TestDelivery(t *testing.T) {
	for _, c := range []struct {
		name, set string
		helps     bool
	}{
		{"blackholes", "adversary[0].behaviour=blackhole", true},
		{"sinkholes", "adversary[0].behaviour=sinkhole", true},
		{"selective dropping", `adversary=[{nodes={random=6}, behaviour="grayhole", share="20%"}]`, false},
		{"heavy loss", "link.loss=15%", false},
		{"slow links", "link.latency=150ms", false},
	} {
		t.Run(c.name, func(t *testing.T) {
			var without, with float64
			for seed := 1; seed <= *seeds; seed++ {
				without += delivery(run(t, options, seed, c.set, unwatched)) / float64(*seeds)
				with += delivery(run(t, options, seed, c.set)) / float64(*seeds)
			}
			t.Logf("%.0f %% without the watchdog, %.0f %% with it", without, with)
			if gain := with - without; c.helps && gain <= 10 || !c.helps && gain >= 3 {
				t.Errorf("it gains %.1f points, but helps is %t", gain, c.helps)
			}
		})
	}
}

// ring has one flow, whose shorter path is n0, n1, n2, n3. The blackhole is n2.
var ring = []string{
	`topology={kind="ring", nodes=7}`,
	"link.loss=0%",
	`traffic=[{from="n0", to="n3", arrivals="periodic", interval="500ms", start="5s"}]`,
	`adversary=[{nodes="n2", behaviour="blackhole"}]`,
}

// suspicions is a sink that lists the suspected nodes in order.
type suspicions []string

func (s *suspicions) Emit(e *trace.Event) {
	if e.Kind == trace.ProgramEvent && e.What == "suspected" {
		*s = append(*s, strings.Trim(e.Detail, `"`))
	}
}

func TestSuspectsOnARing(t *testing.T) {
	const honest = `adversary[0].until=1s`
	const mayIdle = `allow_warnings=["idle"]`
	for _, c := range []struct {
		name     string
		set      []string
		suspects string
		passes   bool
	}{
		{"blackhole", nil, "n2", true},
		{"distance vector", []string{"routing.strategy=distance_vector"}, "n2", true},
		{"tampering", []string{`adversary=[{nodes="n2", behaviour="tamper", share="100%"}]`}, "n2", true},
		{"light loss", []string{honest, mayIdle, "link.loss=2%"}, "", true},
		{"new link cost", []string{`fault=[{kind="link_set", links=["n1<->n2"], at="30s", set={latency="6ms"}}]`}, "n2", true},
		{"restart with state", []string{`fault=[{kind="crash", nodes="n1", at="60s", until="60.1s", lose="nothing"}]`}, "n2", true},
		{"longer timeout", []string{"link.latency=150ms", "node_defaults.params.timeout=1s"}, "n2", true},

		// The watchdog's limits:
		{"restart without state", []string{`fault=[{kind="crash", nodes="n1", at="60s", until="60.1s", lose="state"}]`}, "n2 n2", false},
		{"honest node crashes",
			[]string{honest, mayIdle, `fault=[{kind="crash", nodes="n2", at="30s", until="35s", lose="nothing"}]`}, "n1 n2", true},
		{"accomplice never reports", []string{`node=[{id="n1", params={timeout="1h"}}]`}, "", false},
		{"late attack", []string{"adversary[0].at=60s"}, "n2", false},
		{"idealised routing", []string{`routing={strategy="shortest_path"}`}, "n2", false},
	} {
		t.Run(c.name, func(t *testing.T) {
			var seen suspicions
			r := run(t, scenarios.Options{NewNode: newWatchdog, Sinks: []trace.Sink{&seen}}, 1, slices.Concat(ring, c.set)...)
			if got := strings.Join(seen, " "); got != c.suspects || r.OK != c.passes {
				t.Errorf("suspects %q, passes %t; want %q, %t", got, r.OK, c.suspects, c.passes)
			}
		})
	}
}

// forger claims to have relayed the messages that it drops.
type forger struct{ *watchdog }

func (f forger) Step(now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	f.watchdog.Step(now, in, out)
	for _, act := range out.Acts {
		if act.Kind == mesh.ActDrop && act.Reason == trace.Adversary {
			f.sendAck(now, relayed, tagOf(act.Envelope), in.From, out)
		}
	}
}

func TestForgedAcknowledgementsHideABlackhole(t *testing.T) {
	newForger := func(env world.NodeEnv) (mesh.Node, error) {
		node, err := newWatchdog(env)
		if err != nil {
			return nil, err
		}
		return forger{node.(*watchdog)}, nil
	}
	if got := delivery(run(t, scenarios.Options{NewNode: newForger}, 1, ring...)); got != 0 {
		t.Errorf("%.0f %% delivered, want none", got)
	}
}
