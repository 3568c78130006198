package effective

import (
	"bytes"
	"cmp"
	"slices"
	"time"

	"meshsim/internal/protocol/strategy"
	"meshsim/scenarios/schema"
)

// This file has the keys whose fields stay zero if they are omitted, because omitting them differs from
// writing any fixed value. The default may depend on other keys or on the file's version, or a check may need the key.

// Strategy returns the strategy that routing.strategy names.
func Strategy(s *schema.Scenario) strategy.Strategy {
	return strategy.Of(cmp.Or(s.Routing.Strategy, "shortest_path"))
}

// MaxHops returns the value of routing.max_hops.
func MaxHops(s *schema.Scenario) int64 {
	switch {
	case s.Routing.MaxHops != 0:
		return s.Routing.MaxHops
	case s.Routing.Stores():
		return 255 // paths in time are much longer than shortest paths
	}
	return 8
}

// AdvertiseInterval returns the value of routing.advertise_interval. Unchanged adverts can be rare where resends repair
// all losses. Resends wait until a neighbour's links stop changing, which may never happen if links come and go.
func AdvertiseInterval(s *schema.Scenario) time.Duration {
	standard := 5 * time.Second
	if s.ResendsAdverts() && !LinksChange(s) {
		standard = time.Minute
	}
	return cmp.Or(s.Routing.Advertise, s.OldDefaults().Advertise, standard)
}

// DeadInterval returns the value of routing.dead_interval.
func DeadInterval(s *schema.Scenario) time.Duration {
	return cmp.Or(s.Routing.Dead, s.OldDefaults().Dead, 10*s.Routing.Hello)
}

// Link returns [link] with its latency.
func Link(s *schema.Scenario) schema.Link {
	link := s.Link
	if link.Latency.Kind == nil {
		link.Latency = schema.Constant(schema.DefaultLatency)
	}
	return link
}

// TimestampWindow returns the value of trust.timestamp_window. If the key is omitted, pacing accepts older messages too.
func TimestampWindow(s *schema.Scenario) time.Duration { return cmp.Or(s.Trust.Window, 30*time.Second) }

// Warnings returns the value of trust.warnings.
func Warnings(s *schema.Scenario) string {
	return cmp.Or(s.Trust.Warnings, s.OldDefaults().Warnings, "proof")
}

// ClaimsOverflow returns the value of trust.claims_overflow.
func ClaimsOverflow(s *schema.Scenario) string {
	return cmp.Or(s.Trust.ClaimsOverflow, s.OldDefaults().ClaimsOverflow, "fair")
}

// Session returns [session] with both heartbeat keys. If only one is given, the other follows it.
func Session(s *schema.Scenario) schema.Session {
	const heartbeatsPerTimeout = 4
	valid := func(heartbeat time.Duration) time.Duration { return min(max(heartbeat, time.Millisecond), time.Hour) }
	old := s.OldDefaults()
	c := s.Session
	c.Heartbeat = cmp.Or(c.Heartbeat, old.Heartbeat)
	impliedTimeout := heartbeatsPerTimeout * valid(cmp.Or(c.Heartbeat, 10*time.Second))
	c.HeartbeatTimeout = cmp.Or(c.HeartbeatTimeout, old.HeartbeatTimeout, impliedTimeout)
	c.Heartbeat = cmp.Or(c.Heartbeat, valid(c.HeartbeatTimeout/heartbeatsPerTimeout))
	return c
}

// Lose returns the value of a fault's lose, given its field.
func Lose(field string) string { return cmp.Or(field, "nothing") }

// Human returns an action with its consent.
func Human(k schema.SetHuman) schema.SetHuman {
	k.Consent = cmp.Or(k.Consent, "granted")
	return k
}

// Filled returns a shallow copy of a scenario in which the omitted keys that have a usual default hold their values.
// The copy is only for reading, since it may run differently.
func Filled(s *schema.Scenario) *schema.Scenario {
	s = s.WithDefaults()
	full := *s
	full.Link = Link(s)
	full.Routing.Strategy = cmp.Or(s.Routing.Strategy, Strategy(s).Name)
	full.Routing.MaxHops = MaxHops(s)
	full.Routing.Advertise = AdvertiseInterval(s)
	full.Trust.Window = TimestampWindow(s)
	full.Trust.Warnings = Warnings(s)
	full.Trust.ClaimsOverflow = ClaimsOverflow(s)
	full.Session = Session(s)

	full.Faults = slices.Clone(s.Faults)
	for i, f := range s.Faults {
		switch k := f.Kind.(type) {
		case schema.NodeCrash:
			k.Lose = Lose(k.Lose)
			full.Faults[i].Kind = k
		case schema.Churn:
			k.Lose = Lose(k.Lose)
			full.Faults[i].Kind = k
		}
	}
	full.Actions = slices.Clone(s.Actions)
	for i, a := range s.Actions {
		if k, ok := a.Kind.(schema.SetHuman); ok {
			full.Actions[i].Kind = Human(k)
		}
	}
	return &full
}

// Alike reports whether two scenarios differ only in defaults that one of them writes out, and so have the same run.
func Alike(a, b *schema.Scenario) bool {
	text := func(s *schema.Scenario) []byte {
		full := Filled(s)
		full.Trust.Window = s.Trust.Window // no value stands for its omission
		return full.TOML()
	}
	return bytes.Equal(text(a), text(b))
}

// AdvertDelay estimates how long a change may wait for a regular advert, which is 0 if every change is sent at once.
// A lost update of distance_vector has to wait too.
func AdvertDelay(s *schema.Scenario) time.Duration {
	if s.Routing.Periodic || s.Routing.Strategy == "distance_vector" {
		return AdvertiseInterval(s)
	}
	return 0
}
