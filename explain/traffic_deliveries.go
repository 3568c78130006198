package explain

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/delivery"
	"meshsim/trace/observe"
	"meshsim/verdict/expect"
)

// message is an application message with the events that explanations quote.
type message = delivery.Message[messageHistory]

type messageHistory struct {
	arrivals []arrival
	lastDrop *trace.Event   // its cause of loss, unless it has a delivery_missed; nil if there is none
	drops    []*trace.Event // candidates for lastDrop: a later delivery of a broadcast can make an earlier one decisive
	returned *trace.Event   // the first drop of a unicast packet that came back to a node on its path
	stall    *trace.Event   // the packet that its session had last lost when it dropped the message; see sessionDrops
	lostAt   clock.Time     // when its last copy ended
	open     bool

	order    int // of its submission
	size     int64
	furthest *furthestCopy // nil unless it is a unicast message that was stored
}

// arrival is the first arrival of a message at a receiver.
type arrival struct {
	message *message
	node    sim.NodeID
	at      clock.Time
	hops    int64
}

func (a arrival) latency() time.Duration { return a.at.Sub(a.message.Sent) }

// missing is the deliveries of a message that have not happened.
type missing struct {
	*message
	n         int
	receivers []sim.NodeID // of a lost message
}

// deliveries are those that a traffic metric counts, as of a time. Each list is in order of
// submission.
type deliveries struct {
	*eventFormatter
	channel *crowding // nil without radios
	read    expect.Read
	at      clock.Time
	metrics *observe.Metrics
	summary trace.ClassSummary // the run's own numbers for the same part of the traffic

	all                      []*message    // of the whole run, selected or not
	unsent                   []trace.Event // likewise, the message_unsent events
	sent                     []*message
	arrived                  []arrival
	lost, overdue, undecided []missing

	measure   [2]clock.Time // the first and the last time of submission that count
	examples  *exampleStore
	world     *world.World
	loads     linkLoads
	stuck     sessionDrops
	owners    map[trace.Flow]assemble.FlowOwner
	deadlines map[string]time.Duration // by traffic entry
	probes    map[nodePair]world.Route // a cache for probe
	plan      *contactPlan             // nil without stores
	dishonest []sim.NodeID             // empty unless the metric leaves them out
}

// deliveries repeats the run up to a time, and selects the deliveries that a metric counts.
func (q *failureExplainer) deliveries(r expect.Read, at clock.Time) (*deliveries, error) {
	mesh, err := topology.New(q.run.Scenario)
	if err != nil {
		return nil, err
	}
	s := q.scenario()
	d := &deliveries{eventFormatter: q.run.formatter(), read: r, at: at, owners: assemble.FlowOwners(s, mesh), deadlines: map[string]time.Duration{}}
	d.measure, d.examples = [2]clock.Time{clock.Time(s.Measure.Warmup), clock.Time(s.Duration - s.Measure.Drain)}, newExampleStore()
	for _, t := range s.Traffic {
		d.deadlines[t.Name] = t.Deadline
	}
	if d.plan, err = q.run.contactPlan(); err != nil {
		return nil, err
	}
	if d.channel, err = q.newCrowding(at); err != nil {
		return nil, err
	}
	if r.Of.Honest {
		d.dishonest = assemble.Dishonest(s, mesh)
	}
	tracker := delivery.NewTracker(len(d.names), math.MaxInt, delivery.Hooks[messageHistory]{
		OnSent: func(m *message, e *trace.Event) {
			d.all = append(d.all, m)
			m.Data.order, m.Data.size = len(d.all), e.Size
			if d.inPart(m) || d.owners[m.Flow].Asks { // an answer comes from another node
				d.examples.begin(m, e)
			}
		},
		OnDelivered: func(m *message, e *trace.Event) {
			m.Data.arrivals = append(m.Data.arrivals, arrival{m, e.Node, e.T, delivery.Hops(e)})
		},
		OnEvent: func(m *message, e *trace.Event) {
			noteLoss(m, e)
			d.plan.noteProgress(m, e)
			if e.Kind == trace.SessionDrop {
				m.Data.stall = d.stuck[nodePair{m.Origin, m.Destination}]
			}
			if !m.Open() {
				d.sortOut(m)
			}
		},
	})
	d.loads, d.stuck = linkLoads{}, sessionDrops{}
	d.probes = map[nodePair]world.Route{}
	measured := q.measured(at)
	onEvent := func(e *trace.Event) {
		if measured(e) {
			d.loads.observe(e)
		}
		d.observe(e)
		d.stuck.observe(e)
		if d.channel != nil && !e.Kind.IsAnnotation() {
			d.channel.Emit(e)
		}
		d.examples.add(e)
		tracker.Emit(e)
		if e.Kind == trace.MessageUnsent {
			d.unsent = append(d.unsent, e.Clone())
		}
	}
	var part *observe.TrafficPart
	if d.world, err = q.worldAt(at, func(m *observe.Metrics) { d.metrics, part = m, m.Follow(r.Of) }, onEvent); err != nil {
		return nil, err
	}
	part.Fill(&d.summary, true)
	for _, m := range d.all {
		if d.isMeasured(m) && !(r.Of.Connected && d.metrics.CutOff(m.Origin, m.Destination)) {
			d.add(m)
		}
	}
	undecided := int(d.summary.Undecided)
	if d.timesWindow() { // older messages may be undecided too
		undecided = total(d.lost) + total(d.overdue) - int(d.summary.LatencyNS.Censored)
	}
	d.overdue, d.undecided = splitYoungest(d.overdue, undecided)
	q.traffic = d
	return d, nil
}

