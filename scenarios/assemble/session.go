package assemble

import (
	"time"

	"meshsim/mesh"
	"meshsim/mesh/session"
	"meshsim/rtt"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// sessionConfig returns the configuration of all sessions of a run.
func sessionConfig(s schema.Session) rtt.Config {
	c := rtt.Default()
	c.MaxQueue, c.Overflow, c.BlockTimeout = int(s.MaxQueue), overflows[s.Overflow], time.Duration(s.BlockTimeout)
	c.Heartbeat, c.HeartbeatTimeout = time.Duration(s.Heartbeat), time.Duration(s.HeartbeatTimeout)
	c.ReconnectMin, c.ReconnectMax = time.Duration(s.ReconnectMin), time.Duration(s.ReconnectMax)
	c.Jitter, c.Clear = s.Jitter, s.OnReconnect == "clear"
	c.RTOMin, c.RTOMax = time.Duration(s.RTOMin), time.Duration(s.RTOMax)
	c.FastRetransmit = s.FastRetransmit == nil || *s.FastRetransmit
	c.Congestion = s.Congestion == "newreno"
	c.Window, c.ReadInterval = int(s.Window), time.Duration(s.ReadInterval)
	return c
}

// SessionMTU returns the size of the largest segment of a session, or 0 if there is no
// limit. By default a segment fits every link at all times, since routes may change under
// it. Links that are too narrow for any fragment are ignored.
func SessionMTU(s *schema.Scenario, m *topology.Mesh) int64 {
	if s.Session.MTU > 0 || !s.Session.Enabled {
		return s.Session.MTU
	}
	mtu := smallestMTU(s, m, session.MinMTU)
	return lowerLimit(mtu, oneSecondOf(slowestRate(m)))
}

// oneSecondOf returns the size of the largest packet that doesn't hold up a link of some bit/s for long,
// or 0 if there is no limit.
func oneSecondOf(rate int64) int64 {
	const least, most = 4000, 1 << 30 // below the first, headers would cost too much
	if rate == 0 || rate/8 > most {
		return 0
	}
	return max(rate/8, least)
}

// smallestMTU returns the smallest mtu of any link or fault that is at least usable, or 0.
func smallestMTU(s *schema.Scenario, m *topology.Mesh, usable int64) (least int64) {
	fit := func(mtu int64) {
		if mtu >= usable && (least == 0 || mtu < least) {
			least = mtu
		}
	}
	for i := range m.Links {
		fit(m.Links[i].MTU)
	}
	for i := range s.Faults {
		if k, ok := s.Faults[i].Kind.(schema.LinkChange); ok && k.Set.MTU != nil {
			fit(*k.Set.MTU)
		}
	}
	return least
}

// overflows maps the values of session.overflow.
var overflows = map[string]rtt.Overflow{
	"error": rtt.FailFast, "drop_oldest": rtt.DropOldest, "drop_newest": rtt.DropNewest, "block": rtt.Block,
}

func (b *Builder) hasSessions() bool { return b.Scenario.Session.Enabled }

// sessions returns the session protocol of a node.
func (b *Builder) sessions(n *nodeParts) mesh.Protocol {
	return session.New(session.Config{
		Session: sessionConfig(effective.Session(b.Scenario)), Identity: n.Identity, Names: n.Names, Registry: n.registry, Chance: n.Session,
		MTU: b.sessionMTU,
	})
}
