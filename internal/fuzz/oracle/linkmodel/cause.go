package linkmodel

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"meshsim/clock"
	"meshsim/internal/fuzz/oracle/faultmodel"
	"meshsim/internal/fuzz/oracle/record"
	"meshsim/scenarios/build"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
	"meshsim/trace"
)

// Cause repeats a run, and describes the first step after which the state of a real link differs from
// the model's. It returns "" if there is none up to the finding, which may be that of another oracle.
//
// A wrong value leaves no event, so a finding shows only the next packet that it affects.
func Cause(r Run, f *record.Finding) string {
	if f.Event == nil || f.Event.Node < 0 || r.Custom || r.Schedule.Finding != nil {
		return ""
	}
	samples := r.samples(f)
	return r.blame(samples, r.retrace(samples))
}

// samples returns the expected states of the links that a finding concerns, in order.
func (r Run) samples(f *record.Finding) (samples []sample) {
	m, until := newModel(r), f.Event.T
	wire, own := m.wire(f.Event.Node, f.Event.Peer), m.check()
	if m.failed != nil && (own.What == f.What || m.failedAt <= until) {
		wire, until = m.failed, m.failedAt
	}
	for i := range r.Mesh.Links { // without a wire, any link of the node may be at fault
		if l := &r.Mesh.Links[i]; wire != nil && l == wire.MeshLink || wire == nil && (l.From == f.Event.Node || l.To == f.Event.Node) {
			samples = append(samples, m.sampleSettings(l, until)...)
		}
	}
	if wire != nil && !wire.opaque {
		samples = append(samples, newModel(r).samplePackets(wire.MeshLink)...)
	}
	samples = slices.DeleteFunc(samples, func(s sample) bool { return s.at > until || s.at >= r.End })
	slices.SortStableFunc(samples, func(a, b sample) int { // seq 0, the end of the instant, wraps around
		return cmp.Or(cmp.Compare(a.at, b.at), cmp.Compare(a.seq-1, b.seq-1))
	})
	return samples
}

// blame describes the first sample that differs from its real state, or returns "".
func (r Run) blame(samples []sample, states []map[string]any) (cause string) {
	var blamed *sample
	for i, state := range states {
		// Settings are compared at the end of an instant, but explain what its packets have left behind.
		if s := &samples[i]; blamed == nil || s.at == blamed.at && s.ofSettings && !blamed.ofSettings {
			if wrong := difference(s.want, state); wrong != "" {
				blamed, cause = s, fmt.Sprintf("%s: on %s, %s", s.when(), r.linkName(s.link), wrong)
			}
		}
	}
	return cause
}

// sample is the expected state of a link at a point of the run.
type sample struct {
	at         clock.Time // −1: before the run
	seq        uint64     // the event, or 0 for the end of the instant
	link       *topology.MeshLink
	steps      []string // since the previous sample
	want       []variable
	ofSettings bool
}

func (s *sample) when() string {
	switch n := len(s.steps); {
	case s.at < 0:
		return "when the network is built"
	case n == 0:
		return fmt.Sprintf("by %v, without a step that concerns the link", s.at)
	default:
		return fmt.Sprintf("at %v, after %s%s", s.at, strings.Join(s.steps[:min(n, 3)], " and "), either(n > 3, " and further steps", ""))
	}
}

// sampler takes samples of some variables while the model runs.
type sampler struct {
	sample    // the next one
	variables func(clock.Time) []variable
	warmup    clock.Time
	taken     []sample
}

func (m *model) newSampler(l *topology.MeshLink, variables func(clock.Time) []variable) *sampler {
	return &sampler{sample: sample{at: -1, link: l}, variables: variables, warmup: clock.Time(m.Scenario.Measure.Warmup)}
}