// noteLoss remembers why and when a message may have been lost.
func noteLoss(m *message, e *trace.Event) {
	h := &m.Data
	if m.DropSeq == e.Seq || isLoss(e) && m.HasMisses() {
		if !m.HasMisses() {
			h.drops = nil
		}
		h.drops = append(h.drops, new(e.Clone()))
	}
	isUnicastDuplicate := e.Reason == trace.Duplicate && m.Destination != sim.Everyone
	if isUnicastDuplicate && h.returned == nil && closedLoop(e.Path) != nil {
		h.returned = new(e.Clone())
	}
	h.lastDrop = h.returned // any other drop is a better cause
	if i, found := slices.BinarySearchFunc(h.drops, m.DropSeq, func(d *trace.Event, seq uint64) int { return cmp.Compare(d.Seq, seq) }); found {
		h.lastDrop = h.drops[i]
	}
	if m.Data.open {
		m.Data.lostAt = e.T
	}
	m.Data.open = m.InFlight() > 0
}

func (d *deliveries) isMeasured(m *message) bool {
	return d.measure[0] <= m.Sent && m.Sent <= d.measure[1] && d.inPart(m)
}

// isRecent reports whether a time is in the metric's window, if that has one.
func (d *deliveries) isRecent(t clock.Time) bool {
	return d.read.Of.Last == 0 || d.at.Sub(t) < d.read.Of.Last
}

func (d *deliveries) inPart(m *message) bool {
	of, owner := d.read.Of, d.owners[m.Flow]
	return (of.Node == sim.NoNode || of.Node == m.Origin) && (of.Class == "" || of.Class == owner.Class) && (of.Flow == "" || of.Flow == owner.Entry) &&
		d.counts(m.Origin) && d.counts(m.Destination)
}

func (d *deliveries) counts(node sim.NodeID) bool { return !slices.Contains(d.dishonest, node) }

// timesWindow reports whether the metric is a latency of a window.
func (d *deliveries) timesWindow() bool {
	return d.read.Of.Last > 0 && strings.HasPrefix(d.read.Metric, "traffic.latency_ns")
}

// add sorts the deliveries of a message into the lists. A window also counts older messages:
// those that outlasted its length and were lost during it, and for latencies those that arrive
// during it or are still in flight.
func (d *deliveries) add(m *message) {
	recent, timed := d.isRecent, d.timesWindow()
	if recent(m.Sent) {
		d.sent = append(d.sent, m)
	}
	for _, a := range m.Data.arrivals {
		if d.counts(a.node) && (recent(m.Sent) || timed && recent(a.at)) {
			d.arrived = append(d.arrived, a)
		}
	}
	x := missing{message: m}
	for node := range m.Missing() {
		if d.counts(node) {
			x.n++
			if m.Lost() > 0 {
				x.receivers = append(x.receivers, node)
			}
		}
	}
	switch {
	case x.n == 0:
	case m.Lost() > 0 && (recent(m.Sent) || recent(m.Data.lostAt) && m.Data.lostAt.Sub(m.Sent) >= d.read.Of.Last):
		d.lost = append(d.lost, x)
	case m.InFlight() > 0 && (recent(m.Sent) || timed):
		d.overdue = append(d.overdue, x)
	}
}

// splitYoungest takes the youngest n deliveries off a list. Only the run knows how many are
// undecided; the oldest one, which explanations follow, is the likeliest to be overdue.
func splitYoungest(all []missing, n int) (older, youngest []missing) {
	for ; n > 0 && len(all) > 0; all = all[:len(all)-1] {
		last := &all[len(all)-1]
		youngest = append(youngest, missing{message: last.message, n: min(last.n, n)})
		if last.n > n {
			last.n -= n
			break
		}
		n -= last.n
	}
	slices.Reverse(youngest)
	return all, youngest
}

func total(list []missing) (n int) {
	for _, x := range list {
		n += x.n
	}
	return n
}

// decided returns the number of deliveries that count for the delivery ratio.
func (d *deliveries) decided() int { return len(d.arrived) + total(d.lost) + total(d.overdue) }

// where returns the items of a list that pass a test.
func where[T any](list []T, keep func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(list), func(x T) bool { return !keep(x) })
}
