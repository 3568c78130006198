package expect

import (
	"path"
	"slices"

	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/observe"
)

// The metrics that count lost messages.
const (
	allLosses     = "traffic.availability traffic.delivery_ratio traffic.connected.delivery_ratio traffic.loss traffic.lost traffic.in_time"
	requestLosses = "traffic.requests.unanswered traffic.requests.timed_out"
	causeLosses   = "traffic.lost_by drops copies.dropped sessions.lost sessions.overflow"
	linkLosses    = "link.loss link.drops"
	claimLosses   = "claims.lost claims.sent claims.overdue"
	anyLosses     = allLosses + " traffic.late " + requestLosses + " " + causeLosses + " " + linkLosses + " " + claimLosses
)

var radioQueueDrops = []trace.Reason{trace.QueueFull, trace.ChannelBusy, trace.DutyCycle}

// lossCheck is a count of losses that an expectation reads.
type lossCheck struct {
	path string
	of   observe.Part
	link [2]string
	owner
}

// owner is the expectation that a name belongs to.
type owner struct {
	expectation int  // its index
	lasts       bool // it checks its condition at the end of the run, so it has seen every loss
}

// ownerOf returns the owner of the names under one of a spec's keys.
func ownerOf(index int, spec Spec, key string) owner {
	return owner{index, key == AtEnd || key == Stays || key == Settles || key == Always && spec.While == ""}
}

// lossChecksFor returns the checks that can excuse a name of an expectation.
func (s *Set) lossChecksFor(expectation int) []lossCheck {
	return slices.DeleteFunc(slices.Clone(s.lossChecks), func(c lossCheck) bool { return !c.lasts && c.expectation != expectation })
}

// part returns the messages that the name is about, with its latest arguments.
func (n *name) part() observe.Part {
	of := observe.AllTraffic
	switch {
	case n.metric == nil:
	case n.partial:
		of = n.of
	case n.metric.class != nil:
		of.Class = n.metric.class.name
	case isAmong(n.metric.path, "traffic.connected"):
		of.Honest, of.Connected = true, true
	}
	if n.nodeOf != nil {
		of.Node = n.nodeOf(n.args[0])
	}
	return of
}

// noteLossCheck registers a name of the expression of a key, if it counts losses. A window
// sees all losses only in a form that is evaluated throughout.
func (s *Set) noteLossCheck(n *name, key string) {
	switch {
	case n.metric != nil:
		n.lossPath = n.metric.path
	case n.call != nil:
		n.lossPath = join(n.call.name, n.call.field)
	}
	switch {
	case !isAmong(n.lossPath, anyLosses), n.of.Last > 0 && key != Always && key != Stays && key != Settles:
		n.lossPath = ""
	case n.computed: // only evaluations show its arguments
		n.checked = map[[2]string]bool{}
	default:
		s.addLossCheck(n)
	}
}

// addLossCheck registers a name with its latest arguments.
func (s *Set) addLossCheck(n *name) {
	check := lossCheck{path: n.lossPath, of: n.part(), owner: n.owner}
	if check.of.Last = 0; n.metric == nil {
		check.link = n.args
	}
	if check.of.Connected {
		s.part(check.of) // it must be followed from the start
	}
	s.lossChecks = append(s.lossChecks, check)
}

// lossCover finds how many of the losses that a metric leaves out are counted by some expectation.
// Where counts can't tell which messages they share, it assumes the fewest.
type lossCover struct {
	*Set
	checks    []lossCheck
	survivors *survivors
	metric    *metric
	in        observe.Part // the metric's messages
	lost      int64
}

// reads reports whether an expectation reads one of some metrics, for all messages.
func (c lossCover) reads(metrics string) bool {
	return slices.ContainsFunc(c.checks, func(x lossCheck) bool { return x.of == observe.AllTraffic && isAmong(x.path, metrics) })
}

func (c lossCover) ofClaims() int64 {
	if c.reads(claimLosses) {
		return c.lost
	}
	return 0
}

func (c lossCover) ofRadioQueues() (n int64) {
	for _, why := range radioQueueDrops {
		if c.reads(allLosses + " " + requestLosses + " copies.dropped drops." + why.String()) {
			n += c.metrics.sum.Drops[why.String()]
		}
	}
	return n
}

// family says by what a part selects its messages. Different parts of one family share none.
type family struct{ class, flow, node, honest, connected bool }

func familyOf(of observe.Part) family {
	return family{of.Class != "", of.Flow != "", of.Node != sim.NoNode, of.Honest, of.Connected}
}

