package build

import (
	"fmt"
	"slices"

	"meshsim/mesh"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// unspoken is a sink that warns when built-in nodes refuse a program's message because the
// scenario does not use its protocol. The drop alone looks as if the message were malformed.
type unspoken struct {
	b    *Builder
	why  map[string]string // by message type; "": they speak its protocol, or it has none
	told []string          // of those
}

// watchUnspoken returns the sink for a scenario with programs.
func (b *Builder) watchUnspoken() *unspoken {
	s, u := b.Scenario, &unspoken{b: b, why: map[string]string{}}
	for _, p := range []struct {
		protocol, needs string
		spoken          bool
	}{
		{"CIP", `handshakes, as with handshake.auto = "neighbours"`, b.Meets()},
		{"LIP", "an action claim, or traffic of kind claims", hasClaims(s)},
		{"HCP", "an action set_human", usesHCP(s)},
		{"shared memory", "the table [memory]", s.SharedMemory() != schema.Memory{}},
	} {
		for _, t := range mesh.MessageTypes() {
			if t.Protocol == p.protocol && !p.spoken {
				u.why[t.Name] = fmt.Sprintf("they speak %s only if the scenario has %s", p.protocol, p.needs)
			}
		}
	}
	return u
}

// Emit implements trace.Sink. It warns once for each protocol.
func (u *unspoken) Emit(e *trace.Event) {
	if e.Kind != trace.EnvelopeDropped || e.Reason != trace.UnknownType {
		return
	}
	b, why := u.b, u.why[e.Type]
	own := &b.custom[e.Node]
	builtIn := b.Programs.Of(e.Node) == nil && (own.whole == nil || own.inside != nil)
	if why == "" || !builtIn || b.Programs.Of(e.Origin) == nil || slices.Contains(u.told, why) {
		return
	}
	u.told = append(u.told, why)
	note := fmt.Sprintf("built-in nodes drop the %s of the program of %s as unknown_type: %s", e.Type, b.Mesh.Nodes[e.Origin].ID, why)
	b.Warnings = append(slices.Clip(b.Warnings), schema.Problem{Message: note})
	if b.Options.OnNote != nil {
		b.Options.OnNote(note)
	}
}
