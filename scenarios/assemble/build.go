package assemble

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/internal/diagnostic"
	"meshsim/internal/protocol/datagram"
	"meshsim/mesh"
	"meshsim/netmodel"
	"meshsim/netmodel/earliest"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/hosting/cmdspec"
	"meshsim/scenarios/program"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/observe"
)

// Builder turns a scenario into the configuration of a world.
type Builder struct {
	Scenario   *schema.Scenario // with its defaults
	Options    Options
	Mesh       *topology.Mesh
	Faults     []world.Fault
	next       [][]sim.NodeID        // next hops of the static strategy, by node and destination
	shortest   *mesh.SinglePath      // the latest policy of shortest_path
	meets      *bool                 // see Meets; nil: not known yet
	knownMedia *media                // see media; nil: not known yet
	peers      []mesh.Peer           // all peers; shared by all registries
	behaviour  [][]*schema.Adversary // the entries of each node; nil if it is honest
	deceptions []mesh.Deceptions     // by node, across restarts

	TimedFaults []schema.Fault // from which Faults are made; see Mesh.TimedFaults

	hasZeroBeta bool // see Notes

	coalition  []sim.NodeID // see colluders
	sinkholes  []sim.NodeID
	facts      *mesh.Facts    // facts and sources
	agent      mesh.AgentLoop // application of every node
	requests   []string       // message types that agent answers, sorted
	Sum        string         // SHA-256 of the scenario; "" with Options.OutcomeOnly
	sessionMTU int64          // see SessionMTU
	Warnings   []diagnostic.Diagnostic
	wire       *mesh.Codec   // writes envelopes and CIP messages
	clocks     []clock.Clock // by node, without the faults that set them
	Programs   *program.Set  // programs of nodes; nil: none
	custom     []customNode  // by node
	datagrams  *datagram.Log // nil unless code can use sockets
	hosts      []nodeHost    // by node; nil if there are none
	hostsShare any           // see hostPeers.Shared
	hostMTU    int64
	runHosts   Hosts // set by StartHosts

	// NewCommand returns the host of a node with the key command. Package run sets it.
	NewCommand func(world.NodeEnv, HostRun) Host

	hopLimit    func(*mesh.Envelope) int // nil if routing.max_hops holds for all envelopes
	entryOfFlow map[trace.Flow]int       // see entryOf

	// IgnoredBlock means that a built-in node has received a mesh.Block that it can't enforce.
	IgnoredBlock bool

	// World is the world of the run, once it exists.
	World   *world.World
	params  nodeParams
	ranking sim.Ranking // decides ties between nodes

	plan       *earliest.Plan               // for contact_graph; nil until a node needs it
	storeSizes map[string]*schema.QueueSize // by node id; nil until a store is built
	directions map[topology.Ends]direction  // what stores know of links; filled as they ask
	paced      bool                         // some link of plan has a limited rate
	ratesVary  bool                         // some link follows a recorded profile
	linkMTUs   map[[2]sim.NodeID]int64      // likewise, by link

	sharedNames []string // see userEnv

	ContactMistakes *mesh.ContactMistakes // nil unless users' code runs among changing contacts
}

// NewBuilder returns the builder for a valid scenario and its graph.
func NewBuilder(s *schema.Scenario, m *topology.Mesh, o Options, warnings []diagnostic.Diagnostic) (*Builder, error) {
	full, err := resolveFaults(s.WithDefaults(), m)
	if err != nil {
		return nil, err
	}
	b := &Builder{Scenario: full, Options: o.withCodeOf(s), Mesh: m, Warnings: warnings, ranking: m.Ranking(full), sessionMTU: SessionMTU(full, m)}
	names := make([]string, len(m.Nodes))
	for i, n := range m.Nodes {
		names[i] = n.ID
		b.peers = append(b.peers, mesh.Peer{
			ID: sim.NodeID(i), Name: n.ID, Address: n.Address, Capabilities: n.Capabilities, Kind: mesh.PeerKind(n.Kind),
		})
	}
	b.custom, b.datagrams = make([]customNode, len(m.Nodes)), newDatagramLog(b.Scenario)
	b.readAdversaries()
	b.readRequests()
	b.readHopLimits()
	b.readFacts()
	b.readParams()
	b.wire = mesh.NewCodec(names, full.Epoch)
	if !o.OutcomeOnly {
		if b.Sum, err = SHA256(full); err != nil {
			return nil, err
		}
	}
	if err := b.readPrograms(); err != nil {
		return nil, err
	}
	if err := b.readRoutes(); err != nil {
		return nil, err
	}
	return b, b.readFaults()
}

