package expect

import (
	"reflect"
	"slices"
	"strings"
	"time"

	"meshsim/trace"
	"meshsim/trace/metricdef"
	"meshsim/trace/observe"
)

// allRoots makes index register every metric.
const allRoots = ""

// index registers the metrics below a top-level name, unless it has done so before. They are those of a run with
// these traffic classes and flows. The numbers of flows are those of parts, see parts.go.
func (m *metrics) index(root string, classes, flows []string) {
	if m.byPath == nil {
		m.byPath = map[string]*metric{}
		m.inGroup = map[string][]string{}
		m.sum.Drops = map[string]int64{}
	}
	isIndexed := func(key string) bool { return slices.Contains(m.inGroup[""], key) }
	if isIndexed(root) {
		return
	}
	for field, value := range reflect.ValueOf(&m.sum).Elem().Fields() {
		key := keyOf(field)
		if (root == allRoots || root == key) && !isIndexed(key) {
			m.register("", field, value, nil)
			m.complete(key, classes, flows)
		}
	}
}

// complete adds what the summary's type doesn't say about the metrics below a top-level name.
func (m *metrics) complete(root string, classes, flows []string) {
	s := &m.sum
	switch root {
	case "traffic":
		m.completeTraffic(classes, flows)
	case "drops":
		for _, r := range trace.Reasons() {
			reason, last := r.String(), new(box[float64])
			m.group("drops", reason)
			m.byPath[join("drops", reason)] = &metric{path: join("drops", reason), get: func() any { return last.of(float64(s.Drops[reason])) }}
		}
		m.boundUnfollowedDrops()
	case "control_bytes":
		for _, group := range observe.ControlGroups() {
			last := new(box[float64])
			m.leaf("control_bytes", group, &metric{get: func() any { return last.of(float64(s.ControlBytes[group])) }})
		}
	case "handshakes":
		m.boundCount("handshakes.failed", "overdue handshakes", func() int64 { return s.Handshakes.Overdue })
	case "trust":
		m.guardTrust()
		m.boundTimes("trust.distrust_ns", "honest nodes that have not blocked a liar yet", &s.Trust.DistrustNS, false)
	case "claims":
		m.byPath["claims.decided_ratio"].over(&s.Claims.Due, "no claim for an honest node was received, overdue or unsent")
		m.guardLatency("claims.decision_ns", &s.Claims.DecisionNS.Count, "no claim was decided")
		m.guardLatency("claims.send_to_decision_ns", &s.Claims.SendToDecisionNS.Count, "no claim was decided")
		m.boundCount("claims.lost", "overdue claims", func() int64 { return overdueInFlight(&s.Claims) })
		m.boundTimes("claims.decision_ns", "undecided claims", &s.Claims.DecisionNS, false)
		m.boundTimes("claims.send_to_decision_ns", "undecided claims", &s.Claims.SendToDecisionNS, false)
	case "sessions":
		m.byPath["sessions.fairness"].over(&s.Traffic.Delivered, noneDelivered)
		m.byPath["sessions.fairness"].sessions = &s.Sessions.Opened
		m.boundCount("sessions.lost", "messages stalled in sessions", func() int64 { return s.Sessions.Stalled })
	case "memory":
		m.byPath["memory.completeness"].over(&s.Memory.Records, "no record was created")
		m.guardLatency("memory.sync_latency_ns", &s.Memory.SyncLatencyNS.Count, "no node had to catch up")
		m.boundTimes("memory.sync_latency_ns", "nodes that have not caught up yet", &s.Memory.SyncLatencyNS, false)
	case "store":
		m.byPath["store.transfers_per_message"].over(&s.Traffic.Sent, "no message was sent")
		m.byPath["store.overhead_ratio"].over(&s.Traffic.Delivered, noneDelivered)
	case "mobility":
		m.guardMobility()
	case "radio":
		m.guardRadio()
	}
}

