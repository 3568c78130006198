package swarm

import (
	"fmt"
	"reflect"
	"time"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/validate"
)

// anyKind generates a value of the named kind from the types and bounds of its keys. It is the
// fallback for kinds without a dedicated generator. No duration exceeds longest, and check
// validates each candidate. The result is nil if the mesh has no suitable links.
func anyKind[K any](w *swarm, d *draws, name string, longest time.Duration, check func(kind K) error) (kind K) {
	const attempts = 50 // retry until the constraints between keys happen to hold
	for range attempts {
		v := reflect.New(schema.KindType(reflect.TypeFor[K](), name)).Elem()
		if !w.anyKeys(d, v, longest) {
			return kind
		}
		if drawn := v.Interface().(K); check(drawn) == nil {
			return drawn
		}
	}
	panic(fmt.Sprintf("campaign: %s needs a custom generator: no random values within the bounds of its keys are valid", name))
}

// checkFault validates a fault as the only one on the mesh, lasting for the whole run.
func (w *swarm) checkFault(k schema.FaultKind) error {
	faults := []schema.Fault{{Name: schema.KindName(k), Kind: k, Until: w.s.Duration}}
	_, err := validate.Runnable(&schema.Scenario{Seed: w.s.Seed, Duration: w.s.Duration, Topology: w.s.Topology, Faults: faults}, w.mesh)
	return err
}

// checkLatency validates a latency in isolation, since the generated scenario may not be valid yet.
func (w *swarm) checkLatency(k schema.LatencyKind) error {
	link := schema.Link{Latency: schema.Latency{Kind: k}}
	_, err := validate.Runnable(&schema.Scenario{Duration: w.s.Duration, Topology: schema.Topology{Kind: schema.Line{Nodes: 2}}, Link: link}, nil)
	return err
}

// anyKeys generates a table's required keys, and each optional key with probability 1/2. It returns
// false if a key needs links and there are none. Keys of unsupported types are omitted, which the
// coverage report shows.
func (w *swarm) anyKeys(d *draws, table reflect.Value, longest time.Duration) bool {
	for _, f := range schema.Schemas[table.Type()].Fields {
		// Always set max, which cuts off a distribution's tail, so that every run settles.
		if !f.Required && f.Key != "max" && d.chance(50) {
			continue
		}
		low, high := f.Within(1, 40)
		switch v := table.Field(f.Index).Addr().Interface().(type) {
		case *schema.NodeList:
			*v = w.faultNodes(d)
		case *schema.LinkSet:
			if *v = w.someLinks(d, 6); *v == nil {
				return false
			}
		case *[][]string:
			*v = w.groups(d)
		case *schema.Duration:
			low, high := f.Within(1, int64(longest))
			*v = d.duration(schema.Duration(low), schema.Duration(high))
		case *schema.Offset:
			*v = schema.Offset(d.duration(-longest, longest))
		case *schema.PPM:
			*v = schema.PPM(d.between(1, 100_000))
		case *schema.Ratio:
			*v = d.share(50, 1000)
		case *schema.Probability:
			*v = schema.Probability(d.share(50, 1000))
		case *schema.Number:
			low, high := f.Within(int64(schema.Num(0.5)), int64(schema.Num(3)))
			*v = schema.Number(low + (high-low)/10*int64(d.below(11)))
		case *schema.Frequency:
			*v = schema.Frequency(int64(d.between(1, 4)) * int64(schema.PerSecond) * int64(time.Second) / int64(w.s.Duration))
		case *int64:
			*v = int64(d.between(int(low), int(high)))
		case *bool:
			*v = d.chance(50)
		case *string:
			if *v = f.DefaultText; len(f.Enum) > 0 {
				*v = d.word(f.Enum)
			}
		}
	}
	return true
}
