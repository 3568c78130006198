package validate

import (
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
)

// checkSession reports times that contradict each other.
func checkSession(s *schema.Scenario, r *schema.Report) {
	for _, pair := range []struct {
		key, least string
		value, min schema.Duration
		above      bool
	}{
		{"heartbeat_timeout", "heartbeat", effective.Session(s).HeartbeatTimeout, effective.Session(s).Heartbeat, true},
		{"reconnect_max", "reconnect_min", s.Session.ReconnectMax, s.Session.ReconnectMin, false},
		{"rto_max", "rto_min", s.Session.RTOMax, s.Session.RTOMin, false},
	} {
		path, least := "session."+pair.key, "session."+pair.least
		switch {
		case r.Touches(path, least):
		case pair.above && pair.value <= pair.min:
			r.Add(path, pair.value, "must be longer than %s (%s)", pair.least, schema.FormatDuration(pair.min))
		case pair.value < pair.min:
			r.Add(path, pair.value, "must be at least %s (%s)", pair.least, schema.FormatDuration(pair.min))
		}
	}
	if s.Session.Enabled {
		return
	}
	for i := range s.Actions {
		switch s.Actions[i].Kind.(type) {
		case schema.Disconnect, schema.Reconnect:
			r.Add(schema.ElementPath("action", i)+".kind", schema.KindName(s.Actions[i].Kind), "requires sessions; set enabled = true in [session]")
		}
	}
}

// UsesSessions reports whether sessions, if they are enabled, may carry the messages of a traffic entry.
func UsesSessions(t schema.Traffic) bool {
	switch t.Kind.(type) {
	case schema.Messages, schema.Requests:
		return t.File != "" || t.Target().How != schema.ToAll
	case schema.Facts, schema.Claims:
		return true
	}
	return false
}