func (b *Builder) readRoutes() error {
	routes, err := topology.Routes(b.Scenario, b.Mesh)
	if err != nil {
		return err
	}
	n := len(b.Mesh.Nodes)
	if b.Scenario.Routing.File == "" {
		return nil
	}
	b.next = make([][]sim.NodeID, n)
	for i := range b.next {
		b.next[i] = slices.Repeat([]sim.NodeID{sim.NoNode}, n)
	}
	for _, r := range routes {
		b.next[r.Node][r.Destination] = r.Next
	}
	return nil
}

func (b *Builder) readFaults() error {
	b.TimedFaults = b.Mesh.TimedFaults(b.Scenario)
	for _, f := range b.TimedFaults {
		fault, err := FaultOf(b.Mesh, &f)
		if err != nil {
			return err
		}
		fault.Command = cmdspec.Upgrade(f)
		b.Faults = append(b.Faults, fault)
		for range f.Recurrences(b.Scenario.Duration) {
			fault = later(fault, f.Every)
			b.Faults = append(b.Faults, fault)
		}
	}
	return nil
}

// later returns a fault that has an end, shifted in time.
func later(f world.Fault, by time.Duration) world.Fault {
	f.At, f.Until, f.Outages = f.At.Add(by), f.Until.Add(by), slices.Clone(f.Outages)
	for i := range f.Outages {
		o := &f.Outages[i]
		o.At, o.Until = o.At.Add(by), o.Until.Add(by)
	}
	return f
}

// Config returns the configuration of the world that the scenario describes.
func (b *Builder) Config() (world.Config, error) {
	s := b.Scenario
	_, maxHops := HopLimits(s)
	c := world.Config{
		Seed:         s.Seed,
		Duration:     clock.Time(s.Duration),
		RandomTies:   s.RandomTies(),
		MaxHops:      maxHops,
		HopLimit:     b.forwardingLimit(),
		SeenMax:      int(s.Routing.SeenMax),
		Dishonest:    Dishonest(s, b.Mesh),
		MayCutOff:    mayCutOff(s, b.Mesh),
		LastTakeover: lastTakeover(b.TimedFaults),
		Metric:       effective.Metric(s),
		RouteEvents:  effective.Strategy(s).Name == "shortest_path",
		Meets:        b.Meets() || b.Programs != nil,
		Anchors:      b.allAnchors(),
		KnowsAny:     b.knowsAny,
		Quorum:       int(s.Trust.Quorum),
		Claims:       b.HasClaims() || b.Programs != nil,
		Warners:      int(s.Trust.Warners),
		Strikes:      int(s.Trust.Strikes),
		TrustModel:   s.Trust.Model == "beta" || b.Options.NewTrust != nil,
		Sessions:     s.Session.Enabled,
		LoopFree:     s.Routing.Strategy == "distance_vector",
		Sinkholes:    b.sinkholes,
		NoDigest:     b.Options.NoDigest && b.Options.Trace == nil,
		UniqueIDs:    b.Options.Code().IsZero() && b.Programs == nil,
		Metrics: observe.MetricsConfig{
			Records: b.sharedMemory().Limit, Settle: max(s.Trust.Settle, s.Trust.MinAge),
			Grace:        time.Duration(min(s.Trust.Settle, s.Duration/10)),
			Unverifiable: b.unverifiable(),
			Forecast:     b.forecastTrust,
			RestartsEnd:  !slices.ContainsFunc(s.Faults, b.keepsErasingState),
			From:         clock.Time(s.Measure.Warmup), To: clock.Time(s.Duration - s.Measure.Drain), Classes: b.classes(), Entries: b.entries(),
		},
	}
	c.Metrics.CutOff, c.Metrics.Field = b.cutOff(), b.fieldContacts()
	b.describePaths(&c.Metrics)
	c.Metrics.PlansWithinLimit = s.Routing.Strategy == "contact_graph" && maxHops < len(b.Mesh.Nodes)-1
	if s.Wire.Signatures == string(mesh.Ed25519) {
		c.Signatures = b.wire
	}
	if b.Programs != nil || b.hosts != nil {
		c.OnDown = b.nodeDown
	}
	c.KeepsKey = b.keepsKey
	c.MaxInFlight = b.maxInFlight()
	b.readCustom(&c)
	b.readRadios(&c)
	var err error
	if c.Nodes, err = b.nodeSpecs(); err != nil {
		return c, err
	}
	c.Metrics.Liars = b.delayToFirstLie(b.liars()) // needs the clocks of the nodes
	c.Metrics.Stores = b.storeLimits()             // likewise
	c.MinAge = b.checkedMinAge()                   // likewise
	c.Metrics.Stopped = b.stoppedAdversaries(c.Metrics.Liars, c.Metrics.Graph)
	c.Metrics.HopLimit.IsCut = b.isCut(c.Metrics.Graph, c.Nodes)
	c.Links = make([]netmodel.LinkSpec, len(b.Mesh.Links))
	for i := range b.Mesh.Links {
		if c.Links[i], err = b.Link(&b.Mesh.Links[i]); err != nil {
			return c, err
		}
	}
	c.Sources, err = b.eventSources()
	return c, err
}