func (m *metrics) completeTraffic(classes, flows []string) {
	delivery, c := m.byPath["traffic.connected.delivery_ratio"], &m.sum.Traffic.Connected
	delivery.over(&c.Expected, "no message was expected between connected honest nodes")
	delivery.minus = &c.Undecided
	m.causes("traffic", &m.sum.Traffic.ClassSummary, nil)
	all := slices.DeleteFunc(slices.Clone(m.inGroup["traffic"]), func(key string) bool { return key == "connected" })
	m.group("traffic", "flows")
	if len(flows) > 0 {
		m.inGroup["traffic.flows"] = slices.Clip(flows) // group would search the list for each flow
	}
	m.group("traffic", "classes")
	m.group("traffic", honest)
	m.inGroup["traffic.honest"] = append(slices.Clip(all), "flows", "classes")
	m.inGroup["traffic.honest.flows"], m.inGroup["traffic.honest.classes"] = flows, classes
	for _, group := range []string{"traffic.flows", "traffic.honest.flows", "traffic.honest.classes"} {
		for _, name := range m.inGroup[group] {
			m.inGroup[join(group, name)] = all
		}
	}
	for _, class := range classes {
		m.addCopy("traffic.classes", class, func(t *trace.TrafficSummary) trace.ClassSummary { return t.Classes[class] })
	}
}

// guardMobility leaves the mobility metrics undefined outside a field.
func (m *metrics) guardMobility() {
	m.each("mobility", func(_ string, l *metric) {
		l.over(&m.inField, "the topology is not a field")
		l.atEnd = true
	})
	m.guardLatency("mobility.contact_ns", m.byPath["mobility.contacts"].at.(*int64), "no two nodes of a field were in contact")
}

// guardRadio leaves the ratios of the channel undefined while it is silent.
func (m *metrics) guardRadio() {
	i := slices.IndexFunc(m.optional, func(g optionalGroup) bool { return g.key == "radio" })
	r := m.optional[i].copy.Addr().Interface().(*trace.RadioSummary)
	m.byPath["radio.frames_per_message"].over(&m.sum.Traffic.Sent, "no message was sent")
	m.byPath["radio.collision_ratio"].over(&r.Heard, noneHeard)
	m.guardLatency("radio.wait_ns", &r.WaitNS.Count, noFrame)
	m.boundTimes("radio.wait_ns", "packets that still wait for a radio", &r.WaitNS, true)
	m.byPath["radio.worst_hour_duty"].bound = &bound{
		work:  "minutes missing from a full hour",
		count: func() int64 { return int64((r.HourLeft + time.Minute - 1) / time.Minute) },
		limits: func(float64) (lo, hi float64) {
			return r.WorstHourDuty, r.WorstHourDuty + float64(r.HourLeft)/float64(time.Hour)
		},
	}
}

// guardTrust sets the denominators of the metrics of trust.
func (m *metrics) guardTrust() {
	t := &m.sum.Trust
	m.guardLatency("trust.distrust_ns", &t.DistrustNS.Count, "no liar was blocked")
	m.byPath["trust.converged_at_ns"].over(&m.settled, "trust did not converge")
	m.byPath["trust.converged_at_ns"].atEnd = true
	eclipse, falsePositives := m.byPath["trust.eclipse_ratio"], m.byPath["trust.false_positive_ratio"]
	eclipse.over(&t.Levels.Trusted, "no running honest node trusts a peer")
	eclipse.plus = &t.TrustedLiars
	falsePositives.over(&t.Met, noHonestHandshake)
	falsePositives.plus = &t.FalseBlocked
	for _, path := range []string{"trust.detection_ratio", "trust.exposed_ratio"} {
		m.byPath[path].over(&t.AttackerPairs, "there is no adversary, or no honest node is running")
	}
	m.byPath["trust.trusted_ratio"].over(&t.RunningPairs, "fewer than two honest nodes are running")
}

// addCopy registers the metrics of a summary that has no fixed address.
func (m *metrics) addCopy(group, name string, of func(*trace.TrafficSummary) trace.ClassSummary) {
	c, path := &classCopy{name: name, of: of}, join(group, name)
	m.group(group, name)
	m.walk(path, reflect.ValueOf(&c.sum).Elem(), c)
	m.causes(path, &c.sum, c)
}

// walk registers the numbers below v.
func (m *metrics) walk(path string, v reflect.Value, class *classCopy) {
	for i := range v.NumField() {
		m.register(path, v.Type().Field(i), v.Field(i), class)
	}
	if c, ok := v.Addr().Interface().(*trace.ClassSummary); ok {
		m.guard(path, c)
		m.boundTraffic(path, c)
	}
}

func keyOf(field reflect.StructField) string {
	key, _, _ := strings.Cut(field.Tag.Get("json"), ",")
	return key
}

