package observe

import (
	"slices"
	"strings"

	"meshsim/internal/protocol/msgtype"
	"meshsim/trace"
)

// otherControl is the group of control traffic whose type belongs to no protocol, such as junk.
const otherControl = "other"

// ControlGroups returns the keys of Summary.ControlBytes, in the order of the protocols.
func ControlGroups() []string { return slices.Clone(controlGroups) }

// controlGroups lists the keys of Summary.ControlBytes, and groupOfType has the key for each
// row of msgtype.All.
var controlGroups, groupOfType = func() (groups, ofType []string) {
	for _, t := range msgtype.All {
		group := controlGroup(t)
		if ofType = append(ofType, group); !slices.Contains(groups, group) {
			groups = append(groups, group)
		}
	}
	return append(groups, otherControl), ofType
}()

// controlGroup returns the name of a type's protocol as a key. CIP is split, so that the
// cost of polls and warnings can be told from that of handshakes.
func controlGroup(t msgtype.Type) string {
	switch {
	case t.Name == "INTENT":
		return "cip_intents"
	case strings.HasPrefix(t.Name, "FACT_"):
		return "cip_facts"
	}
	return strings.NewReplacer(" ", "_", "-", "_").Replace(strings.ToLower(t.Protocol))
}

func (m *Metrics) fillControlBytes(s *trace.Summary) {
	if s.ControlBytes == nil {
		s.ControlBytes = make(map[string]int64, len(controlGroups))
	}
	for _, group := range controlGroups {
		s.ControlBytes[group] = 0
	}
	rest := m.control.Bytes
	for i := 0; rest > 0 && i < len(groupOfType); i++ {
		bytes := m.bytesByType[msgtype.All[i].Name]
		s.ControlBytes[groupOfType[i]] += bytes
		rest -= bytes
	}
	s.ControlBytes[otherControl] = rest
}

// ControlBytesOf returns the part of Summary.Control.Bytes that has one of the message types.
func (m *Metrics) ControlBytesOf(types []string) (bytes int64) {
	for _, name := range types {
		bytes += m.bytesByType[name]
	}
	return bytes
}
