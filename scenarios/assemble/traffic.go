package assemble

import (
	"math"
	"slices"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/internal/protocol/msgtype"
	"meshsim/mesh"
	"meshsim/mesh/memory"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/observe"
)

// Traffic returns the source of an entry [[traffic]].
func (b *Builder) Traffic(i int) (world.Source, error) {
	t := &b.Scenario.Traffic[i]
	keys, known := b.Keys(), &b.Scenario.Knowledge
	typ, hand, content := "", world.ArrivalFunc(nil), world.Content(nil)
	switch kind := t.Kind.(type) {
	case schema.Messages:
		typ = kind.Type
	case schema.Requests:
		typ = kind.Type
	case schema.Handshakes:
		hand = world.Ask(mesh.Command{Kind: mesh.WantHandshake})
	case schema.Facts:
		hand = world.Ask(mesh.Command{Kind: mesh.Propose, Facts: known.About(kind.Domain)})
	case schema.Claims:
		hand = world.Ask(mesh.Command{Kind: mesh.Claim, Facts: known.About(kind.Domain), Source: b.source(kind.Source), FirstHand: true})
	case schema.Reflections:
		typ, content = memory.TypePushReflection, memory.Records(b.wire, HasPrograms(b.Scenario))
	}
	if t.File != "" {
		rows, err := topology.Flows(b.Scenario, b.Mesh, i)
		return &world.Flows{Name: t.Name, Type: typ, Hand: hand, Rows: rows, File: b.fileNumber(i), Keys: keys, Omit: b.omitRow}, err
	}
	stop := clock.Never
	if t.Stop != 0 {
		stop = clock.Time(t.Stop)
	}
	r := b.Scenario.NewReport()
	size := topology.MessageSize(b.Scenario, r, i)
	if _, err := r.Result(); err != nil {
		return nil, err
	}
	return &world.Messages{
		Name: t.Name, Type: typ, Hand: hand, Content: content, From: b.sources(t), To: b.destinations(t.Target()),
		Gap: meanGap(t), Poisson: t.Arrivals == "poisson", RandomPhase: t.Phase == "random", Size: size,
		StartAt: clock.Time(t.Start), StopAt: stop, Count: uint64(t.Count),
		Seed: b.Scenario.Seed, Keys: keys, Omit: b.omitMessage(t.Name),
	}, nil
}

func (b *Builder) omitMessage(entry string) func(sim.NodeID, uint64) bool {
	if b.Options.Omit == nil {
		return nil
	}
	return func(origin sim.NodeID, n uint64) bool {
		return b.Options.Omit(Message{Flow: entry, Origin: b.Mesh.Nodes[origin].ID, N: n})
	}
}

func (b *Builder) omitRow(origin sim.NodeID, row int, n uint64) bool {
	return b.Options.Omit != nil && b.Options.Omit(Message{Flow: trace.RowFlow(row).Name, Origin: b.Mesh.Nodes[origin].ID, N: n})
}

func (b *Builder) destinations(t schema.Target) world.Destinations {
	switch t.How {
	case schema.ToAll:
		return world.Destinations{Mode: world.ToBroadcast}
	case schema.ToEach:
		return world.Destinations{Mode: world.ToEach, Nodes: b.All()}
	case schema.ToNodes:
		return world.Destinations{Mode: world.ToOne, Nodes: b.resolveSet(schema.NodeSet{IDs: t.IDs}, "")}
	}
	return world.Destinations{Mode: world.ToOne, Nodes: b.All()}
}

// resolveSet returns the nodes of a set, ascending. Random ones are drawn from the stream
// with this path.
func (b *Builder) resolveSet(set schema.NodeSet, path string) []sim.NodeID {
	return b.Mesh.Select(set, b.Scenario.Seed.Stream(path))
}

// All returns all nodes except the further ids of sybils.
func (b *Builder) All() []sim.NodeID { return b.Mesh.Primary() }

// sources returns the nodes that send the messages of a traffic entry.
func (b *Builder) sources(t *schema.Traffic) []sim.NodeID {
	return b.Mesh.WithSuccessors(b.resolveSet(t.From, "traffic/"+t.Name+"/from"))
}

func (b *Builder) Keys() []string {
	keys := make([]string, len(b.Mesh.Nodes))
	for i, n := range b.Mesh.Nodes {
		keys[i] = n.Key
	}
	return keys
}

// classes returns which flows belong to which class of the metrics.
func (b *Builder) classes() []observe.FlowClass {
	var classes []observe.FlowClass
	for i, t := range b.Scenario.Traffic {
		if t.Class == "" {
			continue
		}
		for _, flow := range b.flowsOf(i) {
			classes = append(classes, observe.FlowClass{Flow: flow, Class: t.Class})
		}
	}
	return classes
}

// entries returns the traffic entries whose messages count in the metrics.
func (b *Builder) entries() []observe.TrafficEntry {
	var all []observe.TrafficEntry
	for _, t := range b.Scenario.Traffic {
		if !t.Counts() {
			continue
		}
		e := observe.TrafficEntry{Name: t.Name, Deadline: time.Duration(t.Deadline)}
		if kind, ok := t.Kind.(schema.Requests); ok {
			e.Request, e.Answer = kind.Type, msgtype.AnswerTo(kind.Type)
		}
		if t.File != "" {
			e.Rows = math.MaxInt // saves reading the file again
		}
		all = append(all, e)
	}
	return all
}

// protocolTypes returns observe.HopLimitFacts.ProtocolTypes.
func (b *Builder) protocolTypes() (types []string) {
	s := b.Scenario
	if schema.HasTraffic[schema.Claims](s) {
		types = slices.Clone(msgtype.Of(msgtype.LIP))
	}
	sendsFacts := schema.HasTraffic[schema.Facts](s)
	shakesHands := schema.HasTraffic[schema.Handshakes](s) || s.Handshake.Auto == "all"
	for _, name := range msgtype.Of(msgtype.CIP) { // facts and handshakes share this protocol
		isOfFacts := strings.HasPrefix(name, "FACT_")
		if isOfFacts && sendsFacts || !isOfFacts && shakesHands {
			types = append(types, name)
		}
	}
	return types
}

// fileNumber returns trace.Flow.File for the rows of a traffic entry.
func (b *Builder) fileNumber(i int) (n int32) {
	for _, t := range b.Scenario.Traffic[:i] {
		if t.File != "" && t.Counts() {
			n++
		}
	}
	return n
}

// FlowOwner is what a flow belongs to.
type FlowOwner struct {
	Entry, Class string
	Asks         bool // the entry sends requests
}

// FlowOwners returns the owner of each flow.
func FlowOwners(s *schema.Scenario, m *topology.Mesh) map[trace.Flow]FlowOwner {
	b := &Builder{Scenario: s, Mesh: m}
	owners := make(map[trace.Flow]FlowOwner)
	for i, t := range s.Traffic {
		_, asks := t.Kind.(schema.Requests)
		for _, flow := range b.flowsOf(i) {
			owners[flow] = FlowOwner{t.Name, t.Class, asks}
		}
	}
	return owners
}

// meanGap returns the mean time between two messages: the interval, or 1/rate.
func meanGap(t *schema.Traffic) world.Gap {
	if t.Interval != 0 {
		return world.Gap{Num: uint64(t.Interval), Den: 1}
	}
	num, den := t.Rate.Gap()
	return world.Gap{Num: num, Den: den}
}
