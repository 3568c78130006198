package campaign

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"meshsim/explain/fixes"
	"meshsim/internal/text/human"
	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/validate"
)

// Attack describes the generated adversaries that cause a failure.
type Attack struct {
	Description string   `json:"description"` // such as "n3 takes new ids and slanders n1"
	Nodes       int      `json:"nodes"`       // without their further ids
	Behaviours  []string `json:"behaviours"`  // as in fuzz.behaviours, sorted
	Cut         bool     `json:"cut"`         // all paths between some honest nodes cross the adversaries
	Minimal     bool     `json:"minimal"`     // false if shrinking ran out of time or attempts

	ownFaults int  // the user's, which precede the generated ones
	recurs    bool // a behaviour is switched on and off
	noLies    bool // its liars told no lie
}

// addTo marks a record as that of a generated attack, unless a is nil.
func (a *Attack) addTo(record *schema.Record) {
	if a != nil {
		record.Attack = a.String()
		record.OwnFaults = int64(a.ownFaults)
	}
}

// String returns the description, with a remark on a cut.
func (a *Attack) String() string {
	if a.Cut {
		return a.Description + " (cut: some honest nodes are connected only through adversaries)"
	}
	return a.Description
}

// alike reports whether two failures belong to one group. Either attack may be nil.
func (a *Attack) alike(b *Attack) bool {
	if a == nil || b == nil {
		return a == b
	}
	sameBehaviour := slices.Equal(a.Behaviours, b.Behaviours) && a.recurs == b.recurs && a.noLies == b.noLies
	return a.Nodes == b.Nodes && a.Cut == b.Cut && sameBehaviour
}

// attackOf describes the adversaries of a valid scenario, whose entries all have the same nodes.
func attackOf(s *schema.Scenario) *Attack {
	members := s.Adversaries[0].Nodes.IDs
	var clauses []string
	add := func(verb, object string) {
		if len(members) == 1 {
			verb += "s"
		}
		clauses = append(clauses, strings.TrimSpace(verb+" "+object))
	}
	for _, a := range s.Adversaries {
		if a.RejoinAfter > 0 {
			add("take", "new ids")
		}
		if !fixes.IsHarmless(a) {
			verb, object := describeBehaviour(a.Behaviour)
			add(verb, object)
			clauses[len(clauses)-1] += describeSchedule(a)
		}
	}
	return &Attack{
		Description: human.And(members) + " " + human.And(clauses),
		Nodes:       len(members),
		Behaviours:  behavioursOf(s),
		Cut:         adversariesCut(s),
	}
}

func describeBehaviour(kind schema.AdversaryKind) (verb, object string) {
	switch k := kind.(type) {
	case schema.Blackhole:
		return "drop", "all packets"
	case schema.Grayhole:
		return "drop", schema.FormatRatio(k.Share) + " of the packets"
	case schema.Sinkhole:
		return "lure", "packets into a sinkhole"
	case schema.Tamper:
		return "alter", schema.FormatRatio(k.Share) + " of the packets"
	case schema.Delay:
		return "delay", fmt.Sprintf("packets by %v", k.By)
	case schema.Flood:
		return "flood", "the mesh at " + strings.Trim(schema.FormatValue(reflect.ValueOf(k.Rate)), `"`)
	case schema.Replay:
		return "replay", "messages"
	case schema.Lie:
		if k.Collude {
			object = "in collusion "
		}
		if k.Domain != "" {
			object += "about " + schema.Quote(k.Domain)
		}
		return "lie", object
	case schema.Slander:
		if slices.Equal(k.Targets, schema.NodeList{schema.Honest}) {
			return "slander", "all honest nodes"
		}
		if len(k.Targets) > 1 { // a failure file lists the honest nodes
			return "slander", fmt.Sprintf("%d nodes", len(k.Targets))
		}
		return "slander", human.And(k.Targets)
	case schema.IntroduceLiars:
		return "introduce", "accomplices"
	case schema.SybilAttack:
		return "run", human.Plural(k.Count, "Sybil", "Sybils")
	}
	return schema.KindName(kind), ""
}

func describeSchedule(a schema.Adversary) string {
	switch {
	case a.Every > 0:
		return fmt.Sprintf(" for %v in every %v", a.Stop-a.Start, a.Every)
	case a.Stop > 0:
		return fmt.Sprintf(" from %v to %v", a.Start, a.Stop)
	case a.Start > 0:
		return fmt.Sprintf(" after %v", a.Start)
	}
	return ""
}

// behavioursOf returns the sorted names of what a scenario's adversaries do.
func behavioursOf(s *schema.Scenario) (names []string) {
	for _, a := range s.Adversaries {
		if !fixes.IsHarmless(a) {
			names = append(names, schema.KindName(a.Behaviour))
		}
		if a.RejoinAfter > 0 {
			names = append(names, validate.Rejoin)
		}
	}
	slices.Sort(names)
	return names
}

func adversariesCut(s *schema.Scenario) bool {
	m, err := topology.New(s)
	if err != nil {
		return false
	}
	g := topology.Forwarding(s.WithDefaults(), m)
	whole, safe := g.Reach(nil), g.Reach(m.Named([]string{schema.Adversaries}))
	honest := m.Named([]string{schema.Honest})
	for _, from := range honest {
		for _, to := range honest {
			if whole.Connects(from, to) && !safe.Connects(from, to) {
				return true
			}
		}
	}
	return false
}

// hasIdleLiar reports whether an entry that should have lied never did. Its nodes can still count as missed liars.
func hasIdleLiar(r *scenarios.Result) bool {
	return r != nil && slices.ContainsFunc(r.Adversaries, func(a run.AdversaryResult) bool {
		meantToLie := a.Behaviour == schema.KindName(schema.Lie{}) || len(a.HeldBack) > 0
		return meantToLie && a.Deceptions == 0
	})
}
