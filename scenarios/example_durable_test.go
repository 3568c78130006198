package scenarios_test

import (
	"fmt"
	"time"

	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// ticketer broadcasts numbered tickets, and must never use a number twice.
type ticketer struct {
	config struct {
		Tick    time.Duration
		Durable bool
	}
	store *mesh.Store
	next  byte
	seen  func(from, by sim.NodeID, ticket byte)
	self  sim.NodeID
}

func (t *ticketer) Types() []string { return []string{"TICKET"} }

func (t *ticketer) Tell(c *mesh.Context, in *mesh.Input) {
	switch in.Kind {
	case mesh.Start:
		if stored, ok := t.store.Get("next"); ok {
			t.next = stored[0]
		}
		c.Wake(t.config.Tick, 0)
	case mesh.Timer:
		c.Send("TICKET", mesh.NewBytes([]byte{t.next}), sim.Everyone)
		if t.next++; t.config.Durable {
			t.store.Set("next", []byte{t.next})
		}
		c.Wake(t.config.Tick, 0)
	}
}

func (t *ticketer) Take(_ *mesh.Context, e *mesh.Envelope, _ sim.NodeID) trace.Reason {
	if data, ok := mesh.BytesOf(e.Payload); ok {
		t.seen(e.Origin, t.self, data[0])
	}
	return trace.NoReason
}

// tickets creates the nodes and the final check of one run, which share the variable reused.
func tickets(names []string) scenarios.Code {
	var reused error
	all := map[[3]int]bool{}
	seen := func(from, by sim.NodeID, ticket byte) {
		key := [3]int{int(from), int(by), int(ticket)}
		if all[key] && reused == nil {
			reused = fmt.Errorf("%s issued ticket %d twice", names[from], ticket)
		}
		all[key] = true
	}
	return scenarios.Code{
		NewProtocols: func(env world.NodeEnv) ([]mesh.Protocol, error) {
			t := &ticketer{store: env.Store, seen: seen, self: env.Self}
			t.config.Tick = time.Second // the default
			return []mesh.Protocol{t}, env.Params.Decode(&t.config)
		},
		AtEnd: func() error { return reused },
	}
}

// A protocol with parameters, durable storage and byte payloads, and a check at the end of each run.
func Example_durable() {
	for _, durable := range []bool{true, false} {
		s := &scenarios.Scenario{
			Name: "tickets", Duration: 3 * time.Second,
			Topology:     schema.Topology{Kind: schema.Line{Nodes: 2}},
			NodeDefaults: schema.NodeDefaults{Params: schema.Params{"tick": "300ms", "durable": durable}},
			Faults: []schema.Fault{{
				Kind: schema.NodeCrash{Nodes: schema.NodeList{"n1"}, Lose: "state"}, At: time.Second, Until: 2 * time.Second,
			}},
		}
		r, err := s.Run(scenarios.Options{PerRun: tickets})
		if err != nil {
			fmt.Println(err)
			return
		}
		fmt.Printf("%s %q\n", r.Verdict, r.Failure())
	}
	// Output:
	// passed ""
	// failed "invariant at_end: n1 issued ticket 0 twice"
}