// register registers the numbers in one field of the group at path.
func (m *metrics) register(path string, t reflect.StructField, field reflect.Value, class *classCopy) {
	if t.Anonymous {
		m.walk(path, field, class)
		return
	}
	if !t.IsExported() || t.Tag.Get("expr") == "-" {
		return // not available in expressions
	}
	key := keyOf(t)
	switch p := field.Addr().Interface().(type) {
	case *int64:
		last := new(box[float64])
		m.leaf(path, key, &metric{at: p, class: class, get: func() any { return last.of(float64(*p)) }})
	case *float64:
		last := new(box[float64])
		m.leaf(path, key, &metric{at: p, class: class, get: func() any { return last.of(*p) }})
	case *bool:
		m.leaf(path, key, &metric{at: p, hindsight: true})
	default:
		if field.Kind() == reflect.Map && key != "drops" && key != "control_bytes" {
			return // see completeTraffic
		}
		m.group(path, key)
		if field.Kind() == reflect.Pointer {
			g := optionalGroup{key, field, reflect.New(t.Type.Elem()).Elem()}
			m.optional, field = append(m.optional, g), g.copy
		}
		if field.Kind() == reflect.Struct {
			m.walk(join(path, key), field, class)
		}
	}
}

// leaf registers a metric. Its unit follows from its name and range.
func (m *metrics) leaf(path, key string, l *metric) {
	m.group(path, key)
	inLatency := strings.HasSuffix(path, "_ns") // field of a LatencySummary
	l.latency, l.path = inLatency, join(path, key)
	m.byPath[l.path] = l
	l.atEnd = strings.HasSuffix(path, ".waiting") || key == "out_of_hops"
	if l.class != nil {
		l.path = "traffic" + strings.TrimPrefix(l.path, join("traffic.classes", l.class.name))
	}
	switch {
	case strings.HasSuffix(key, "_ns"), inLatency && key != "count" && key != "censored":
		l.unit = duration
	case metricdef.Of(l.path).Range == metricdef.Fraction:
		l.unit = ratio
	}
}

// guard sets the denominators of the ratios of a class.
func (m *metrics) guard(path string, c *trace.ClassSummary) {
	delivery := m.byPath[join(path, "delivery_ratio")]
	delivery.over(&c.Expected, noneExpected)
	delivery.minus = &c.Undecided
	availability := m.byPath[join(path, "availability")]
	availability.over(&c.Due, "no message was due")
	availability.minus = &c.Undecided
	loss := m.byPath[join(path, "loss")]
	loss.over(&c.Delivered, "no message was delivered or lost")
	loss.plus = &c.Lost
	m.guardLatency(join(path, "latency_ns"), &c.LatencyNS.Count, noneDelivered)
	m.guardLatency(join(path, "requests.round_trip_ns"), &c.Requests.RoundTripNS.Count, "no request was answered")
	for _, key := range []string{"mean", "max"} {
		m.byPath[join(path, "hops."+key)].over(&c.Delivered, noneDelivered)
	}
}

// guardLatency marks latencies as undefined without a sample.
func (m *metrics) guardLatency(path string, count *int64, none string) {
	for _, key := range []string{"min", "mean", "p50", "p95", "p99", "max"} {
		m.byPath[join(path, key)].over(count, none)
	}
}

// causes registers the losses by cause, and links all metrics below path to their summary.
func (m *metrics) causes(path string, c *trace.ClassSummary, class *classCopy) {
	for _, function := range timeFunctions {
		m.group(path, function)
		m.group(join(path, function), "…")
	}
	for _, cause := range trace.LossCauses() {
		last := new(box[float64])
		get := func() any { return last.of(float64(c.LostBy.Of(cause))) }
		m.leaf(join(path, "lost_by"), cause.String(), &metric{class: class, get: get})
	}
	m.each(path, func(_ string, l *metric) { l.messages = c })
	m.boundUnfollowed(path, c)
}

// each calls f for the metrics in a group and below it, in the order of their registration.
func (m *metrics) each(group string, f func(name string, l *metric)) {
	for _, key := range m.inGroup[group] {
		name := join(group, key)
		if l := m.byPath[name]; l != nil {
			f(name, l)
		} else {
			m.each(name, f)
		}
	}
}

func (m *metrics) group(path, key string) {
	if !slices.Contains(m.inGroup[path], key) {
		m.inGroup[path] = append(m.inGroup[path], key)
	}
}
