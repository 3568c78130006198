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
	Path     []string      `json:"path"`           // a shortest one that worked all that time; empty if Cut is set
	After    Change        `json:"after,omitzero"` // zero if the mesh had not changed since the start
	Drop     Drop          `json:"drop,omitzero"`  // the last one; zero if the messages only waited
	Cut      *Cut          `json:"cut,omitempty"`  // nil if a path worked all that time

	Began     clock.Time       `json:"-"` // before Since, if a change has restarted the clock
	Answer    string           `json:"-"` // the type of the responses, if the messages are requests
	Next      Change           `json:"-"` // the first change after Until, or zero
	Example   trace.EnvelopeID `json:"-"` // the last missing message
	Unnoticed bool             `json:"-"` // the routing is idealised, and has no means of noticing the fault
}

// Drop says why and where a packet was dropped.
type Drop struct {
	Reason string `json:"reason"`
	Node   string `json:"node,omitempty"` // "" if a flood was stopped in several places
	Peer   string `json:"peer,omitempty"` // the other end, if a link dropped it
}

func (d Drop) String() string {
	place := ""
	if d.Peer != "" {
		place = fmt.Sprintf(" on the link from %s to %s", d.Node, d.Peer)
	} else if d.Node != "" {
		place = " at " + d.Node
	}
	return fmt.Sprintf("the last missing message was dropped%s, with the reason %s", place, d.Reason)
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

func (o *Outage) String() string { return fmt.Sprintf("at least %v %s", Round(o.Length), o.Where()) }

// IsEndless reports whether the outage exceeds every limit, however short the run was. o may be nil.
func (o *Outage) IsEndless() bool { return o != nil && o.Cut != nil && o.Cut.Endless }

// Where describes an outage without its length.
func (o *Outage) Where() string {
	text := fmt.Sprintf("from %s to %s", o.From, o.To)
	if o.After.Text == "" {
		return fmt.Sprintf("%s, beginning at %v without a fault before it", text, Round(time.Duration(o.Began)))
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

// Bound is a gap between two arrivals of one pair.
type Bound struct {
	Max   time.Duration // the part of it that counts; Unbounded if it outlasted the run
	Why   string
	Probe *Probe // set if more messages would show whether it was an outage
}

// Probe describes a flow that could replace a sparse one in the check.
type Probe struct {
	Name   string        // no traffic entry has it yet
	Ends   string        // the keys from and to, in TOML
	Sparse time.Duration // the mean interval that was too long, or 0
	Radio  bool          // the channel may not carry more messages
}

// Reading is what a run has measured for one name of the metric.
type Reading struct {
	Figure  time.Duration // some outage was at least this long
	Longest *Outage       // nil if there was none; an endless one counts as the longest
	Upper   Bound         // no outage was longer
	Calm    Bound         // the longest with a steady path and no change, which other faults wouldn't shorten

	CutOff  Bound // it also counts time without a detour, or since all streams of an entry lost an end
	Excused Bound // it also counts time without an end, or in a partition of the whole mesh

	Victims Bound // it replaces the lost ends of CutOff, if the user didn't choose them

	WithoutCuts     time.Duration // the figure if no cut counts
	LongestWithPath *Outage       // likewise Longest
	UpperWithPath   Bound         // likewise Upper

	CutTime float64 // the nanoseconds in all cuts, summed over the streams, even if cuts don't count

	LeftOut []LeftOut // the streams with a gap that counts only in part

	SilentFor time.Duration // the longest undisturbed time after a silent failure had hit traffic that had a detour

	NotTimed string // the traffic that the name covers, but that the metric can't follow
}

// DescribeNotTimed is the note about such traffic, or "" if there is none.
func DescribeNotTimed(traffic string) string {
	if traffic == "" {
		return ""
	}
	return Metric + " can't time " + traffic
}

// Culprit returns the outage that best explains whether a limit holds. That is the longest, unless slow routing
// breaks the limit by itself, and a shorter cut only adds to it.
func (r *Reading) Culprit(limit time.Duration) *Outage {
	isCut := r.Longest != nil && r.Longest.Cut != nil
	if isCut && !r.Longest.IsEndless() && r.WithoutCuts > max(limit, r.Longest.Cut.Length) {
		return r.LongestWithPath
	}
	return r.Longest
}

// Report is what the result of an expectation says about the metric.
type Report struct {
	Longest *Outage       `json:"longest,omitempty"`
	Limit   time.Duration `json:"limit_ns,omitempty"` // the longest outage that the expectation accepts; 0 if there is none

	Most     time.Duration `json:"max_ns,omitempty"`    // the upper bound; 0 if there is none
	NotTimed string        `json:"not_timed,omitempty"` // see Reading.NotTimed

	// OnlyFaultsInDoubt means that the expectation is vacuous, but would pass with the bound Reading.Calm.
	OnlyFaultsInDoubt bool `json:"-"`

	// IsSparse means that the note suggests a probe.
	IsSparse bool `json:"-"`

	// IsCutOff means that a gap with a cut may have exceeded the limit, whether or not cuts count.
	IsCutOff bool `json:"-"`
}

// IsExceeded reports whether the longest outage breaks the limit.
func (r *Report) IsExceeded() bool {
	if r.Longest == nil || r.Limit <= 0 {
		return false
	}
	return r.Longest.Length > r.Limit || r.Longest.IsEndless()
}
