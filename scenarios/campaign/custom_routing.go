package campaign

import (
	"slices"
	"sync/atomic"

	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/build"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/trace"
)

// routingDetector finds out whether users' code chooses next hops. Only a run can tell, because NewNode and NewPolicy
// may keep the built-in routing, depending on a node's parameters.
type routingDetector struct {
	sawRouter atomic.Bool // shrinking runs copies of the scenario in parallel
}

// attach returns the scenario with the same code, observed by the detector.
func (d *routingDetector) attach(s *scenarios.Scenario) *scenarios.Scenario {
	if !build.Describe((*schema.Scenario)(s)).ChangesRoutes {
		return s
	}
	s = s.Clone()
	(*schema.Scenario)(s).Origin().Code = d.observe(s.Code())
	return s
}

func (d *routingDetector) observe(code build.Code) build.Code {
	if perRun := code.PerRun; perRun != nil {
		code.PerRun = func(names []string) build.Code { return d.observe(perRun(names)) }
	}
	if newPolicy := code.NewPolicy; newPolicy != nil {
		code.NewPolicy = func(env world.NodeEnv) (mesh.ForwardingPolicy, error) {
			policy, err := newPolicy(env)
			if policy != nil {
				d.sawRouter.Store(true)
			}
			return policy, err
		}
	}
	if newNode := code.NewNode; newNode != nil {
		code.NewNode = func(env world.NodeEnv) (mesh.Node, error) { return d.observeNode(newNode, env) }
	}
	return code
}

// observeNode creates a node, and notes whether it has a router other than that of the built-in node.
func (d *routingDetector) observeNode(newNode func(world.NodeEnv) (mesh.Node, error), env world.NodeEnv) (mesh.Node, error) {
	var builtInRouter world.Router
	builtIn := env.BuiltIn
	env.BuiltIn = func() (mesh.Node, error) {
		inner, err := builtIn()
		if err == nil {
			builtInRouter, _ = mesh.As[world.Router](inner)
		}
		return inner, err
	}
	node, err := newNode(env)
	if err != nil {
		return node, err
	}
	if router, routes := mesh.As[world.Router](node); routes && router != builtInRouter {
		d.sawRouter.Store(true)
	}
	return node, nil
}

// isCustom reports whether a run of an attached scenario had a policy, a whole node or a program in a node's place.
// A wrapper counts if it implements world.Router, or if its user checks it for loops.
func (d *routingDetector) isCustom(s *scenarios.Scenario, r *scenarios.Result) bool {
	checksLoops := slices.ContainsFunc(r.Invariants, func(i trace.Invariant) bool {
		return i.Name == "loop_free" && i.Evaluations > 0
	})
	userChecksLoops := checksLoops && s.Routing.Strategy != "distance_vector" // which has that check anyway
	mayWrap := build.Describe((*schema.Scenario)(s)).ChangesRoutes
	return d.sawRouter.Load() || len(r.WholeNodes) > 0 || mayWrap && userChecksLoops
}
