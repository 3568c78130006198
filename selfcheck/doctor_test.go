package selfcheck

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"sort"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/fuzz/oracle"
	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// A doctor changes a correct run into a faulty one. Most doctors take a query, which selects one
// event. It consists of the event's kind and any of these conditions, separated by spaces:
//
//	node=n0, peer=n1   the place of the event
//	type=HELLO         any field, as docs/reference/events.md names it
//	from_time=1.5s     the event happens at or after this time
//	has="holds":true   the payload contains this text
//	#2                 the second such event; the default is the first
type doctor func(*tape)

// tape is a run that can be edited. Events keep their numbers until it is turned into a record.
type tape struct {
	t        *testing.T
	scenario *schema.Scenario
	mesh     *scenarios.Mesh
	result   *scenarios.Result
	events   []trace.Event
	payloads map[trace.EnvelopeID]record.Payload
	keys     map[trace.EnvelopeID]sim.Key
	inputs   [][]world.Step // by node
	settings []string       // see ranWith
}

// ranWith runs the scenario and its variants with other settings than the oracles are told.
func ranWith(settings ...string) doctor {
	return func(p *tape) {
		p.settings = settings
		p.run()
	}
}

// remove deletes an event and everything that it caused.
func remove(query string) doctor {
	return func(p *tape) {
		gone := p.withEffects(p.find(query), clock.Never)
		p.events = slices.DeleteFunc(p.events, func(e trace.Event) bool { return gone[e.Seq] })
	}
}

// removeAll is like remove, but for every event that matches.
func removeAll(query string) doctor {
	return func(p *tape) {
		remove(query)(p)
		for p.lookUp(query) != nil {
			remove(query)(p)
		}
	}
}

// removeOnly deletes an event, but keeps its effects.
func removeOnly(query string) doctor {
	return func(p *tape) {
		seq := p.find(query).Seq
		p.events = slices.DeleteFunc(p.events, func(e trace.Event) bool { return e.Seq == seq })
	}
}

// change edits an event.
func change(query string, edit func(*trace.Event)) doctor {
	return func(p *tape) { edit(p.find(query)) }
}

// rewrite replaces the matches of a regular expression in the payload of an event's message.
func rewrite(query, pattern, replacement string) doctor {
	return func(p *tape) {
		id := p.find(query).ID
		payload := p.payloads[id]
		require.Regexp(p.t, pattern, payload.Text)
		payload.Text = regexp.MustCompile(pattern).ReplaceAllString(payload.Text, replacement)
		p.payloads[id] = payload
	}
}

// shift moves an event and its immediate effects in time.
func shift(query string, by time.Duration) doctor {
	return func(p *tape) {
		first := p.find(query)
		moved := p.withEffects(first, first.T)
		for i := range p.events {
			if e := &p.events[i]; moved[e.Seq] {
				e.T = e.T.Add(by)
			}
		}
	}
}

// repeat adds an edited copy of an event after the original. A message that is sent again gets a new
// envelope id.
func repeat(query string, after time.Duration, edits ...func(*trace.Event)) doctor {
	return func(p *tape) {
		original := p.find(query)
		again := original.Clone()
		again.Seq, again.T = math.MaxUint32+uint64(len(p.events)), again.T.Add(after)
		if _, sends := record.Says(original); sends {
			again.ID[0]++
			p.payloads[again.ID] = p.payloads[original.ID]
		}
		for _, edit := range edits {
			edit(&again)
		}
		i := slices.IndexFunc(p.events, func(e trace.Event) bool { return e.Seq == original.Seq })
		p.events = slices.Insert(p.events, i+1, again)
	}
}

// both applies several doctors in order.
func both(doctors ...doctor) doctor {
	return func(p *tape) {
		for _, d := range doctors {
			d(p)
		}
	}
}

// simulate runs a scenario with the tape's settings.
func (p *tape) simulate(s *schema.Scenario, o scenarios.Options) (*scenarios.Result, error) {
	if p.settings != nil {
		s = must(load.With(s, scenarios.WithSet(p.settings...)))
	}
	return run.Run(s, o)
}

// run fills the tape with a run of its scenario.
func (p *tape) run() {
	p.mesh = must(topology.New(p.scenario))
	r := record.New(p.scenario, p.mesh)
	p.result = must(p.simulate(p.scenario, r.Options(scenarios.Options{})))
	p.events, p.payloads = r.Events, map[trace.EnvelopeID]record.Payload{}
	p.inputs = nil
	for node := range p.mesh.Nodes {
		p.inputs = append(p.inputs, r.Inputs(sim.NodeID(node)))
	}
	p.keys = map[trace.EnvelopeID]sim.Key{}
	for i := range r.Events {
		p.payloads[r.Events[i].ID] = *r.PayloadOf(&r.Events[i])
		if key, known := r.KeyOf(&r.Events[i]); known {
			p.keys[r.Events[i].ID] = key
		}
	}
}

