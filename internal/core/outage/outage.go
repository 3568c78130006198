package outage

import (
	"fmt"
	"time"

	"meshsim/clock"
	"meshsim/trace"
)

// Outage is a time in which none of a traffic entry's messages from one node to another arrived.
type Outage struct {
	Length   time.Duration `json:"length_ns"`
	Flow     string        `json:"flow"`
	From     string        `json:"from"`
	To       string        `json:"to"`
	Since    clock.Time    `json:"since_ns"` // when the first missing message was sent
	Until    clock.Time    `json:"until_ns"` // likewise the last
	Messages int           `json:"messages"`
	Path     []string      `json:"path"`           // a shortest one that worked all that time
	After    Change        `json:"after,omitzero"` // zero if the mesh had not changed since the start

	Next      Change           `json:"-"` // the first change after Until, or zero
	Example   trace.EnvelopeID `json:"-"` // the last missing message
	Unnoticed bool             `json:"-"` // the routing is idealised, and has no means of noticing the fault
}

// UnnoticedAdvice explains an outage that is Unnoticed.
const UnnoticedAdvice = "shortest_path never notices a silent fault, so no timer can help; use link_state or distance_vector"

// Change is the beginning or end of a fault, the beginning of an attack, or a change of a link or node.
type Change struct {
	At    clock.Time `json:"at_ns"`
	Fault string     `json:"fault,omitempty"` // its name, unless no fault made the change
	Text  string     `json:"text"`            // a clause, such as "the crash of n3 began"
}

func (c Change) String() string { return fmt.Sprintf("%s at %v", c.Text, Round(time.Duration(c.At))) }

func (o *Outage) String() string {
	text := fmt.Sprintf("%v from %s to %s", Round(o.Length), o.From, o.To)
	if o.After.Text == "" {
		return fmt.Sprintf("%s, beginning at %v without a fault before it", text, Round(time.Duration(o.Since)))
	}
	return fmt.Sprintf("%s, after %v", text, o.After)
}

// Round shortens a time for people.
func Round(d time.Duration) time.Duration {
	if d < 10*time.Millisecond {
		return d
	}
	return d.Round(time.Millisecond)
}

// Unbounded is the Max of a Bound that allows any outage.
const Unbounded = time.Duration(clock.Never)

// Bound is a reason why the longest outage may have been longer than the figure.
type Bound struct {
	Max time.Duration
	Why string

	// OfFaults means that other faults, or fewer of them, would remove the doubt.
	OfFaults bool

	// Probe is set if more messages would remove the doubt.
	Probe *Probe
}

// Probe describes a flow that could replace a sparse one in the check.
type Probe struct {
	Name   string        // no traffic entry has it yet
	Ends   string        // the keys from and to, in TOML
	Sparse time.Duration // the interval that was too long
	Radio  bool          // the channel may not carry more messages
}

// Reading is what a run has measured for one name of the metric.
type Reading struct {
	Longest *Outage // nil if there was none
	Bounds  []Bound // there is at least one; the most useful to name come first

	Step      time.Duration // the time between two messages that random loss spares, in the sparsest entry
	SilentFor time.Duration // the longest undisturbed time after a silent failure had hit traffic that had a detour
	Pathless  int           // the pairs that never had a path
}

// Length returns the figure.
func (r *Reading) Length() time.Duration {
	if r.Longest == nil {
		return 0
	}
	return r.Longest.Length
}

// Report is what the result of an expectation says about the metric.
type Report struct {
	Longest *Outage       `json:"longest,omitempty"`
	Limit   time.Duration `json:"limit_ns,omitempty"` // the longest outage that the expectation accepts; 0 if there is none

	// TimedFailover means that a silent failure outlasted the limit, so that slow detection would have shown.
	TimedFailover bool `json:"-"`

	// OnlyFaultsInDoubt means that the expectation is vacuous only because of bounds that are OfFaults.
	OnlyFaultsInDoubt bool `json:"-"`
}

// IsExceeded reports whether the longest outage breaks the limit.
func (r *Report) IsExceeded() bool {
	return r.Longest != nil && r.Limit > 0 && r.Longest.Length > r.Limit
}
