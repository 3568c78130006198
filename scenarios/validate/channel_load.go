package validate

import (
	"slices"

	"meshsim/clock"
	"meshsim/mesh/routing"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// Typical payload sizes of the protocols, in bytes. The real ones vary with the length of ids.
const (
	helloBytes        = 22 // without the names of the neighbours
	announcementBytes = 74
	heartbeatBytes    = 274
	segmentBytes      = 490 // added to a message in a session
	handshakeBytes    = 700 // also of the answer to a poll
	proposalBytes     = 720
	claimBytes        = 480 // also of its answer
	pollBytes         = 1500
	routeAckBytes     = 148
)

// burstFrames is the time, in full frames, over which shorter traffic is averaged, since the
// radios' queues absorb bursts.
const burstFrames = 100

// airUse is a cause of air time, with the key that sets its frequency.
type airUse struct {
	key       string
	value     any
	interval  schema.Duration // between messages; 0 if a file gives it
	at, until schema.Duration
	sending   []float64 // by node: the fraction of the time from at to until
	bothWays  bool      // destinations send as much as sources
	ofTrust   bool      // facts or claims, which trust.pacing limits
	adverts   *airUse   // for hellos: the advertisements, which lost hellos may trigger
}

// channel estimates the air time that a scenario offers, without collisions, retries and faults.
// Unicast messages take a path with the fewest hops.
type channel struct {
	*assemble.Builder
	out  [][]*topology.MeshLink // by node: the links that are up in the middle of the run
	uses []*airUse
	hops int // of the longest unicast path

	// The state of a search from one source, by node.
	via    []*topology.MeshLink
	depth  []int
	heard  []int
	behind []float64
}

// linksAtHalfTime returns the links that are in contact in the middle of the run. Those of the whole run never coexist.
func linksAtHalfTime(b *assemble.Builder) (links []*topology.MeshLink) {
	up, middle := map[topology.Ends]bool{}, clock.Time(b.Scenario.Duration/2)
	for _, contact := range b.Mesh.Contacts {
		ends := topology.Ends{From: contact.From, To: contact.To}
		up[ends] = up[ends] || contact.Start <= middle && middle < contact.End
	}
	for i := range b.Mesh.Links {
		l := &b.Mesh.Links[i]
		if isUp, planned := up[topology.Ends{From: l.From, To: l.To}]; isUp || !planned {
			links = append(links, l)
		}
	}
	return links
}

func newChannel(b *assemble.Builder, demands []assemble.Demand) *channel {
	n := len(b.Mesh.Nodes)
	c := &channel{
		Builder: b, out: make([][]*topology.MeshLink, n), via: make([]*topology.MeshLink, n),
		depth: make([]int, n), heard: make([]int, n), behind: make([]float64, n),
	}
	for _, l := range linksAtHalfTime(b) {
		c.out[l.From] = append(c.out[l.From], l)
	}
	byEntry := make([][]assemble.Demand, len(b.Scenario.Traffic))
	for _, d := range demands {
		if d.Entry >= 0 && b.Scenario.Traffic[d.Entry].Counts() && d.Rate > 0 {
			byEntry[d.Entry] = append(byEntry[d.Entry], d)
		} else if requests, answerBytes, ok := trustDemand(b, d); ok && !d.Lone {
			requests.Size += answerBytes // both directions share the channel
			byEntry[d.Entry] = append(byEntry[d.Entry], requests)
		}
	}
	for i, own := range byEntry {
		if len(own) > 0 {
			c.addTraffic(i, own)
		}
	}
	c.limitPaced()
	c.addHeartbeats(slices.Concat(byEntry...))
	c.addRouting()
	if every := b.Scenario.Registry.Announce; every > 0 {
		announcements := assemble.Demand{Entry: -1, From: b.All(), Rate: 1 / every.Seconds(), Size: announcementBytes}
		c.send(c.periodic("registry.announce_interval", every), []assemble.Demand{announcements})
	}
	return c
}

func (c *channel) air(bytes float64) float64 { return c.Mesh.Radio.AirTime(int64(bytes)).Seconds() }

// periodic adds a use that lasts for the whole run.
func (c *channel) periodic(key string, every schema.Duration) *airUse {
	u := &airUse{key: key, value: every, interval: every, until: c.Scenario.Duration, sending: make([]float64, len(c.out))}
	c.uses = append(c.uses, u)
	return u
}

// addTraffic adds an entry, averaged over the time in which any of its demands is active.
func (c *channel) addTraffic(i int, demands []assemble.Demand) {
	t, path := &c.Scenario.Traffic[i], schema.ElementPath("traffic", i)
	u := c.periodic(path+".interval", t.Interval)
	u.ofTrust = !t.Counts()
	if t.File != "" {
		u.key, u.value = path+".file", t.File
	} else if t.Rate != 0 {
		num, den := t.Rate.Gap()
		u.key, u.value, u.interval = path+".rate", t.Rate, schema.Duration(num/den)
	}
	u.at, u.until = demands[0].At, 0
	for _, d := range demands {
		u.at, u.until = min(u.at, d.At), max(u.until, d.Until)
	}
	radio := c.Mesh.Radio
	u.until = max(u.until, u.at+min(burstFrames*radio.FrameTime(radio.Frame), c.Scenario.Duration-u.at))
	for k := range demands {
		d := &demands[k]
		d.Rate *= float64(d.Until-d.At) / float64(u.until-u.at)
		if c.Scenario.Session.Enabled && d.To != nil {
			d.Size += segmentBytes
		}
	}
	c.send(u, demands)
}

// addHeartbeats adds the heartbeats of the sessions that the traffic opens.
func (c *channel) addHeartbeats(traffic []assemble.Demand) {
	session := effective.Session(c.Scenario)
	var beats []assemble.Demand
	for _, d := range traffic {
		if !session.Enabled || d.To == nil {
			continue
		}
		sessions := 1.0 // per source; with Each, per destination too
		if !d.Each {
			sessions = min(float64(len(d.To)), max(1, d.Rate*(d.Until-d.At).Seconds()))
		}
		d.Rate, d.Size = sessions/session.Heartbeat.Seconds(), heartbeatBytes
		beats = append(beats, d)
	}
	if beats != nil {
		u := c.periodic(heartbeatKey, session.Heartbeat)
		u.bothWays = true
		c.send(u, beats)
	}
}

// addRouting adds the hellos and advertisements of the strategies that learn routes.
func (c *channel) addRouting() {
	r := &c.Scenario.Routing
	if !r.Learns() {
		return
	}
	hellos, adverts := c.periodic(helloKey, r.Hello), c.periodic(advertiseKey, effective.AdvertiseInterval(c.Scenario))
	hellos.adverts = adverts
	config := routing.Config{Names: c.Mesh.IDs()}
	advertised := 0.0 // air time that one node spends on a round of advertisements
	for node, links := range c.out {
		size := helloBytes
		config.Self, config.Neighbours, config.Costs = sim.NodeID(node), config.Neighbours[:0], config.Costs[:0]
		for _, l := range links {
			size += len(c.Mesh.Nodes[l.To].ID) + len(`"",`)
			config.Neighbours, config.Costs = append(config.Neighbours, l.To), append(config.Costs, c.Mesh.Cost(l))
		}
		if c.onAir(sim.NodeID(node)) {
			hellos.sending[node] = c.air(float64(size)) / r.Hello.Seconds()
		}
		advertised += c.air(float64(routing.LargestAdvert(config)))
	}
	if r.Strategy == "distance_vector" {
		advertised = c.air(float64(routing.LargestVectors(config.Names, c.Mesh.Radio.FrameTime(c.Mesh.Radio.Frame))))
	}
	for node := range c.out {
		if c.onAir(sim.NodeID(node)) {
			adverts.sending[node] = advertised / adverts.interval.Seconds()
		}
	}
}

func (c *channel) onAir(node sim.NodeID) bool {
	return slices.ContainsFunc(c.out[node], func(l *topology.MeshLink) bool { return l.Radio })
}

// send adds the frames of some demands to a use. In a large mesh it follows a sample of the sources.
func (c *channel) send(u *airUse, demands []assemble.Demand) {
	sources := 0
	for _, d := range demands {
		sources += len(d.From)
	}
	work := (len(c.out) + len(c.Mesh.Links)) * (len(c.Scenario.Traffic) + 1)
	step, nth := min(sources, 1+sources*work/surveyWork), 0
	if step == 0 {
		return
	}
	// A sampled source stands for the others when its messages are relayed, but not when it sends
	// them: that would concentrate their load in one place.
	scale := float64(sources) / float64((sources+step-1)/step)
	for k := range demands {
		d := &demands[k]
		for _, source := range d.From {
			rate := d.Rate
			if d.Each {
				rate *= float64(destinationCount(d, source))
			}
			if c.onAir(source) && c.floods(d) {
				u.sending[source] += rate * c.air(d.Size)
			}
			if nth%step == 0 && c.floods(d) {
				c.flood(u, d, source, rate*scale)
			} else if nth%step == 0 {
				c.route(u, d, source, scale)
			}
			nth++
		}
	}
}

func (c *channel) floods(d *assemble.Demand) bool {
	return d.To == nil || effective.Strategy(c.Scenario).Floods
}

// search visits the nodes that a source reaches within a number of hops, nearest first, and returns
// them. It continues from a node if passes returns true.
func (c *channel) search(source sim.NodeID, hops int, twoWay bool, passes func(sim.NodeID) bool) []sim.NodeID {
	clear(c.heard)
	c.depth[source], c.heard[source] = 0, 1
	reached := []sim.NodeID{source}
	for i := 0; i < len(reached); i++ {
		node := reached[i]
		if c.depth[node] >= hops || node != source && !passes(node) {
			continue
		}
		for _, l := range c.out[node] {
			if twoWay && !c.Mesh.TwoWay(l) {
				continue
			}
			if c.heard[l.To]++; c.heard[l.To] == 1 {
				c.via[l.To], c.depth[l.To], reached = l, c.depth[node]+1, append(reached, l.To)
			}
		}
	}
	return reached
}

// flood adds the relays of the messages from one source.
func (c *channel) flood(u *airUse, d *assemble.Demand, source sim.NodeID, rate float64) {
	r, load := &c.Scenario.Routing, rate*c.air(d.Size)
	if r.Stores() || r.Fanout > 0 && r.Fanout < 3 { // how far these spread depends on the run
		return
	}
	c.search(source, c.MaxHops(source, d.Entry), false, func(node sim.NodeID) bool {
		role := c.Mesh.Nodes[node].Role
		if role == "mute" || r.Strategy == "managed_flood" && role != "router" && role != "router_late" && c.heard[node] > 1 {
			return false
		}
		if c.onAir(node) {
			u.sending[node] += load * (1 - destinationShare(d, source, node))
		}
		return true
	})
}

// destinationShare returns the fraction of a source's messages that are addressed to a node.
func destinationShare(d *assemble.Demand, source, node sim.NodeID) float64 {
	if d.To == nil || node == source || d.Among != nil && !d.Among[node] {
		return 0
	}
	return 1 / float64(destinationCount(d, source))
}

// route adds the unicast frames of the messages from one source, and their acknowledgements.
func (c *channel) route(u *airUse, d *assemble.Demand, source sim.NodeID, scale float64) {
	radio := c.Mesh.Radio
	hops, frame, ack := c.MaxHops(source, d.Entry), c.air(d.Size), 0.0
	if effective.Strategy(c.Scenario).OneHop {
		hops = 1
	}
	if radio.Retries > 0 {
		ack = radio.FrameTime(radio.Ack).Seconds()
	}
	if u.bothWays && len(d.From) < len(c.out) { // otherwise the destination is counted as a source
		frame, ack = frame+ack, frame+ack
	}
	usesCosts := effective.Strategy(c.Scenario).Weighs
	reached := c.search(source, hops, usesCosts, func(sim.NodeID) bool { return true })
	clear(c.behind)
	for _, node := range slices.Backward(reached[1:]) {
		if destinationShare(d, source, node) > 0 {
			c.behind[node] += scale * ratePerDestination(d, source)
			c.hops = max(c.hops, c.depth[node])
		}
		l, rate := c.via[node], c.behind[node]
		if c.behind[l.From] += rate; l.Radio {
			u.sending[l.From] += rate * frame
			u.sending[node] += rate * ack
		}
	}
}

// busy returns, by node, the fraction of the time in which it sends or hears the frames of a use.
// Overlapping frames count separately, so it may exceed 1.
func (c *channel) busy(u *airUse) []float64 {
	busy := slices.Clone(u.sending)
	for node, links := range c.out {
		for _, l := range links {
			if l.Radio {
				busy[l.To] += u.sending[node]
			}
		}
	}
	return busy
}
