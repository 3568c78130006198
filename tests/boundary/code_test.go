//go:build full

package boundary

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// user writes code for every extension point. At one of them, it keeps what it gets and reverses the lists.
type user struct {
	point   string
	careful bool // it makes copies first
	kept    []any
}

func (u *user) carelessAt(point string) bool { return u.point == point && !u.careful }

func keepList[T any](u *user, point string, list []T) {
	if point != u.point {
		return
	}
	if u.careful {
		list = slices.Clone(list)
	}
	slices.Reverse(list)
	u.kept = append(u.kept, list)
}

func keepField[T any](u *user, point string, field *T) {
	if point != u.point {
		return
	}
	if u.careful {
		field = new(*field)
	}
	u.kept = append(u.kept, field)
}

func (u *user) keepEnvelope(point string, e *mesh.Envelope) {
	keepField(u, point, &e.ID)
	keepField(u, point, &e.Destination)
	keepList(u, point, e.Hops)
}

func (u *user) keepEvent(point string, e *trace.Event) string {
	keepField(u, point, &e.Seq)
	keepList(u, point, e.Path)
	return ""
}

func (u *user) keepEnv(point string, env world.NodeEnv) {
	keepList(u, point, env.Neighbours)
	keepList(u, point, env.Names)
}

func (u *user) Emit(e *trace.Event) { u.keepEvent("Sink", e) }

func (u *user) code() scenarios.Code { return new(u.options()).Code() }

func (u *user) throughPerRun() scenarios.Options {
	return u.options().With(scenarios.Code{PerRun: func([]string) scenarios.Code { return u.code() }})
}

func (u *user) options() scenarios.Options {
	return scenarios.Options{
		Sinks:     []trace.Sink{u},
		OnSent:    func(e *mesh.Envelope) { u.keepEnvelope("OnSent", e) },
		OnOffered: func(e *mesh.Envelope) { u.keepEnvelope("OnOffered", e) },
		NewChecks: func(names []string) []trace.CheckingSink {
			keepList(u, "NewChecks", names)
			return []trace.CheckingSink{trace.NewCheck("mine", func(e *trace.Event) string { return u.keepEvent("Check", e) })}
		},
		NewPolicy: func(env world.NodeEnv) (mesh.ForwardingPolicy, error) {
			u.keepEnv("NewPolicy", env)
			keepList(u, "Costs", env.Costs)
			return &policy{user: u}, nil
		},
		NewProtocols: func(env world.NodeEnv) ([]mesh.Protocol, error) {
			u.keepEnv("NewProtocols", env)
			return []mesh.Protocol{protocol{u}}, nil
		},
		NewTrust: func(env world.NodeEnv) (trust.Model, error) {
			u.keepEnv("NewTrust", env)
			return &model{user: u}, nil
		},
		NewNode: func(env world.NodeEnv) (mesh.Node, error) {
			u.keepEnv("NewNode", env)
			if env.Self%2 == 0 {
				return nil, nil
			}
			inside, err := env.BuiltIn()
			return node{u, inside.(*mesh.Router)}, err
		},
	}
}

type policy struct {
	*user
	calls int
}

func (p *policy) Next(v mesh.View, e *mesh.Envelope, from sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	p.keepEnvelope("Next", e)
	keepList(p.user, "Neighbours", v.Neighbours())
	to := mesh.Flood{}.Next(v, e, from, buf)
	for i := range to {
		keepField(p.user, "result of Next", &to[i])
	}
	if !e.IsProbe() || p.carelessAt("probe") {
		p.calls++
		keepField(p.user, "probe", &p.calls)
	}
	if p.point == "probe" && p.calls%3 == 0 && !e.IsProbe() {
		return nil
	}
	return to
}

func (p *policy) Radiates(_ mesh.View, e *mesh.Envelope, _ sim.NodeID) (mesh.Air, bool) {
	p.keepEnvelope("Radiates", e)
	return mesh.Air{}, true
}

func (p *policy) Cancels(_ mesh.View, e *mesh.Envelope, _ sim.NodeID) bool {
	p.keepEnvelope("Cancels", e)
	return false
}

func (p *policy) Hear(_ *mesh.Context, e *mesh.Envelope, _ sim.NodeID, _ bool) {
	p.keepEnvelope("Hear", e)
}

func (p *policy) Reply(e *mesh.Envelope) mesh.Payload {
	p.keepEnvelope("Reply", e)
	return nil
}

// counts is a payload whose JSON has its members in varying order.
type counts map[string]int

func (counts) Size() int64  { return 20 }
func (counts) Code() uint64 { return 1 }

func (c counts) AppendJSON(b []byte) []byte {
	separator := '{'
	for name, n := range c {
		b = fmt.Appendf(b, "%c%q:%d", separator, name, n)
		separator = ','
	}
	return append(b, '}')
}

// pair is a payload in which order matters.
type pair []int

func (pair) Size() int64  { return 11 }
func (pair) Code() uint64 { return 2 }

func (p pair) AppendJSON(b []byte) []byte { return fmt.Appendf(b, `{"v":[%d,%d]}`, p[0], p[1]) }

type protocol struct{ *user }

func (protocol) Types() []string { return []string{"X"} }

func (p protocol) Take(_ *mesh.Context, e *mesh.Envelope, _ sim.NodeID) trace.Reason {
	p.keepEnvelope("Take", e)
	return trace.NoReason
}

func (p protocol) Tell(c *mesh.Context, in *mesh.Input) {
	keepField(p.user, "Tell", &in.Kind)
	switch in.Kind {
	case mesh.Start:
		c.Wake(time.Second, 0)
	case mesh.Timer:
		state := counts{"a": 1, "b": 2, "c": 3}
		keepField(p.user, "payload", &state)
		if p.carelessAt("payload") {
			c.Send("X", state, sim.Everyone)
		} else {
			c.Send("X", maps.Clone(state), sim.Everyone)
		}
		state["a"], state["b"] = 2, 1
		ordered := pair{1, 0}
		c.Send("X", ordered, sim.Everyone)
		keepList(p.user, "payload's order", ordered)
	}
}

type node struct {
	*user
	inside *mesh.Router
}

func (n node) Step(now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	n.inside.Step(now, in, out)
	keepField(n.user, "Step", &in.Kind)
	if in.Envelope != nil {
		n.keepEnvelope("Step", in.Envelope)
	}
	for _, a := range out.Acts {
		if a.Kind == mesh.ActSend {
			keepField(n.user, "Acts", &a.Envelope.ID)
		}
	}
}

func (n node) Route(e *mesh.Envelope, from sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	n.keepEnvelope("Route", e)
	to := n.inside.Route(e, from, buf)
	for i := range to {
		keepField(n.user, "Route", &to[i])
	}
	return to
}

type model struct {
	trust.StateMachine
	user   *user
	judged int
}

func (m *model) Judge(e trust.Evidence) trust.Level {
	m.judged++
	if len(e.Voters) > 1 {
		keepList(m.user, "Judge", e.Voters)
	}
	return m.StateMachine.Judge(e)
}

func (m *model) Count(votes []trust.Vote) []trust.Vote {
	counted := m.StateMachine.Count(slices.Clone(votes))
	keepList(m.user, "Count", votes)
	return counted
}

// memory returns a hash of what the kept values are now.
func (u *user) memory(t *testing.T) uint64 {
	text, err := json.Marshal(u.kept)
	require.NoError(t, err)
	return sim.Hash(string(text))
}
