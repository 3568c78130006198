package validate

import (
	"reflect"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/mesh/memory"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// Validate checks everything that can be known before a run, including files. It is for
// Go literals as well as for loaded scenarios, which have passed all but refuseDoubts. The error is of type
// schema.Errors and has all problems; warnings do not prevent a run.
func Validate(s *schema.Scenario) (warnings []diagnostic.Diagnostic, err error) {
	_, warnings, err = ValidMesh(s)
	return warnings, err
}

// ValidMesh is Validate for a run. It also returns the graph, which is complete if there is no
// error.
func ValidMesh(s *schema.Scenario) (m *topology.Mesh, warnings []diagnostic.Diagnostic, err error) {
	full := topology.Completed(s)
	m, r := checkAll(full, nil)
	if r.ErrorCount() == 0 {
		if full.EachFailure != nil {
			full = full.WithFailure(m.SelectedFailures(full.EachFailure)[0].Faults...)
		}
		lintOnce(full, r, m)
		LintUnnamed(full, r)
	}
	if warnings, err = r.Result(); err == nil {
		last := full.NewReport() // sorted by line, these would move the warnings that scripts read by index
		lintImplicitGrants(full, last, m)
		warnOfUnread(full, last, m)
		warnings = slices.Concat(warnings, last.Problems, full.Origin().Zeros, full.IgnoredKeys())
		warnings, err = refuseDoubts(full, m.IDs(), warnings)
	}
	return m, warnings, err
}

// Runnable is ValidMesh without the warnings and doubts, which take longer to find than the errors. If the
// graph is known, it is not made again from the scenario; otherwise known is nil.
func Runnable(s *schema.Scenario, known *topology.Mesh) (*topology.Mesh, error) {
	m, r := checkAll(topology.Completed(s), known)
	_, err := r.Result()
	return m, err
}

// checkAll finds all errors of a scenario that has its defaults.
func checkAll(s *schema.Scenario, known *topology.Mesh) (*topology.Mesh, *schema.Report) {
	r := s.NewReport()
	schema.CheckTable(r, "", reflect.ValueOf(s).Elem())
	return check(s, r, known), r
}

// Check checks everything that struct tags can't express. It skips checks that depend on
// a value with a problem. The returned graph is complete only if there are no errors.
func Check(s *schema.Scenario, r *schema.Report) *topology.Mesh {
	earlier := len(r.Problems)
	m := check(s, r, nil)
	markDefaults(r.Problems[earlier:], r.Src)
	return m
}

// check is Check with the scenario's graph, or nil if that is yet to be made.
func check(s *schema.Scenario, r *schema.Report, m *topology.Mesh) *topology.Mesh {
	if r.Skipped > 0 {
		return nil // too many problems already
	}
	if s.EachFailure != nil {
		if m == nil {
			m = topology.Sketch(s, r)
			defer topology.CheckAssumptions(s, r)
		}
		if s = checkEachFailure(s, r, m); s == nil {
			return m
		}
	}
	if len(s.Include) > 0 {
		r.Add("include", s.Include, "is supported only in scenario files")
	}
	checkAllowedWarnings(s, r)
	checkTimes(s, r)
	checkGeo(s, r)
	checkField(s, r)
	checkRadio(s, r)
	topology.CheckSamples(s, r)
	checkNodes(s, r)
	checkRouting(s, r)
	checkRegistry(s, r)
	for i := range s.Traffic {
		checkTraffic(s, r, i)
	}
	for i := range s.Faults {
		checkFault(s, r, i)
	}
	checkSession(s, r)
	checkStore(s, r)
	checkActors(s, r)
	checkKnowledge(s, r)
	for i := range s.Expects {
		checkExpect(s, r, i)
	}
	schema.CheckNames(r, "traffic", s.Traffic, func(t schema.Traffic) string { return t.Name })
	schema.CheckNames(r, "fault", s.Faults, func(f schema.Fault) string { return f.Name })
	if m == nil {
		m = topology.Sketch(s, r)
		defer topology.CheckAssumptions(s, r) // once the flow files are read too
	}
	checkReferences(s, r, m)
	return m
}

func checkTimes(s *schema.Scenario, r *schema.Report) {
	if !r.Touches("measure", "duration") && s.Measure.Warmup+s.Measure.Drain >= s.Duration {
		r.Lint("covers_run", "measure", nil, "warmup and drain cover the whole run, so no message is counted")
	}
}

// checkGeo reports a latitude without a longitude, or the reverse.
func checkGeo(s *schema.Scenario, r *schema.Report) {
	for i := range s.Nodes {
		n, path := &s.Nodes[i], schema.ElementPath("node", i)
		if (n.Lat == nil) != (n.Lon == nil) && !r.Touches(path+".lat", path+".lon") {
			given, missing := "lat", "lon"
			if n.Lat == nil {
				given, missing = missing, given
			}
			r.Add(path+"."+missing, nil, "is missing; required with %s", given)
		}
	}
}

// checkNodes reports invalid and repeated ids.
func checkNodes(s *schema.Scenario, r *schema.Report) {
	schema.CheckNames(r, "node", s.Nodes, func(n schema.Node) string { return n.ID })
	for i, n := range s.Nodes {
		key := schema.ElementPath("node", i) + ".id"
		if problem := topology.CheckID(n.ID); problem != "" && !r.Touches(key) {
			r.Add(key, n.ID, "%s", problem)
		}
		if n.Start != nil {
			checkStart(s, r, schema.ElementPath("node", i)+".start", *n.Start)
		}
	}
	checkStart(s, r, "node_defaults.start", s.NodeDefaults.Start)
}

func checkStart(s *schema.Scenario, r *schema.Report, path string, start schema.StartTime) {
	if start.Max > s.Duration && !r.Touches(path, "duration") {
		r.Lint("after_end", path, start, "is after the end of the run (%s)", schema.FormatDuration(s.Duration))
	}
}

func checkRouting(s *schema.Scenario, r *schema.Report) {
	if s.Routing.Strategy == "static" && s.Routing.File == "" && !r.Touches("routing.strategy", "routing.file") {
		r.Add("routing.file", nil, "is missing; required for the static strategy")
	}
	advertise := effective.AdvertiseInterval(s)
	if advertise < s.Routing.Hello && !r.Touches("routing.hello_interval", "routing.advertise_interval") {
		r.Add("routing.advertise_interval", advertise, "is less than hello_interval (%s)", schema.FormatDuration(s.Routing.Hello))
	}
	checkHelloKeys(s, r)
	checkPeriodic(s, r)
}

func checkHelloKeys(s *schema.Scenario, r *schema.Report) {
	routing := &s.Routing
	if effective.DeadInterval(s) < 2*routing.Hello && !r.Touches("routing.hello_interval", "routing.dead_interval") {
		r.Add("routing.dead_interval", routing.Dead, "must be at least twice hello_interval (%s)", schema.FormatDuration(routing.Hello))
	}
	if routing.SilentBreaks && !routing.Learns() && !r.Touches("routing.strategy") {
		r.Add("routing.silent_breaks", true, "needs link_state or distance_vector, because %s sends no hellos", effective.Strategy(s).Name)
	}
}

func checkRegistry(s *schema.Scenario, r *schema.Report) {
	g := &s.Registry
	if g.Expire != 0 && g.Announce != 0 && g.Expire <= g.Announce+g.Announce/10 && !r.Touches("registry.announce_interval", "registry.expire") {
		r.Lint("too_short", "registry.expire", g.Expire, "should be above announce_interval plus 10 %% (%s); otherwise peers expire before their next announcement", schema.FormatDuration(g.Announce+g.Announce/10))
	}
}

// checkTraffic checks what can be checked of an entry without the mesh.
func checkTraffic(s *schema.Scenario, r *schema.Report, i int) {
	t, path := &s.Traffic[i], schema.ElementPath("traffic", i)
	switch k := t.Kind.(type) {
	case schema.Messages:
		checkType(r, path+".type", k.Type, longestType)
	case schema.Requests:
		checkRequests(s, k, r, path)
	case schema.Handshakes, schema.Facts, schema.Claims:
		checkPeers(t, r, path)
	}
	if t.Stop != 0 && t.Start >= t.Stop && !r.Touches(path+".start", path+".stop") {
		r.Add(path+".stop", t.Stop, "must be after start (%s)", schema.FormatDuration(t.Start))
	}
	checkKeysOfKind(t, r, path)
	if _, ok := t.Kind.(schema.Reflections); ok {
		checkReflections(t, r, path)
	}
	switch {
	case t.File != "":
	case r.Touches(path+".rate", path+".interval", path+".file"):
	case t.Rate == 0 && t.RateFactor != 0:
		r.Add(path+".rate", t.RateFactor, `is a factor, which needs a table of flows in file; allowed: a frequency such as "10/s"`)
	case t.Rate == 0 && t.Interval == 0:
		r.Add(path+".rate", nil, "is missing; allowed: rate or interval")
	case t.Rate != 0 && t.Interval != 0:
		r.Add(path+".interval", t.Interval, "can't be combined with rate; remove one of them")
	}
}

// checkKeysOfKind reports keys that the entry's kind of traffic can't have.
func checkKeysOfKind(t *schema.Traffic, r *schema.Report, path string) {
	const onlyCounted = "applies only to the kinds messages, requests and reflections, not to %s"
	if t.Kind == nil {
		return
	}
	if t.Deadline != 0 && !t.Counts() {
		r.Add(path+".deadline", t.Deadline, onlyCounted, schema.KindName(t.Kind))
	}
	if t.MaxHops != 0 && !t.Counts() {
		r.Add(path+".max_hops", t.MaxHops, onlyCounted, schema.KindName(t.Kind))
	}
	if _, reflections := t.Kind.(schema.Reflections); t.Ack != nil && (reflections || !t.Counts()) {
		r.Add(path+".ack", *t.Ack, "applies only to the kinds messages and requests, not to %s", schema.KindName(t.Kind))
	}
}

// checkReflections reports destinations, which reflections can't have, and sizes that are
// too large.
func checkReflections(t *schema.Traffic, r *schema.Report, path string) {
	if t.File != "" && !r.Touches(path+".file") {
		r.Add(path+".file", t.File, "applies only to the kind messages")
	}
	if t.To.How != schema.ToRandom && t.To.How != schema.ToAll && !r.Touches(path+".to") {
		r.Add(path+".to", t.To, "can't be set for reflections, which are always broadcast; omit it or use \"*\"")
	}
	var most int64
	switch k := t.Size.Kind.(type) {
	case schema.FixedSize:
		most = k.Bytes
	case schema.UniformSize:
		most = k.Max
	case schema.ExponentialSize:
		most = k.Mean
	}
	if most > memory.MaxRecord && !r.Touches(path+".size") {
		r.Add(path+".size", t.Size, "is too large for a reflection; allowed: up to %d bytes", memory.MaxRecord)
	}
}

// checkPeers reports broadcasts and flow files for kinds that address one peer at a time.
func checkPeers(t *schema.Traffic, r *schema.Report, path string) {
	if t.To.How == schema.ToAll && !r.Touches(path+".to") {
		r.Add(path+".to", t.To, "is a broadcast; allowed with %s: ids, \"random\", \"each\"", schema.KindName(t.Kind))
	}
	if t.File != "" && !r.Touches(path+".file") {
		r.Add(path+".file", t.File, "applies only to the kind messages; allowed with %s: from, to and arrivals", schema.KindName(t.Kind))
	}
}

// longestType is the maximum length of a message type.
const longestType = 64

// checkType reports an invalid message type.
func checkType(r *schema.Report, key, typ string, longest int) {
	if (typ == "" || len(typ) > longest || strings.ContainsFunc(typ, func(c rune) bool { return c <= ' ' || c > '~' })) && !r.Touches(key) {
		r.Add(key, typ, "is not a valid message type; allowed: 1 … %d printable ASCII characters without spaces", longest)
	}
}

func checkFault(s *schema.Scenario, r *schema.Report, i int) {
	f, path := &s.Faults[i], schema.ElementPath("fault", i)
	if f.Until != 0 && f.At >= f.Until && !r.Touches(path+".at", path+".until") {
		r.Add(path+".until", f.Until, "must be after at (%s)", schema.FormatDuration(f.At))
	}
	if _, ok := f.Kind.(schema.Swizzle); ok && f.Until == 0 && !r.Touches(path+".until") {
		r.Add(path+".until", nil, "is missing; required for a swizzle, which restores all its links by that time")
	}
	f.CheckSpans(r, path)
	checkEvery(s, r, path, f)
	checkParallel(r, path, f)
}

// checkEvery checks a fault that recurs.
func checkEvery(s *schema.Scenario, r *schema.Report, path string, f *schema.Fault) {
	key := path + ".every"
	switch lasts := f.Until - f.At; {
	case f.Every == 0 || r.Touches(key, path+".at", path+".until", "duration"):
	case schema.RecursByItself(f.Kind):
		r.Add(key, f.Every, "does not apply to kind %s, which is already intermittent", schema.KindName(f.Kind))
	case f.Until == 0:
		r.Add(path+".until", nil, "is missing; required for a recurring fault")
	case f.Every <= lasts:
		r.Add(key, f.Every, "must be longer than the fault (%s)", schema.FormatDuration(lasts))
	case f.Recurrences(s.Duration) >= schema.MaxOutages:
		r.Add(key, f.Every, "repeats the fault more than %d times; use a longer period", schema.MaxOutages)
	case f.At <= s.Duration && f.Recurrences(s.Duration) == 0:
		r.Lint("never_recurs", key, f.Every, "is too long for the run (%s), so the fault never recurs", schema.FormatDuration(s.Duration))
	}
}

// checkFlowEnds checks the nodes of a traffic entry. If a row of a table gave the entry, that row gets the blame.
func checkFlowEnds(s *schema.Scenario, r *schema.Report, m *topology.Mesh, path string, t *schema.Traffic) {
	first := len(r.Problems)
	checkSources(m, r, path+".from", t.From)
	firstOfTarget := len(r.Problems)
	checkTarget(m, r, path+".to", t)
	done := s.Origin().Completion
	if done == nil || done.FlowRows[t.Name].Line == 0 {
		return
	}
	for i := first; i < len(r.Problems); i++ {
		if p := &r.Problems[i]; !p.Warning {
			p.File, p.Line, p.Key = done.FlowRows[t.Name].File, done.FlowRows[t.Name].Line, "source"
			if i >= firstOfTarget {
				p.Key = "destination"
			}
		}
	}
}

// checkReferences checks everything that refers to nodes and links.
func checkReferences(s *schema.Scenario, r *schema.Report, m *topology.Mesh) {
	checkAdversaryNodes(s, r, m) // first, since they define the node sets
	for i := range s.Traffic {
		t, path := &s.Traffic[i], schema.ElementPath("traffic", i)
		checkFlowEnds(s, r, m, path, t)
		if !r.Touches(path + ".file") {
			topology.ReadFlows(s, r, m, i)
		}
	}
	for i := range s.Faults {
		if s.Faults[i].Kind != nil {
			checkFaultKind(s.Faults[i].Kind, r, schema.ElementPath("fault", i), m)
		}
	}
	checkActorNodes(s, r, m)
	checkFactNodes(s, r, m)
	checkAnchors(s, r, m)
	checkPrograms(s, r, m)
	checkForwarders(s, r, m)
	checkOutageCount(s, r, m)
	checkFuzz(s, r, m)
	if !r.Touches("routing.file") {
		topology.ReadRoutes(s, r, m)
	}
	checkExpressions(s, r, m)
}

func checkSources(m *topology.Mesh, r *schema.Report, path string, set schema.NodeSet) {
	m.CheckNames(r, path, set.Names())
	m.CheckNotEmpty(r, path, set.Names())
}

func checkTarget(m *topology.Mesh, r *schema.Report, path string, t *schema.Traffic) {
	if len(m.Nodes) < 2 && !m.NodesOpen && t.Target().How != schema.ToAll && t.File == "" && !r.Touches(path) {
		r.Add(path, t.To, "requires at least two nodes")
		return
	}
	known := len(r.Problems)
	m.CheckIDs(r, path, t.To.IDs)
	if len(t.To.IDs) == 1 && len(r.Problems) > known && m.Ambiguity(t.To.IDs[0]) == "" { // a single unknown name may be a guess at a keyword
		r.Problems[known].Message += "; allowed: " + allowedTargets(t)
	}
	m.CheckNotEmpty(r, path, t.To.IDs)
	if to := m.Named(t.To.IDs); len(t.To.IDs) == 1 && len(t.From.IDs) == 1 && len(to) == 1 && slices.Equal(to, m.Named(t.From.IDs)) {
		r.Add(path, t.To, "is the source itself")
	}
}

// allowedTargets lists the values of a traffic entry's key to.
func allowedTargets(t *schema.Traffic) string {
	const unicast = `ids, "honest", "adversaries", "random", "each"`
	const broadcast = `"*" (a broadcast)`
	switch t.Kind.(type) {
	case schema.Reflections:
		return broadcast
	case schema.Handshakes, schema.Facts, schema.Claims:
		return unicast
	}
	return unicast + ", " + broadcast
}

// Warnings returns the warnings of Validate.
func Warnings(s *schema.Scenario) []diagnostic.Diagnostic {
	warnings, _ := Validate(s)
	return warnings
}

// checkOutageCount reports faults with too many random outages, if nothing else is wrong.
func checkOutageCount(s *schema.Scenario, r *schema.Report, m *topology.Mesh) {
	if m.NodesOpen || m.LinksOpen || r.Touches("fault", "duration", "seed") {
		return
	}
	if _, crowded := assemble.DrawFaults(s, m); crowded >= 0 {
		r.Add(schema.ElementPath("fault", crowded), nil, "%s", assemble.TooManyOutages)
	}
}