// eventSources returns everything that schedules events, in the order in which simultaneous ones happen.
func (b *Builder) eventSources() (all []world.Source, err error) {
	if contacts := b.contacts(); len(contacts.Plan) > 0 { // first, so that at equal times contacts change before faults do
		all = append(all, contacts)
	}
	if len(b.Faults) > 0 && !b.Options.WithoutFaults {
		all = append(all, world.Faults(b.Faults))
	}
	if len(b.Scenario.Actions) > 0 {
		all = append(all, b.actions())
	}
	for i := range b.Scenario.Traffic {
		source, err := b.Traffic(i)
		if err != nil {
			return nil, err
		}
		all = append(all, source)
	}
	return all, nil
}

// Link returns the specification of a link for the network.
func (b *Builder) Link(l *topology.MeshLink) (netmodel.LinkSpec, error) {
	latency, err := b.Mesh.LatencyModel(l)
	return linkSpec(l, latency), err
}

// linkSpec returns the specification of a link with the given latency.
func linkSpec(l *topology.MeshLink, latency netmodel.Latency) netmodel.LinkSpec {
	return netmodel.LinkSpec{
		From: l.From, To: l.To, Latency: latency,
		Loss: l.Loss, BurstLoss: netmodel.GilbertElliott(l.BurstLoss), Corrupt: l.Corrupt, Duplicate: l.Duplicate, Reorder: l.Reorder,
		FIFO: l.FIFO, Bandwidth: int64(l.Bandwidth), Queue: queueSpec(l.Queue), MTU: l.MTU, Header: l.Header,
		Policy: policies[l.QueuePolicy], TwoWay: l.Radio,
	}
}

var policies = map[string]netmodel.QueuePolicy{
	"drop_tail": netmodel.DropTail, "drop_random": netmodel.DropRandom, "codel": netmodel.CoDel,
}

func lineSpec(a schema.Access) netmodel.LineSpec {
	return netmodel.LineSpec{Bandwidth: int64(a.Bandwidth), Queue: queueSpec(a.Queue)}
}

func queueSpec(q schema.QueueSize) netmodel.Queue {
	switch q.Unit {
	case schema.QueueCopies:
		return netmodel.Packets(q.Max)
	case schema.QueueBytes:
		return netmodel.Bytes(q.Max)
	}
	return netmodel.Queue{}
}

// SHA256 identifies what is run: it is the hash of the scenario with its defaults, without
// comment, sweep, fuzz and record, and of the unpacked files that it names.
func SHA256(s *schema.Scenario) (string, error) {
	plain := *s.WithDefaults()
	plain.Comment, plain.Sweep, plain.Fuzz, plain.Record, plain.Files = nil, nil, nil, nil, nil
	h := sha256.New()
	h.Write(plain.TOML())
	for _, ref := range topology.FileReferences(&plain) {
		data, shown, err := topology.ReadTable(s, ref.Name)
		if err != nil {
			return "", schema.Errors{{File: shown, Message: err.Error()}}
		}
		fmt.Fprintf(h, "%s %d\n", ref.Name, len(data))
		h.Write(data)
	}
	return hex.EncodeToString(h.Sum(nil)), nil
}
