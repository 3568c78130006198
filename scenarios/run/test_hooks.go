package run

import (
	"meshsim/internal/usercode"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/internal/testhook"
	"meshsim/scenarios/schema"
)

func init() { testhook.RunAsIfLong, testhook.RunExhaustively = runAsIfLong, runExhaustively }

// forgetfulObserver hides the methods by which expectations learn that nothing has changed.
type forgetfulObserver struct {
	*observer
	RouteVersion, ProtocolEvents struct{}
}

func runAsIfLong(s *schema.Scenario, o assemble.Options) (*Result, error) {
	r, err := prepare(s, o)
	if err != nil {
		return nil, err
	}
	*usercode.ProbesOf(r.world) = usercode.HeavyProbes + 1
	return r.run(nil)
}

func runExhaustively(s *schema.Scenario, options assemble.Options) (*Result, error) {
	r, err := prepare(s, options)
	if err != nil {
		return nil, err
	}
	o := r.newObserver(r.world.Metrics(), r.expects.Instant)
	o.customRoutes, o.local = true, nil
	r.expects.Watch(forgetfulObserver{observer: o})
	return r.run(nil)
}