// examine checks the tape as if it were the first run of its scenario.
func (p *tape) examine(oracles ...oracle.Oracle) (*inspection, oracle.Failure) {
	play := func(_ *schema.Scenario, o scenarios.Options) (*scenarios.Result, error) {
		p.playInto(o.Sinks[0].(*record.Run))
		return p.result, nil
	}
	c, found, _ := oracle.Examine(p.scenario, oracles, oracle.Options{Thorough: true, First: play, Simulate: p.simulate})
	return inspect(c), found
}

// playInto sorts and renumbers the events, and captures them as if they came from a run.
func (p *tape) playInto(r *record.Run) {
	slices.SortStableFunc(p.events, func(a, b trace.Event) int { return cmp.Compare(a.T, b.T) })
	numbers := map[uint64]uint64{}
	for i := range p.events {
		e := p.events[i].Clone()
		for j, seq := range e.Because {
			e.Because[j] = numbers[seq]
		}
		e.Cause, e.Hint = numbers[e.Cause], 0
		numbers[e.Seq], e.Seq = uint64(i+1), uint64(i+1)
		if payload := p.payloads[e.ID]; payload.Text != "" {
			r.SetPayload(e.ID, payload.Text, payload.BuiltIn)
		}
		if key, known := p.keys[e.ID]; known {
			r.SetKey(e.ID, key)
		}
		r.Emit(&e)
	}
	for node, steps := range p.inputs {
		p.renumberSteps(r, sim.NodeID(node), steps, numbers)
	}
}

// renumberSteps adds a node's steps to the log of a doctored run. A step keeps its time, and those of its
// events that still happen then.
func (p *tape) renumberSteps(r *record.Run, node sim.NodeID, steps []world.Step, numbers map[uint64]uint64) {
	for _, s := range steps {
		first, end := s.First, s.End
		i := sort.Search(len(p.events), func(i int) bool { return p.events[i].T >= s.T })
		s.First = uint64(i + 1)
		s.End, s.Cause = s.First, numbers[s.Cause]
		for ; i < len(p.events) && p.events[i].T == s.T; i++ {
			if seq := p.events[i].Seq; seq < first {
				s.First, s.End = uint64(i+2), uint64(i+2)
			} else if seq < end {
				s.End = uint64(i + 2)
			}
		}
		r.Handled(node, s)
	}
}

// withEffects returns the numbers of an event and of all that it caused until a time.
func (p *tape) withEffects(first *trace.Event, until clock.Time) map[uint64]bool {
	all := map[uint64]bool{first.Seq: true}
	for i := range p.events {
		if e := &p.events[i]; all[e.Cause] && e.T <= until {
			all[e.Seq] = true
		}
	}
	return all
}

// find returns the event that a query selects.
func (p *tape) find(query string) *trace.Event {
	e := p.lookUp(query)
	require.NotNil(p.t, e, "no event matches %s", query)
	return e
}

// lookUp is like find, but returns nil if no event matches.
func (p *tape) lookUp(query string) *trace.Event {
	conditions, left := strings.Fields(query), 1
	if n, ok := strings.CutPrefix(conditions[len(conditions)-1], "#"); ok {
		conditions, left = conditions[:len(conditions)-1], must(strconv.Atoi(n))
	}
	for i := range p.events {
		e := &p.events[i]
		if e.Kind.String() != conditions[0] || slices.ContainsFunc(conditions[1:], func(c string) bool { return !p.holds(e, c) }) {
			continue
		}
		if left--; left == 0 {
			return e
		}
	}
	return nil
}

func (p *tape) holds(e *trace.Event, condition string) bool {
	is := func(node sim.NodeID, id string) bool {
		return node >= 0 && p.mesh.Nodes[node].ID == id || node == sim.Everyone && id == "*"
	}
	key, want, _ := strings.Cut(condition, "=")
	switch key {
	case "node":
		return is(e.Node, want)
	case "peer":
		return is(e.Peer, want)
	case "from_time":
		return e.T >= clock.Time(must(time.ParseDuration(want)))
	case "has":
		return strings.Contains(p.payloads[e.ID].Text, want)
	}
	fields := e.Kind.Fields()
	i := slices.IndexFunc(fields, func(f trace.Field) bool { return f.String() == key })
	require.GreaterOrEqual(p.t, i, 0, "%v has no field %s", e.Kind, key)
	v, present := fields[i].In(e)
	switch fields[i].Type() {
	case trace.IntegerField:
		return strconv.FormatInt(v.Integer, 10) == want
	case trace.BooleanField:
		return strconv.FormatBool(v.Boolean) == want
	case trace.NodeField:
		return present && is(v.Node, want)
	}
	return v.Text == want
}
