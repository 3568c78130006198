package world

import (
	"fmt"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/netmodel"
	"meshsim/netmodel/radio"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/observe"
)

// msAt returns the time this many milliseconds into a run.
func msAt(n int) clock.Time { return clock.Time(n) * clock.Time(time.Millisecond) }

// testChannel sends a byte per millisecond and has no random back-off, so that times can be worked
// out by hand. A message of 8 bytes that is committed at t is on the air from t+1 to t+11.
func testChannel() radio.Config {
	return radio.Config{
		Bitrate: 8000, Frame: 22, Header: 2, Noise: -110 * radio.DB, Collisions: true, Capture: 6 * radio.DB,
		Slot: 4 * time.Millisecond, Turnaround: time.Millisecond, Window: [2]int{1, 1}, Ack: 3, DutyCycle: sim.One,
	}
}

// move is what a node of a rig does at a time, in ms.
type move struct {
	at   int
	what string // "a>b" or "a>bc" sends, "a>*" radiates, and "a!" cancels the node's latest message
	size int64  // 0 means 8
	air  mesh.Air
}

// rig is a small world of radios a, b, … e that follow a script and deliver what they receive.
type rig struct {
	links    string // "a-b" is a pair and "a>b" one direction, at −80 dBm or as in "a-b:-70"; "a=b" is a wire
	set      func(*radio.Config)
	link     netmodel.LinkSpec // the values of all links
	moves    []move
	faults   []Outage
	contacts []Contact
	seed     sim.Seed
	levelAt  func(from, to sim.NodeID) func(clock.Time) radio.Level
}

const rigNodes = 5

func nodeOf(letter byte) sim.NodeID { return sim.NodeID(letter - 'a') }

func letterOf(id sim.NodeID) string {
	if id == sim.Everyone {
		return "*"
	}
	return string(rune('a' + id))
}

// moveList is the source of a rig's moves.
type moveList []move

func (m moveList) Start(s *Schedule) {
	for i := range m {
		s.At(msAt(m[i].at), uint64(i))
	}
}

func (m moveList) Do(s *Schedule, i uint64) {
	node, size := nodeOf(m[i].what[0]), m[i].size
	if m[i].what[1] == '!' {
		s.input(node, mesh.Input{Kind: mesh.Timer, From: sim.NoNode}, 0)
		return
	}
	if size == 0 {
		size = 8
	}
	s.Submit(Message{Origin: node, Destination: sim.Everyone, Type: "NEWS", Size: size, Key: sim.Key{N: i}, N: int64(i), Flow: trace.Flow{Name: "t1"}})
}

func (m moveList) newNode(NodeEnv) (mesh.Node, error) {
	var latest trace.EnvelopeID
	seen := map[trace.EnvelopeID]bool{}
	return stepper(func(_ clock.Time, in *mesh.Input, out *mesh.Outbox) {
		switch e := in.Envelope; {
		case in.Kind == mesh.Timer:
			out.Cancel(latest)
		case in.Kind == mesh.Submit && m[e.N].what[2] == '*':
			latest = e.ID
			out.Radiate(e, m[e.N].air)
		case in.Kind == mesh.Submit:
			var to []sim.NodeID
			for _, letter := range []byte(m[e.N].what[2:]) {
				to = append(to, nodeOf(letter))
			}
			latest = e.ID
			out.Send(e, to)
		case in.Kind != mesh.Arrive:
		case seen[e.ID]:
			out.Drop(e, trace.Duplicate)
		default:
			seen[e.ID] = true
			out.Deliver(e)
		}
	}), nil
}

// radioLog records all events, so that an event's index is its number − 1.
type radioLog []trace.Event

func (l *radioLog) Emit(e *trace.Event) { *l = append(*l, e.Clone()) }

