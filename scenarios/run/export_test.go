package run

import (
	"meshsim/internal/core/usercode"
	"meshsim/scenarios/build"
	"meshsim/scenarios/schema"
)

// forgetfulObserver hides the methods by which expectations learn that nothing has changed.
type forgetfulObserver struct {
	*observer
	RouteVersion, ProtocolEvents struct{}
}

// RunAsIfLong is Run without the start in which route checks ask all nodes.
func RunAsIfLong(s *schema.Scenario, o build.Options) (*Result, error) {
	r, err := prepare(s, o)
	if err != nil {
		return nil, err
	}
	*usercode.ProbesOf(r.world) = usercode.HeavyProbes + 1
	return r.run(nil)
}

// RunExhaustively is Run, but searches every route and fills every metric at every instant.
func RunExhaustively(s *schema.Scenario) (*Result, error) {
	r, err := prepare(s, build.Options{})
	if err != nil {
		return nil, err
	}
	o := r.newObserver(r.expects.Instant)
	o.customRoutes, o.local = true, nil
	r.expects.Watch(forgetfulObserver{observer: o})
	return r.run(nil)
}
