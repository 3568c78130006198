package trace

import (
	"encoding/json"
	"fmt"
	"strings"
)

type eventCheck struct {
	ownCheck
	eventType string
}

// NewEventCheck is NewCheck for the custom events of one type. It decodes each event's detail into
// a T, which must have all of the detail's members. If no node emits such an event, the invariant
// is vacuous. So a misspelt type or member can't make it pass.
func NewEventCheck[T any](name, eventType string, broken func(*Event, T) string) CheckingSink {
	decoded := func(e *Event) string {
		var detail T
		if e.Detail != "" {
			d := json.NewDecoder(strings.NewReader(e.Detail))
			d.DisallowUnknownFields()
			if err := d.Decode(&detail); err != nil {
				return fmt.Sprintf("the detail of %q is not a %T: %v", eventType, detail, err)
			}
		}
		return broken(e, detail)
	}
	return &eventCheck{ownCheck{NewViolationLog(name, nil), decoded}, eventType}
}

// Emit implements Sink.
func (c *eventCheck) Emit(e *Event) {
	if e.Kind == ProgramEvent && e.What == c.eventType {
		c.ownCheck.Emit(e)
	}
}

// Result implements CheckingSink.
func (c *eventCheck) Result() Invariant {
	result := c.Invariant
	if result.Evaluations == 0 {
		result.Verdict, result.Detail = "vacuous", fmt.Sprintf("no node emitted an event of type %q", c.eventType)
		result.Unexercised = true
	}
	return result
}