// step announces a step. In a new instant, it first samples the end of the previous step's instant and
// the time just before this one, so that a step is blamed only for a difference that is new.
func (s *sampler) step(at clock.Time, what string) {
	for s.at < at {
		s.take(0)
		next := at
		if s.at < s.warmup {
			next = min(at, s.warmup)
		}
		if s.at = max(s.at+1, next-1); s.at == s.warmup && s.at > 0 {
			s.steps = []string{"the statistics are reset at the end of the warm-up"}
		}
	}
	if !slices.Contains(s.steps, what) {
		s.steps = append(s.steps, what)
	}
}

// take samples the state at an event or, for 0, at the end of the current instant.
func (s *sampler) take(seq uint64) {
	s.seq, s.want = seq, s.variables(s.at)
	s.taken, s.steps = append(s.taken, s.sample), nil
}

// sampleSettings follows the values in force on a wire or a radio link. They depend only on the schedule.
func (m *model) sampleSettings(spec *topology.MeshLink, until clock.Time) []sample {
	l := &link{MeshLink: spec}
	m.update(l, nil)
	s := m.newSampler(spec, func(at clock.Time) []variable { return m.settingVariables(l, at) })
	s.ofSettings = true
	for _, c := range slices.Concat([]*faultmodel.Change{m.Schedule.Initial}, m.Schedule.Changes) {
		for _, o := range c.Outages {
			concerns := slices.Contains(o.Links, topology.Ends{From: l.From, To: l.To})
			if c.At >= 0 && c.At <= until && (concerns || o.Effect == faultmodel.Crashed || o.Effect == faultmodel.Absent && o.Nodes[0] == l.To) {
				s.step(c.At, c.Step())
			}
			if concerns && c.At <= until {
				m.apply(l, o, c.Begins)
			}
		}
	}
	s.step(until+1, "")
	return s.taken
}

// samplePackets runs the model up to its finding, and follows what packets leave in a wire and its uplink.
func (m *model) samplePackets(spec *topology.MeshLink) []sample {
	l := m.wire(spec.From, spec.To)
	m.traced, m.sampler = l, m.newSampler(spec, func(at clock.Time) []variable { return m.packetVariables(l, at) })
	m.check()
	return m.sampler.taken
}

// traces reports whether the model samples a link, or another one behind the same uplink. After a
// finding, all differences are consequences.
func (m *model) traces(l *link) bool {
	return m.traced != nil && m.found == nil && (l == m.traced || l.uplink != nil && l.uplink == m.traced.uplink)
}

type sinkFunc func(*trace.Event)

func (f sinkFunc) Emit(e *trace.Event) { f(e) }

// retrace repeats the run, and returns the real state for each sample that it reaches. Unlike
// record.Probe, it also stops between events, since a change of a link is complete only after its last
// event. It returns nil if the run departs from the record, even after the last sample, because the
// model looks ahead.
func (r Run) retrace(samples []sample) (states []map[string]any) {
	var w *world.World
	same := true
	inspect := func(s sample) { states = append(states, w.InspectLink(s.link.From, s.link.To)) }
	sink := sinkFunc(func(e *trace.Event) {
		if int(e.Seq) > len(r.Events) {
			w.Halt()
		} else if was := &r.Events[e.Seq-1]; e.Kind != was.Kind || e.T != was.T || e.Node != was.Node || e.Peer != was.Peer ||
			e.ID != was.ID || e.Size != was.Size || e.Start != was.Start || e.Arrive != was.Arrive || e.Reason != was.Reason {
			same = false
		}
		if next := len(states); next < len(samples) && samples[next].seq == e.Seq {
			inspect(samples[next])
		}
	})
	w, err := run.World((*schema.Scenario)(r.Original), build.Options{Sinks: []trace.Sink{sink}, NoDigest: true})
	if err != nil {
		return nil
	}
	for i, s := range samples {
		if s.seq == 0 && (s.at < 0 || w.Run(s.at) == world.Reached) && len(states) == i {
			inspect(s)
		}
	}
	if w.Run(r.Events[len(r.Events)-1].T); !same {
		return nil
	}
	return states
}
