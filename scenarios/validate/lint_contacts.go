package validate

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/internal/protocol/strategy"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
	"meshsim/sim"
)

// contactWork limits the work on a contact plan, in nodes, links and pairs.
const contactWork = 1 << 24

// contactSurvey records which pairs a contact plan can connect: for each destination and
// demand, the senders that have a path at some time at which they send.
//
// Messages that wait in stores need only a path in time. For all others, the whole path must
// exist at once: for shortest_path when the message is sent, for direct only the link. Floods
// and static tables need only the next link at a time, and the plan changes while a copy is on
// its way. For them a contact counts from slack before its start.
//
// The plan is examined in spans of time. Normally, a span lies between two changes of the
// plan. In a long plan a span contains many changes, and every link that is up at any
// time in it counts as up. Then some pairs without a path may be missed, but no pair is
// reported that has one.
type contactSurvey struct {
	v         *Survey
	slack     schema.Duration
	connected map[demandTo][]bool
	spans     int // number of spans examined, if they were combined
	of        int // number of spans between changes, if they were combined
}

// demandTo is a destination of a demand.
type demandTo struct {
	to     sim.NodeID
	demand int
}

// surveyContacts examines the contact plan, if there is one.
func (v *Survey) surveyContacts() *contactSurvey {
	if len(v.Mesh.Contacts) == 0 || len(v.Scenario.Traffic) == 0 {
		return nil
	}
	m := &contactSurvey{v: v, connected: map[demandTo][]bool{}}
	if v.Scenario.Routing.Stores() {
		m.examineInTime()
		return m
	}
	v.linksInto = make([][]int, len(v.Mesh.Nodes))
	for i, l := range v.Mesh.Links {
		v.linksInto[l.To] = append(v.linksInto[l.To], i)
		m.slack = max(m.slack, l.Latency.Most())
	}
	if m.slack *= schema.Duration(effective.MaxHops(v.Scenario)); v.hasBandwidth() || v.Mesh.Radio != nil || m.slack > v.Scenario.Duration {
		m.slack = v.Scenario.Duration // a copy may wait for a transmitter for any time
	}
	m.examine(0, func(d *assemble.Demand) bool { return !v.goesLinkByLink(d) })
	m.examine(m.slack, v.goesLinkByLink)
	return m
}

// examineInTime records the senders whose first message has a path in time, if transfers are instant.
func (m *contactSurvey) examineInTime() {
	v := m.v
	asked, _ := m.demandsByDestination(func(*assemble.Demand) bool { return true })
	plan := v.Mesh.Plan(func(*topology.MeshLink) time.Duration { return 0 }, sim.Ranking{})
	for i, demands := range asked {
		if demands == nil {
			continue
		}
		last := plan.LastDepartures(v.sample[i], clock.Time(v.Scenario.Duration))
		for _, k := range demands {
			d, met := &v.demands[k], m.connected[demandTo{v.sample[i], k}]
			for j, s := range d.From {
				met[j] = clock.Time(d.At) <= last[s] || d.At > v.Scenario.Duration // a late start is reported already
			}
		}
	}
}

// goesLinkByLink reports whether copies of a demand advance link by link, without a
// complete path.
func (v *Survey) goesLinkByLink(d *assemble.Demand) bool {
	return d.To == nil || v.strategy != "contacts" && !strategy.Of(v.strategy).OneHop
}

// demandsByDestination returns the demands for which wanted is true, by destination of
// the sample, and the work that a single span takes.
func (m *contactSurvey) demandsByDestination(wanted func(*assemble.Demand) bool) (all [][]int, work int) {
	v := m.v
	all = make([][]int, len(v.sample))
	for i, to := range v.sample {
		for _, k := range slices.Concat(v.general, v.special[to]) {
			if d := &v.demands[k]; d.Entry >= 0 && wanted(d) {
				all[i] = append(all[i], k)
				m.connected[demandTo{to, k}] = make([]bool, len(d.From))
				work += len(d.From)
			}
		}
		if all[i] != nil {
			work += len(v.Mesh.Nodes) + len(v.Mesh.Links)
		}
	}
	return all, work
}

