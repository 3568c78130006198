package property_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios/schema"
	"meshsim/tests/scenariotest"
	"meshsim/trace"
)

// Sessions split messages that exceed the mtu, and only those. Events and metrics count messages.
func TestSessionsFragmentMessages(t *testing.T) {
	t.Parallel()
	const n = 5
	for name, c := range map[string]struct {
		size     int64
		settings []string
		faultMTU int64
		segments int // per message
	}{
		"no limit":           {size: 10_000, segments: 1},
		"fits":               {size: 1000, settings: []string{"link.mtu=1500"}, segments: 1},
		"too large":          {size: 10_000, settings: []string{"link.mtu=1500"}, segments: 10},
		"beyond the window":  {size: 10_000, settings: []string{"link.mtu=1500", "session.window=2"}, segments: 10},
		"with loss":          {size: 10_000, settings: []string{"link.mtu=1500", "link.loss=10%"}, segments: 10},
		"smallest mtu":       {size: 1000, settings: []string{"link.mtu=512"}, segments: 53},
		"key":                {size: 10_000, settings: []string{"link.mtu=1500", "session.mtu=1000"}, segments: 20},
		"lowered by a fault": {size: 10_000, faultMTU: 1000, segments: 20},
	} {
		s := talking(t, n, c.size, c.settings...)
		s.Duration = time.Minute
		if c.faultMTU > 0 {
			s.Faults = []schema.Fault{{Name: "narrow", At: ms(25), Kind: schema.LinkChange{Links: schema.LinkSet{schema.Drawn(1)}, Set: schema.LinkValues{MTU: &c.faultMTU}}}}
		}
		events, result := scenariotest.Record(t, s, trace.EnvelopeSent, trace.EnvelopeDropped, trace.SessionDeliver)
		segments, read := 0, int64(0)
		for _, e := range events {
			switch {
			case e.Kind == trace.SessionDeliver:
				assert.Equal(t, [2]int64{read, c.size}, [2]int64{e.Index, e.Size}, name)
				read++
			case e.Kind == trace.EnvelopeDropped:
				assert.NotEqual(t, trace.MTU, e.Reason, name)
			case e.Segment():
				segments++
			}
		}
		m := result.Metrics
		assert.Equal(t, n*c.segments, segments-int(m.Sessions.Retransmits), name)
		assert.Equal(t, [3]int64{n, n, n}, [3]int64{read, m.Traffic.Sent, m.Traffic.Delivered}, name)
	}
}
