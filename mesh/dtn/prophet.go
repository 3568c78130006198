package dtn

import (
	"cmp"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
)

// Prophet holds the parameters of PRoPHET (RFC 6693), as in the table [store.prophet].
type Prophet struct {
	First, Encounter, Threshold, Delta, Beta, Gamma sim.Ratio
	Unit, Typical                                   time.Duration
	Exchange                                        time.Duration // between the tables of a lasting contact; 0 means never
}

// NewProphet returns a carrier that gives a message to each neighbour that is more likely to
// deliver it.
func NewProphet(c Config, p Prophet) *Carrier {
	x := newExchange(c)
	x.prophet = &predictabilities{Prophet: p, self: c.Self}
	x.prophet.logGamma = sim.Log(uint64(max(p.Gamma, 1))) - sim.Log(uint64(sim.One))
	return x.Carrier
}

// predictabilities estimates how likely a node is to deliver a message to each destination.
type predictabilities struct {
	Prophet
	self     sim.NodeID
	logGamma float64
	table    []prediction // ordered by destination
	aged     clock.Time   // time at which the table's values hold
}

// prediction is the delivery predictability of one destination.
type prediction struct {
	destination sim.NodeID
	value       float64
	met         bool // the node has met the destination itself
	lastMet     clock.Time
}

func fraction(r sim.Ratio) float64 { return float64(r) / float64(sim.One) }
func ratio(v float64) sim.Ratio    { return sim.Ratio(float64(v * float64(sim.One))) }

// decay returns the factor by which a predictability has aged.
func (p *predictabilities) decay(since, now clock.Time) float64 {
	if now <= since { // the clock may have been set back
		return 1
	}
	return sim.Exp(float64(p.logGamma*float64(now.Sub(since))) / float64(p.Unit))
}

func (p *predictabilities) age(now clock.Time) {
	decay := p.decay(p.aged, now)
	for i := range p.table {
		p.table[i].value = float64(p.table[i].value * decay)
	}
	p.aged = now
}

func search(table []prediction, destination sim.NodeID) (int, bool) {
	return slices.BinarySearchFunc(table, destination, func(e prediction, d sim.NodeID) int { return cmp.Compare(e.destination, d) })
}

// entry returns the prediction for a destination, which it adds if necessary.
func (p *predictabilities) entry(destination sim.NodeID) *prediction {
	i, found := search(p.table, destination)
	if !found {
		p.table = slices.Insert(p.table, i, prediction{destination: destination})
	}
	return &p.table[i]
}

// of returns the predictability of a destination.
func (p *predictabilities) of(now clock.Time, destination sim.NodeID) sim.Ratio {
	i, found := search(p.table, destination)
	if !found {
		return 0
	}
	return ratio(float64(p.table[i].value * p.decay(p.aged, now)))
}

// meet counts an encounter with a peer. The table must be aged.
func (p *predictabilities) meet(now clock.Time, peer sim.NodeID) {
	e, weight := p.entry(peer), fraction(p.Encounter)
	if since := max(0, now.Sub(e.lastMet)); e.met && since < p.Typical {
		weight = float64(weight*float64(since)) / float64(p.Typical)
	}
	if e.value == 0 || e.value < fraction(p.Threshold) {
		e.value = fraction(p.First)
	} else {
		e.value += float64(max(0, 1-fraction(p.Delta)-e.value) * weight)
	}
	e.met, e.lastMet = true, now
}

// learn applies the transitive rule to a peer's table. The node's table must be aged. Both are in the same
// order, so one pass merges them.
func (p *predictabilities) learn(peer sim.NodeID, table []prediction) {
	toPeer, i := p.entry(peer).value, 0
	for _, theirs := range table {
		if theirs.destination == p.self {
			continue
		}
		for i < len(p.table) && p.table[i].destination < theirs.destination {
			i++
		}
		if i == len(p.table) || p.table[i].destination != theirs.destination {
			p.table = slices.Insert(p.table, i, prediction{destination: theirs.destination})
		}
		e := &p.table[i]
		e.value = max(e.value, float64(float64(toPeer*fraction(ratio(theirs.value)))*fraction(p.Beta)))
	}
}

// sendTables queues the node's table, now and for as long as the contact lasts. Without the repeats,
// predictabilities would never cross more than one permanent link.
func (x *exchange) sendTables(c *mesh.Context, t *contact, first bool) {
	if x.prophet.Exchange > 0 {
		x.after(c, t, x.prophet.Exchange, func(c *mesh.Context) { x.sendTables(c, t, false) })
	}
	if t.tables > 0 || !first && !x.tableIsDue(t) { // the previous table may still be being repeated
		return
	}
	x.prophet.age(c.Now)
	t.refreshed, t.tableAt, t.tableSize = !first, x.now, len(x.prophet.table)
	for table := slices.Clone(x.prophet.table); t.tables == 0 || len(table) > 0; first = false {
		n := fitting(t.mtu, table, func(e prediction) int { return len(x.config.Names[e.destination]) })
		t.adverts = append(t.adverts, &advert{first: first, isTable: true, table: table[:n]})
		table = table[n:]
		t.tables++
	}
	x.schedule(t)
}

// tableIsDue reports whether a further table is worth its time. On a slow radio, one after every Exchange
// would fill the channel, so there it comes that soon only if it has a new destination.
func (x *exchange) tableIsDue(t *contact) bool {
	const share, entry = 500, 50 // tables without news get about 1/share of a radio's time; bytes
	if !t.Radio || len(x.prophet.table) > t.tableSize {
		return true
	}
	each := t.Out.takes(x.now, entry*int64(t.tableSize+1))
	return x.now.Sub(t.tableAt) >= share*time.Duration(len(x.contacts))*each
}

// takeTable counts each table as an encounter. Its weight grows with the time since the previous one,
// so further parts and repeats add little.
func (x *exchange) takeTable(c *mesh.Context, t *contact, p *payload) {
	if x.prophet == nil {
		return
	}
	x.prophet.age(c.Now)
	x.prophet.meet(c.Now, t.peer)
	x.prophet.learn(t.peer, p.table)
	x.rerouted = true
	for i := range t.declined {
		d := &t.declined[i]
		if k, found := search(p.table, d.destination); found {
			d.holders, d.at = ratio(p.table[k].value), c.Now
		}
	}
	for _, other := range x.contacts {
		x.reconsider(c, other)
	}
	x.ask(c, t, p.seqno, nil)
	x.askAll(c)
}

// declined is an offer that the node may still accept, if its own predictability rises.
type declined struct {
	id          trace.EnvelopeID
	size        int64
	destination sim.NodeID
	holders     sim.Ratio // predictability, at the time of the offer or of a later table
	at          clock.Time
}

// maxDeclined bounds the declined offers that a node remembers in a contact.
const maxDeclined = 1 << 16

// reconsider requests the declined messages that the node has become more likely to deliver.
func (x *exchange) reconsider(c *mesh.Context, t *contact) {
	t.declined = slices.DeleteFunc(t.declined, func(d declined) bool {
		// The holder's value was rounded down. Without the 1, an equal predictability could seem greater.
		better := x.prophet.of(c.Now, d.destination) > 1+ratio(float64(fraction(d.holders)*x.prophet.decay(d.at, c.Now)))
		if better {
			x.need(t, d.id, d.size)
		}
		return better
	})
}
