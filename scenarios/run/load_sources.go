package run

import (
	"fmt"
	"slices"
	"strings"

	"meshsim/internal/protocol/msgtype"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/validate"
	"meshsim/scenarios/world"
	"meshsim/trace"
)

// loadSource is something that loads wires or the channel, as users know it.
type loadSource struct {
	name   string
	remedy string
	key    string // sets its rate, if any key does

	isSteady   bool // it keeps that rate however full the network is
	isPeriodic bool // chance doesn't bunch its messages
	isTimer    bool // it sends throughout the run
	isTrust    bool
}

// describeSource names a source of load, and says how to slow it down.
func (r *execution) describeSource(source world.LoadSource) *loadSource {
	s := r.Scenario
	if i := entryOfFlow(s, source.Flow); i >= 0 {
		key, remedy := rateKey(s, i)
		t := &s.Traffic[i]
		return &loadSource{
			name: "traffic " + schema.Quote(t.Name), remedy: remedy, key: key, isSteady: true, isPeriodic: t.Arrivals == "periodic",
		}
	}
	if source.Type == "" {
		return &loadSource{name: "your code's messages of class " + schema.Quote(source.Flow.Name), remedy: "send fewer"}
	}
	name := "messages of type " + schema.Quote(source.Type)
	t := msgtype.Lookup(source.Type)
	switch {
	case t == nil && r.Code() != "":
		return &loadSource{name: "your code's " + name, remedy: "send fewer"}
	case t == nil:
	case t.Protocol == msgtype.CIP || t.Protocol == msgtype.LIP:
		return trustSource(s, t)
	case t.Name == "RTT_HEARTBEAT":
		return timerSource("sessions", "session.heartbeat", sessionRemedy)
	case t.Protocol == msgtype.RTT:
		return &loadSource{name: "sessions", remedy: sessionRemedy}
	case t.Protocol == msgtype.Neighbours:
		return routingSource(s, "routing hellos", "routing.hello_interval")
	case t.Protocol == msgtype.LinkState || t.Protocol == msgtype.DistanceVector:
		updates := routingSource(s, "routing updates", "routing.advertise_interval")
		updates.remedy += " and routing.hello_interval" // hellos pace the resends, and late ones trigger updates
		return updates
	case t.Protocol == msgtype.Peers && s.Registry.Announce > 0:
		return timerSource("announcements", "registry.announce_interval", "raise registry.announce_interval")
	}
	return &loadSource{name: name, remedy: "send fewer"}
}

// entryOfFlow returns the index of the traffic entry that a flow belongs to, or −1.
func entryOfFlow(s *schema.Scenario, flow trace.Flow) int {
	var files int32
	for i := range s.Traffic {
		t := &s.Traffic[i]
		if !t.Counts() {
			continue
		}
		isItsRow := flow.IsRow && t.File != "" && flow.File == files
		if isItsRow || !flow.IsRow && flow.Name == t.Name {
			return i
		}
		if t.File != "" {
			files++
		}
	}
	return -1
}

const sessionRemedy = "raise session.heartbeat, send less often or between fewer pairs, set session.enabled = false"

func timerSource(name, key, remedy string) *loadSource {
	return &loadSource{name: name, remedy: remedy, key: key, isSteady: true, isTimer: true}
}

func routingSource(s *schema.Scenario, name, key string) *loadSource {
	remedy := "raise " + key
	if validate.SuitsPeriodic(s) {
		remedy = "set routing.periodic = true so that changes trigger no adverts, " + remedy
	}
	return timerSource(name, key, remedy)
}

// trustSource describes a type of message of handshakes, facts or claims.
func trustSource(s *schema.Scenario, t *msgtype.Type) *loadSource {
	source := &loadSource{name: "trust and claims", remedy: "slow them down with trust.pacing_rate", isTrust: true}
	if effective.Paces(s) {
		return source
	}
	source.remedy = "set trust.pacing = true"
	i := slices.IndexFunc(s.Traffic, func(entry schema.Traffic) bool {
		switch entry.Kind.(type) {
		case schema.Facts:
			return strings.HasPrefix(t.Name, "FACT_")
		case schema.Claims:
			return t.Protocol == msgtype.LIP
		}
		return false
	})
	if i >= 0 {
		key, remedy := rateKey(s, i)
		source.key = key
		source.remedy += ", " + remedy
		source.isSteady = true
	}
	return source
}

// rateKey returns the key that sets the rate of a traffic entry, and how to slow the entry down.
func rateKey(s *schema.Scenario, entry int) (key, remedy string) {
	field, advice := "interval", "raise %s"
	switch t := &s.Traffic[entry]; {
	case t.File != "":
		field, advice = "file", "send less in %s"
	case t.Rate != 0:
		field, advice = "rate", "lower %s"
	}
	key = schema.ElementPath("traffic", entry) + "." + field
	return key, fmt.Sprintf(advice, key)
}