// lines describes frames, misses, deliveries and drops, with times in ms.
func (l radioLog) lines() (lines []string) {
	for _, e := range l {
		ends := letterOf(e.Node) + ">" + letterOf(e.Peer)
		var text string
		switch {
		case e.Kind == trace.RadioFrame && e.Ack:
			text = fmt.Sprintf("ack %s %d-%d", ends, e.Start/msAt(1), e.Arrive/msAt(1))
		case e.Kind == trace.RadioFrame:
			text = fmt.Sprintf("frame %s %d-%d", ends, e.Start/msAt(1), e.Arrive/msAt(1))
		case e.Kind == trace.RadioMissed:
			text = fmt.Sprintf("missed %s %s", ends, e.Reason)
		case e.Kind == trace.EnvelopeDelivered:
			text = "got " + letterOf(e.Peer) + ">" + letterOf(e.Node)
		case e.Kind == trace.EnvelopeDropped && e.Layer == trace.Node:
			text = fmt.Sprintf("%s at %s", e.Reason, letterOf(e.Node))
		case e.Kind == trace.EnvelopeDropped:
			text = fmt.Sprintf("%s %s", e.Reason, ends)
		default:
			continue
		}
		for _, seq := range e.Because {
			switch cause := l[seq-1]; cause.Kind {
			case trace.RadioFrame:
				text += " by " + letterOf(cause.Node)
			case trace.FaultBegin:
				text += " by fault"
			}
		}
		lines = append(lines, fmt.Sprintf("%d %s", e.T/msAt(1), text))
	}
	return lines
}

func (l radioLog) of(kind trace.Kind) (events []trace.Event) {
	for _, e := range l {
		if e.Kind == kind {
			events = append(events, e)
		}
	}
	return events
}

func (r rig) config() (Config, *radioLog) {
	log := &radioLog{}
	c := Config{Seed: r.seed, MaxHops: 8, SeenMax: 1 << 16, Sinks: []trace.Sink{log}, Radios: &Radios{Config: testChannel()}}
	if r.set != nil {
		r.set(&c.Radios.Config)
	}
	c.Duration, c.Metrics.To = clock.Time(24*time.Hour), clock.Time(24*time.Hour)
	c.Metrics.Radio = &observe.RadioConfig{HalfDuplex: c.Radios.Collisions, PerHour: c.Radios.PerHour()}
	for id := range sim.NodeID(rigNodes) {
		c.Nodes = append(c.Nodes, NodeSpec{ID: letterOf(id), Key: letterOf(id), New: moveList(r.moves).newNode})
		c.Radios.Nodes, c.Metrics.Radio.Nodes = append(c.Radios.Nodes, id), append(c.Metrics.Radio.Nodes, true)
	}
	for _, word := range strings.Fields(r.links) {
		r.addLink(&c, word, nodeOf(word[0]), nodeOf(word[2]))
		if word[1] != '>' {
			r.addLink(&c, word, nodeOf(word[2]), nodeOf(word[0]))
		}
	}
	var faults Faults
	for _, o := range r.faults {
		faults = append(faults, Fault{Name: "f", At: o.At, Until: o.Until, Outages: []Outage{o}})
	}
	c.Sources = []Source{&Contacts{Plan: r.contacts}, faults, moveList(r.moves)}
	return c, log
}

func (r rig) addLink(c *Config, word string, from, to sim.NodeID) {
	spec, link := r.link, RadioLink{From: from, To: to, Level: -80 * radio.DB}
	spec.From, spec.To, spec.Latency = from, to, netmodel.Constant(5*time.Millisecond)
	if _, level, given := strings.Cut(word, ":"); given {
		db, _ := strconv.ParseFloat(level, 64)
		link.Level = radio.Level(db * 1000)
	}
	if r.levelAt != nil {
		link.LevelAt = r.levelAt(from, to)
	}
	if c.Links = append(c.Links, spec); word[1] != '=' {
		c.Radios.Links = append(c.Radios.Links, link)
	}
}

// run runs the rig, and checks that every copy has ended. During the first 100 ms it audits after
// every millisecond, so that copies are compared with the ledger in each of their states.
func (r rig) run(t *testing.T) (*World, radioLog) {
	c, log := r.config()
	w := build(t, c)
	for ms := range 100 {
		w.Run(msAt(ms))
		w.audit()
	}
	runToEnd(t, w)
	require.Zero(t, w.ledger.Open())
	return w, *log
}
