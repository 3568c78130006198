package outage

import (
	"fmt"
	"time"
)

// CutOff is the entry of allow_warnings that keeps cuts from counting as outages.
const CutOff = "cut_off"

// FailureFault is the name of the fault that [each_failure] adds to each of its runs.
const FailureFault = "failure"

// CutOffIn returns the entry of allow_warnings that does so for one expectation.
func CutOffIn(expectation string) string { return CutOff + ":" + expectation }

// VictimsOf returns the entry of allow_warnings that says that the user didn't choose the nodes of a fault.
func VictimsOf(fault string) string { return CutOff + ":victims:" + fault }

// Cut describes an outage that no routing could have avoided.
type Cut struct {
	Length  time.Duration `json:"length_ns"`          // the part of the outage without a path, or without LostEnd
	LostEnd string        `json:"lost_end,omitempty"` // set if every stream of the entry has lost an end for good
	Endless bool          `json:"endless,omitempty"`  // a longer run would not end it, so it exceeds every limit
}

func (c *Cut) String() string {
	switch {
	case c.LostEnd != "":
		return c.LostEnd + " is down for good, and that traffic has no other pair of running ends"
	case c.Endless:
		return "no path joins them any more"
	}
	return fmt.Sprintf("no path joined them for %v of that time", Round(c.Length))
}

// Advice says how to avoid or accept the cut that followed a change.
func (c *Cut) Advice(after Change) string {
	remedy := "add a link"
	if c.LostEnd != "" {
		remedy = "give that traffic a second end"
	}
	if after.Fault == FailureFault { // allow_warnings would excuse all other single points of failure too
		return remedy + `, or omit this failure with { all_but = […] } in each_failure.links or each_failure.nodes`
	}
	return fmt.Sprintf("%s, check only another flow, or add %q to allow_warnings if that is intended", remedy, CutOff)
}