// ofMessages adds up checks that can't count the same message, such as those on different flows,
// and returns the largest such sum.
func (c lossCover) ofMessages() int64 {
	c.world.FillSummary(&c.metrics.sum, c.metrics.latency || c.metrics.ended)
	var parts []observe.Part
	checks := map[observe.Part][]string{}
	for _, x := range c.checks {
		if checks[x.of] == nil {
			parts = append(parts, x.of)
		}
		if !slices.Contains(checks[x.of], x.path) {
			checks[x.of] = append(checks[x.of], x.path)
		}
	}
	sums, most := map[family]int64{}, c.onLinks()
	for _, of := range parts {
		f := familyOf(of)
		sums[f] += max(c.shared(of, func(t *trace.ClassSummary) int64 { return c.countedByAll(checks[of], t) }), 0)
		most = max(most, sums[f])
	}
	return most
}

// countedByAll returns how many of the losses among some messages several metrics count together.
func (c lossCover) countedByAll(checks []string, t *trace.ClassSummary) (n int64) {
	for _, cause := range trace.ExactCauses() {
		var most int64
		for _, check := range checks {
			most = max(most, c.countedWithCause(check, cause, t))
		}
		n += most
	}
	for _, check := range checks {
		n = max(n, c.countedBy(check, t))
	}
	return n
}

// countedBy returns how many of the losses among some messages a metric of traffic counts.
func (c lossCover) countedBy(check string, t *trace.ClassSummary) int64 {
	lost, _ := c.survivors.count(c.Set, &metric{path: c.metric.path, messages: t})
	switch {
	case isAmong(check, allLosses):
		return lost
	case check == "traffic.late": // only of entries with a deadline
		return min(lost, t.Late+t.NotYetDue)
	case check == "traffic.requests.timed_out":
		return min(lost, t.Requests.TimedOut+t.Requests.NotYetDue)
	case check == "traffic.requests.unanswered":
		return min(lost, t.Requests.Unanswered)
	}
	return 0
}

// countedWithCause is countedBy for the losses with one cause. Session queues and the rate
// limit share a cause, so each covers only as many as it counts.
func (c lossCover) countedWithCause(check string, cause trace.LossCause, t *trace.ClassSummary) int64 {
	sum, lost := &c.metrics.sum, t.LostTo(cause)
	switch {
	case cause == trace.Overflow && check == "sessions.overflow":
		return min(lost, sum.Sessions.Overflow)
	case cause == trace.Overflow && (check == "drops.rate_limited" || check == "copies.dropped"):
		return lost - min(lost, sum.Sessions.Overflow)
	case check == "sessions.lost" && (cause == trace.SessionEnd || cause == trace.NodeIsDown.ExactCause()):
		return min(lost, sum.Sessions.Lost)
	case check == "copies.dropped" && sum.Drops[cause.String()] > 0,
		isAmong(check, "drops traffic.lost_by") && path.Ext(check) == "."+cause.String():
		return lost
	}
	return 0
}

// shared applies a count to the messages that are both the metric's and in another part.
func (c lossCover) shared(other observe.Part, count func(*trace.ClassSummary) int64) int64 {
	both, overlap := intersection(c.in, other)
	switch {
	case !overlap:
		return 0
	case both == c.in:
		return count(c.metric.messages)
	}
	if t := c.messagesOf(both); t != nil {
		return count(t)
	}
	if t := c.messagesOf(other); t != nil {
		return count(c.metric.messages) + count(t) - count(&c.metrics.sum.Traffic.ClassSummary)
	}
	return 0
}

// messagesOf returns the numbers of a part, or nil if it would have had to be followed from the start.
func (s *Set) messagesOf(of observe.Part) *trace.ClassSummary {
	followed := slices.ContainsFunc(s.parts, func(p *part) bool { return p.of == of })
	if !followed && (of.Honest || of.Node != sim.NoNode) {
		return nil
	}
	p := s.part(of)
	if !followed {
		s.follow(p)
	}
	p.source.Fill(&p.sum, true)
	return &p.sum
}

// intersection returns the messages that are in both parts, and whether there can be any.
func intersection(a, b observe.Part) (observe.Part, bool) {
	both := observe.Part{
		Class: max(a.Class, b.Class), Flow: max(a.Flow, b.Flow), Node: max(a.Node, b.Node),
		Honest: a.Honest || b.Honest, Connected: a.Connected || b.Connected,
	}
	within := func(p observe.Part) bool {
		return (p.Class == "" || p.Class == both.Class) && (p.Flow == "" || p.Flow == both.Flow) && (p.Node == sim.NoNode || p.Node == both.Node)
	}
	return both, within(a) && within(b)
}

// onLinks returns how many losses the checked links must have caused. A link counts packets, so
// the drops that cost no message, and a radio's failed tries, may all be among its own.
func (c lossCover) onLinks() (n int64) {
	sum, seen := &c.metrics.sum, map[[2]string]bool{}
	for _, x := range c.checks {
		if isAmong(x.path, linkLosses) && !seen[x.link] {
			seen[x.link] = true
			n += linkOf(c.world, x.link[0], x.link[1]).Drops
		}
	}
	if sum.Radio != nil {
		n -= sum.Radio.Retries
	}
	return max(n-max(sum.Copies.Dropped-c.lost, 0), 0)
}
