package hostrun

import (
	"fmt"

	"meshsim/mesh"
	"meshsim/scenarios/hosting/wire"
	"meshsim/sim"
	"meshsim/trace"
)

// reach returns the number of links that a packet can cross in a real network.
func reach(p *mesh.Bytes) uint8 {
	if p.LinkLocal {
		return 1
	}
	return p.TTL
}

func (h *Host) send(c *mesh.Context, a wire.Action) {
	p := mesh.NewBytes(a.Data)
	if a.To == wire.Everyone {
		c.SendToNeighbours(a.Name, p)
		return
	}
	p.TTL, p.LinkLocal = a.Scope.TTL, a.Scope.LinkLocal
	if h.run.EnforceTTL {
		p.MaxHops = reach(p)
	}
	c.Send(a.Name, p, sim.NodeID(a.To))
}

// Take implements mesh.Protocol.
func (h *Host) Take(c *mesh.Context, e *mesh.Envelope, _ sim.NodeID) trace.Reason {
	packet, ok := mesh.BytesOf(e.Payload)
	if !ok {
		return trace.UnknownType
	}
	in := wire.Input{Kind: wire.Receive, From: wire.NodeID(e.Origin), Protocol: e.Type, Packet: packet}
	if p, ok := e.Payload.(*mesh.Bytes); ok && p.TTL != 0 {
		relays := max(len(e.Hops)-1, 0)
		switch expired := relays >= int(reach(p)); {
		case expired && h.run.EnforceTTL: // a custom relay has ignored the limit
			return trace.HopLimit
		case expired:
			h.noteExpired(e, p)
		case h.run.EnforceTTL:
			in.TTL = p.TTL - uint8(relays)
		}
	}
	h.step(c, in)
	return trace.NoReason
}

// noteExpired warns of the first packet that a real network would not have delivered.
func (h *Host) noteExpired(e *mesh.Envelope, p *mesh.Bytes) {
	const key = "expired packet"
	if h.notes[key] != "" {
		return
	}
	limit := fmt.Sprint("TTL ", p.TTL)
	if p.LinkLocal {
		limit = "a link-local address"
	}
	h.notes[key] = fmt.Sprintf(
		"a %s packet with %s crossed %d links from %s to %s; to drop such packets, set node_defaults.enforce_ttl = true",
		e.Type, limit, len(e.Hops), h.env.Names[e.Origin], h.env.Names[h.env.Self])
}
