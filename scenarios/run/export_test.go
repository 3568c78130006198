package run

import (
	"meshsim/scenarios/build"
	"meshsim/scenarios/schema"
)

// forgetfulObserver hides the methods by which expectations learn that nothing has changed.
type forgetfulObserver struct {
	*observer
	RouteVersion, ProtocolEvents struct{}
}

// RunExhaustively is Run, but searches every route and fills every metric at every instant.
func RunExhaustively(s *schema.Scenario) (*Result, error) {
	r, err := prepare(s, build.Options{})
	if err != nil {
		return nil, err
	}
	o := r.newObserver(r.expects.Instant)
	o.customRoutes = true
	r.expects.Watch(forgetfulObserver{observer: o})
	return r.run(nil)
}
