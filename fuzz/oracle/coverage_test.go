package oracle

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/sim"
	"meshsim/trace"
)

func TestLogLinesAreNotCustomEvents(t *testing.T) {
	var c Case
	for _, eventType := range []string{trace.LogEventType, "voted", trace.LogEventType} {
		c.Events = append(c.Events, trace.Event{Kind: trace.ProgramEvent, Payload: trace.Payload{What: eventType}})
	}
	var visited []string
	EachCustomEvent(&c, func(e *trace.Event, _ Happening, _ sim.NodeID) { visited = append(visited, e.What) })
	assert.Equal(t, []string{"voted"}, visited)
}