// examine examines all spans in order.
func (m *contactSurvey) examine(slack schema.Duration, wanted func(*assemble.Demand) bool) {
	asked, work := m.demandsByDestination(wanted)
	if work == 0 {
		return
	}
	from := m.spanStarts(slack, max(1, contactWork/work))
	plan, up := m.v.Mesh.Contacts, m.unplanned()
	first, last := make([]int, len(plan)), make([]int, len(plan)) // spans of each contact
	byFirst, byLast := make([]int, len(plan)), make([]int, len(plan))
	for i, c := range plan {
		first[i], last[i] = spanOf(from, contactStart(c, slack)), spanOf(from, c.End-1)
		if contactStart(c, slack) > clock.Time(m.v.Scenario.Duration) {
			first[i], last[i] = len(from), len(from) // in no span
		}
		byFirst[i], byLast[i] = i, i
	}
	slices.SortFunc(byFirst, func(a, b int) int { return cmp.Compare(first[a], first[b]) })
	slices.SortFunc(byLast, func(a, b int) int { return cmp.Compare(last[a], last[b]) })
	for span, start := range from {
		for ; len(byFirst) > 0 && first[byFirst[0]] == span; byFirst = byFirst[1:] {
			c := plan[byFirst[0]]
			up[m.v.linkIndex(c.From, c.To)]++
		}
		end := clock.Never
		if span+1 < len(from) {
			end = from[span+1]
		}
		m.examineSpan(start, end, asked, up)
		for ; len(byLast) > 0 && last[byLast[0]] == span; byLast = byLast[1:] {
			c := plan[byLast[0]]
			up[m.v.linkIndex(c.From, c.To)]--
		}
	}
}

// unplanned returns the initial number of reasons for each link to be up: 1 for links
// that are not in the plan, which are always up, and 0 for the others.
func (m *contactSurvey) unplanned() []int {
	up := slices.Repeat([]int{1}, len(m.v.Mesh.Links))
	for _, c := range m.v.Mesh.Contacts {
		up[m.v.linkIndex(c.From, c.To)] = 0
	}
	return up
}

func contactStart(c world.Contact, slack schema.Duration) clock.Time {
	return max(0, c.Start-clock.Time(slack))
}

// spanStarts returns the start times of at most most spans; the first is 0.
func (m *contactSurvey) spanStarts(slack schema.Duration, most int) []clock.Time {
	from := []clock.Time{0}
	for _, c := range m.v.Mesh.Contacts {
		from = append(from, contactStart(c, slack), c.End)
	}
	end := clock.Time(m.v.Scenario.Duration)
	from = slices.DeleteFunc(from, func(t clock.Time) bool { return t > end })
	slices.Sort(from)
	from = slices.Compact(from)
	if all := len(from); all > most {
		step := (all + most - 1) / most
		for i := 0; i*step < all; i++ {
			from[i] = from[i*step]
		}
		from = from[:(all+step-1)/step]
		m.spans, m.of = len(from), all
	}
	return from
}

// spanOf returns the span that contains a time.
func spanOf(from []clock.Time, t clock.Time) int {
	i, found := slices.BinarySearch(from, t)
	if found {
		return i
	}
	return i - 1
}

// examineSpan records the senders that have a path over links that are up in the span
// start ≤ t < end.
func (m *contactSurvey) examineSpan(start, end clock.Time, asked [][]int, up []int) {
	v := m.v
	for i, demands := range asked {
		to, looked := v.sample[i], false
		for _, k := range demands {
			d, met := &v.demands[k], m.connected[demandTo{v.sample[i], k}]
			if clock.Time(d.At) >= end || clock.Time(d.Ends) < start || !slices.Contains(met, false) {
				continue
			}
			if !looked {
				v.breadthFirst(to, up, strategy.Of(v.strategy).OneHop)
				looked = true
			}
			for j, s := range d.From {
				met[j] = met[j] || v.floodHops[s] >= 0
			}
		}
	}
}

// disconnected reports whether the i-th sender of a demand never has a path to a
// destination when it sends.
func (m *contactSurvey) disconnected(k, i int, to sim.NodeID) bool {
	if m == nil {
		return false
	}
	met := m.connected[demandTo{to, k}]
	return met != nil && !met[i]
}

// warnDisconnected warns about pairs that the contact plan never connects.
func (v *Survey) warnDisconnected(r *schema.Report, t *tally, path string) {
	metric := noPathMetric(v.Scenario)
	if t.Disconnected == 0 || isIntended(v.Scenario, metric) {
		return
	}
	pairs, example := t.share(t.Disconnected, v), v.Mesh.Nodes[t.disconnectedPair[0]].ID+" → "+v.Mesh.Nodes[t.disconnectedPair[1]].ID
	if v.Scenario.Routing.Stores() {
		r.Lint("no_path_in_time", path, nil, "%s have no path in time: no sequence of contacts connects them between the start of the traffic and the end of the run; for example, %s %s", pairs, example, intendedHint(metric))
		return
	}
	note := ""
	if v.contacts.of > 0 {
		note = fmt.Sprintf("; there may be more, because the plan's %d intervals were merged into %d for this check", v.contacts.of, v.contacts.spans)
	}
	r.Lint("no_path_when_sent", path, nil, `%s have no path at any time when they send, and nodes don't store messages until the next contact; for example, %s%s; to store them, try routing.strategy = "epidemic" %s`,
		pairs, example, note, intendedHint(metric))
}
