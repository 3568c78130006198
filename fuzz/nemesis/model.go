package nemesis

import (
	"cmp"
	"errors"
	"slices"
	"sync"
	"time"

	"meshsim/internal/protocol/forwarding"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/hosting/cmdspec"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// Model is the fault model of a scenario, with its defaults applied.
type Model struct {
	HealBy time.Duration

	// Generated faults lie between From and Until: in the measured window, and not after HealBy.
	// If HealBy is within the warm-up, so are the faults. An empty window is ignored.
	From, Until time.Duration

	scenario *schema.Scenario // as given

	mesh    *scenarios.Mesh
	graph   func() *forwarding.Graph // of the mesh
	kinds   []kind
	hostOf  func(id string) (program, table string)
	hasDisk func(id string) bool
	maxDown int
	spare   []sim.NodeID
	end     time.Duration  // of the run
	faults  []schema.Fault // the scenario's, with their random choices resolved
	late    []outage       // of the nodes that start after time 0

	// Clients are no part of a quorum, so they don't count towards maxDown.
	clients      map[sim.NodeID]bool
	crashClients bool

	lacksDisks bool // a requested kind needs private disks, and no node has one
}

// outage is an interval in which a node is crashed, paused or not yet started.
type outage struct {
	node      sim.NodeID
	at, until time.Duration
}

// NewModel returns the model of a scenario. It depends on the seed if the topology or a fault is
// random.
func NewModel(given *schema.Scenario) (*Model, error) {
	s, err := assemble.Resolved(given)
	if err != nil {
		return nil, err
	}
	mesh, err := topology.New(s)
	if err != nil {
		return nil, err
	}
	table := cmp.Or(s.Fuzz, &schema.Fuzz{})
	names, err := schema.FuzzKinds(table.Kinds)
	if err != nil {
		return nil, err
	}
	from, to := s.Measure.Warmup, s.Duration-s.Measure.Drain
	if from >= to { // no message is measured, but other checks still apply
		from, to = 0, s.Duration
	}
	healBy := cmp.Or(table.HealBy, from+max(1, (to-from)*3/5))
	if healBy <= from { // the scenario measures only what follows the faults
		from = 0
	}
	hasHosts, clients := assemble.HasHosts(s), clientsOf(s, mesh)
	m := &Model{
		HealBy:  healBy,
		From:    from,
		Until:   min(healBy, to),
		mesh:    mesh,
		graph:   sync.OnceValue(func() *forwarding.Graph { return topology.Forwarding(given.WithDefaults(), mesh) }),
		kinds:   without(kinds, func(k kind) bool { return !slices.Contains(names, k.name) || k.needsHosts && !hasHosts }),
		hostOf:  assemble.HostIndex(s),
		hasDisk: assemble.DiskIndex(s),
		maxDown: cmp.Or(int(table.MaxDown), max(1, (len(mesh.Primary())-len(clients)-1)/2)),
		spare:   mesh.Named(table.Spare),
		end:     s.Duration,
		faults:  s.Faults,

		scenario:     given,
		clients:      clients,
		crashClients: table.CrashClients,
	}
	if !slices.ContainsFunc(mesh.IDsOf(mesh.Primary()), m.hasDisk) {
		m.lacksDisks = slices.ContainsFunc(m.kinds, func(k kind) bool { return k.needsDisks })
	}
	starts := map[string]*schema.StartTime{}
	for _, n := range s.Nodes {
		starts[n.ID] = n.Start
	}
	for _, node := range mesh.Primary() {
		if latest := cmp.Or(starts[mesh.Nodes[node].ID], &s.NodeDefaults.Start).Max; latest > 0 && !clients[node] {
			m.late = append(m.late, outage{node, 0, latest})
		}
	}
	return m, nil
}

func clientsOf(s *schema.Scenario, mesh *scenarios.Mesh) map[sim.NodeID]bool {
	clients, specOf := map[sim.NodeID]bool{}, cmdspec.Index(s)
	for _, node := range mesh.Primary() {
		if specOf(mesh.Nodes[node].ID).IsClient() {
			clients[node] = true
		}
	}
	return clients
}

// mayCrash reports whether generated crashes and disk faults may hit a node that isn't spared.
func (m *Model) mayCrash(node sim.NodeID) bool { return m.crashClients || !m.clients[node] }

// CheckRoom returns an error if the requested faults can't be generated.
func (m *Model) CheckRoom() error {
	if m.lacksDisks {
		return errors.New(`the fault kind disk needs a host program with disk = "private", and no node has one`)
	}
	if len(m.kinds) == 0 {
		return errors.New("the requested kinds of faults need host programs, and no node has one")
	}
	return nil
}

// Kinds returns the names of the kinds of faults that the model allows.
func (m *Model) Kinds() (names []string) {
	for _, k := range m.kinds {
		names = append(names, k.name)
	}
	return names
}

func (m *Model) isHost(node sim.NodeID) bool {
	program, _ := m.hostOf(m.mesh.Nodes[node].ID)
	return program != ""
}

// span is the time available for faults, which also scales their lengths.
func (m *Model) span() time.Duration { return m.Until - m.From }

// Violation is a fault that breaks the limit in one key of [fuzz], or a rule of cutViolations.
type Violation struct{ Fault, Key string }

// Violations lists how the scenario's faults break the model. Its own faults may do so; generated
// ones may not, except that every permanent cut is listed.
func (m *Model) Violations() (all []Violation) {
	down := m.allOutages(m.faults)
	for _, f := range m.faults {
		for _, key := range m.broken(f, down) {
			all = append(all, Violation{Fault: f.Name, Key: key})
		}
	}
	return append(all, m.cutViolations()...)
}

// broken returns the keys whose limits a fault breaks, given the outages of all faults including it.
func (m *Model) broken(f schema.Fault, down []outage) (keys []string) {
	isOfKind := func(k kind) bool { return k.is(f.Kind) && (k.name != permanentCut || f.Until == 0) }
	if !slices.ContainsFunc(m.kinds, isOfKind) {
		keys = append(keys, "kinds")
	}
	healed := f.Until
	if clog, ok := f.Kind.(schema.Clog); ok {
		healed += clog.Delay // when its last packet is no longer delayed
	}
	permanent := f.Until == 0 && slices.ContainsFunc(m.kinds, func(k kind) bool { return k.permanent && k.is(f.Kind) })
	if permanent {
		healed = f.At
	}
	if f.Until == 0 && !permanent || f.Every != 0 || healed > m.HealBy {
		return append(keys, "heal_by")
	}
	if len(m.outages(f)) > 0 && mostDown(down, f.At, cmp.Or(f.Until, m.end+1)) > m.maxDown {
		keys = append(keys, "max_down")
	}
	return keys
}

// mostDown returns the largest number of nodes that are down at once in [from, to).
func mostDown(down []outage, from, to time.Duration) (most int) {
	type change struct {
		at    time.Duration
		node  sim.NodeID
		delta int
	}
	var changes []change
	for _, o := range down {
		if o.at < to && o.until > from {
			changes = append(changes, change{max(o.at, from), o.node, 1}, change{o.until, o.node, -1})
		}
	}
	slices.SortFunc(changes, func(a, b change) int { return cmp.Or(cmp.Compare(a.at, b.at), a.delta-b.delta) })
	open := map[sim.NodeID]int{}
	for _, c := range changes {
		if open[c.node] += c.delta; open[c.node] == 0 {
			delete(open, c.node)
		}
		most = max(most, len(open))
	}
	return most
}

func (m *Model) allOutages(faults []schema.Fault) []outage {
	all := slices.Clone(m.late)
	for _, f := range faults {
		all = append(all, m.outages(f)...)
	}
	return all
}

// outages returns the intervals in which a resolved fault takes nodes other than clients down.
func (m *Model) outages(f schema.Fault) (all []outage) {
	until := cmp.Or(f.Until, m.end+1)
	if churn, ok := f.Kind.(schema.Churn); ok {
		for _, o := range churn.Outages {
			if node, _ := m.mesh.Lookup(o.Node); !m.clients[node] {
				all = append(all, outage{node, o.At, cmp.Or(o.Until, until)})
			}
		}
	}
	if impact := schema.ImpactOf(f.Kind); impact != schema.NodesDown && impact != schema.NodesPaused && !is[schema.NodeCrash](f.Kind) {
		return all
	}
	targets, _ := m.mesh.Targets(f.Kind) // the scenario is valid
	for i := range time.Duration(f.Recurrences(m.end) + 1) {
		for _, node := range targets.Nodes {
			if !m.clients[node] {
				all = append(all, outage{node, f.At + i*f.Every, until + i*f.Every})
			}
		}
	}
	return all
}
