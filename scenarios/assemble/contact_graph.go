package assemble

import (
	"time"

	"meshsim/clock"
	"meshsim/mesh/dtn"
	"meshsim/netmodel/earliest"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
)

// search returns the routes of contact_graph for a node. It searches in true time, so a wrong
// clock doesn't change a route.
func (b *Builder) search(env world.NodeEnv) dtn.Search {
	if b.plan == nil {
		b.plan = b.Mesh.TwoWayPlan(func(l *topology.MeshLink) time.Duration {
			d := b.direction(l.From, l.To)
			b.paced = b.paced || d.pace != nil
			return d.latency
		}, b.ranking)
	}
	return func(q dtn.Query) (dtn.PlannedContact, bool) {
		now := env.Now()
		query := earliest.Query{From: env.Self, To: q.Destination, At: now, MaxHops: q.MaxHops, Avoid: q.Avoid, Ready: q.Ready}
		if b.paced {
			query.Send = func(l *earliest.Link, c earliest.Contact, start clock.Time) clock.Time {
				pace := b.direction(l.From, l.To).pace
				if pace == nil {
					return start
				}
				if l.From == env.Self {
					start = max(start, q.Free(l.To, c.Start))
				}
				_, done := pace(start, q.Size)
				return done
			}
		}
		path, ok := b.plan.Find(query)
		contact := dtn.PlannedContact{
			Peer: path.Next, Start: path.Contact.Start, End: path.Contact.End, Sent: path.Sent, Open: path.Contact.Start <= now,
		}
		switch { // only probes read Until, and they ignore queues
		case b.ratesVary: // the path depends on the time of each transmission
		case !ok: // a later start opens no path
			contact.Until = clock.Never
		default: // a path that ends before the plan changes never waits, so a later start only shifts it
			contact.Until = max(0, b.plan.NextChange(now)-(path.Arrival-now))
		}
		return contact, ok
	}
}
