package world

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/netmodel"
	"meshsim/netmodel/radio"
	"meshsim/sim"
	"meshsim/trace"
)

// radioCase is a rig and the lines of its log, separated by commas.
type radioCase struct {
	name string
	rig  rig
	want string
}

func checkRadioCases(t *testing.T, cases []radioCase) {
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			_, log := c.rig.run(t)
			assert.Equal(t, strings.Split(strings.Join(strings.Fields(c.want), " "), ", "), log.lines())
		})
	}
}

// does returns a move without options.
func does(at int, what string) move { return move{at: at, what: what} }

func aloha(c *radio.Config) { c.Access = radio.ALOHA }

func retries(n int) func(*radio.Config) { return func(c *radio.Config) { c.Retries = n } }

func TestRadioAccess(t *testing.T) {
	const ms = time.Millisecond
	checkRadioCases(t, []radioCase{
		{"one frame at a time, in order", rig{links: "a-b a-c", moves: []move{does(0, "a>c"), does(0, "a>b")}},
			"0 frame a>c 1-11, 11 got a>c, 11 frame a>b 12-22, 22 got a>b"},
		{"csma waits until the end", rig{links: "a-b", moves: []move{does(0, "a>b"), does(1, "b>a")}},
			"0 frame a>b 1-11, 11 got a>b, 11 frame b>a 12-22, 22 got b>a"},
		{"csma is blind during the turnaround", rig{links: "a-b", moves: []move{does(0, "a>b"), does(0, "b>a")}},
			"0 frame a>b 1-11, 0 frame b>a 1-11, 11 half_duplex a>b by b, 11 half_duplex b>a by a"},
		{"the last busy sense", rig{links: "a-b", set: func(c *radio.Config) { c.Senses = 3 }, moves: []move{does(0, "a>b"), does(2, "b>a")}},
			"0 frame a>b 1-11, 4 channel_busy b>a, 11 got a>b"},
		{"aloha does not sense", rig{links: "a-b", set: aloha, moves: []move{does(0, "a>b"), does(5, "b>a")}},
			"0 frame a>b 1-11, 5 frame b>a 6-16, 11 half_duplex a>b by b, 16 half_duplex b>a by a"},
		{"slotted", rig{links: "a-b", set: func(c *radio.Config) { c.Access = radio.Slotted }, moves: []move{does(0, "a>b"), does(23, "a>b")}},
			"0 frame a>b 4-14, 14 got a>b, 23 frame a>b 24-34, 34 got a>b"},
		{"a full queue", rig{links: "a-b", set: func(c *radio.Config) { c.Queue = 1 }, moves: []move{does(0, "a>b"), does(2, "a>b"), does(3, "a>*")}},
			"0 frame a>b 1-11, 3 queue_full a>*, 11 got a>b, 11 frame a>b 12-22, 22 got a>b"},
		{"an offset at every sense", rig{links: "a-b", moves: []move{{0, "b>*", 8, mesh.Air{Offset: 2}}, does(0, "a>b")}},
			"0 frame a>b 1-11, 11 got a>b, 17 frame b>* 18-28, 28 got b>a"},
		{"others pass a delayed frame", rig{links: "a-b", moves: []move{{0, "a>*", 8, mesh.Air{Delay: 20 * ms}}, does(0, "a>b")}},
			"0 frame a>b 1-11, 11 got a>b, 20 frame a>* 21-31, 31 got a>b"},
		{"repeats", rig{links: "a-b", moves: []move{{0, "a>*", 8, mesh.Air{Repeats: 2, RepeatAfter: 9 * ms}}}},
			"0 frame a>* 1-11, 11 got a>b, 20 frame a>* 21-31, 31 duplicate at b, 40 frame a>* 41-51, 51 duplicate at b"},
		{"repeats that nobody hears", rig{moves: []move{{0, "a>*", 8, mesh.Air{Repeats: 1}}}},
			"0 frame a>* 1-11, 11 frame a>* 12-22, 11 unheard a>*"},
		{"cancel during the back-off", rig{links: "a-b", moves: []move{{0, "a>*", 8, mesh.Air{Offset: 2}}, does(3, "a!"), does(4, "a>b")}},
			"3 cancelled a>*, 4 frame a>b 5-15, 15 got a>b"},
		{"cancel in the queue", rig{links: "a-b", moves: []move{does(0, "a>b"), does(1, "a>*"), does(3, "a!")}},
			"0 frame a>b 1-11, 3 cancelled a>*, 11 got a>b"},
		{"cancel after the commit", rig{links: "a-b", moves: []move{does(0, "a>*"), does(1, "a!")}},
			"0 frame a>* 1-11, 11 got a>b"},
		{"cancel ends repeats on the air", rig{links: "a-b", moves: []move{{0, "a>*", 8, mesh.Air{Repeats: 2}}, does(5, "a!")}},
			"0 frame a>* 1-11, 5 cancelled a>*, 11 got a>b"},
		{"cancel between repeats", rig{links: "a-b", moves: []move{{0, "a>*", 8, mesh.Air{Repeats: 2, RepeatAfter: 9 * ms}}, does(15, "a!")}},
			"0 frame a>* 1-11, 11 got a>b, 15 cancelled a>*"},
	})
}

func TestRadioCollisions(t *testing.T) {
	overlap := []move{does(0, "a>b"), does(9, "c>b")}
	const frames = "0 frame a>b 1-11, 9 frame c>b 10-20, "
	lock := func(c *radio.Config) { c.Capture, c.Lock = -radio.DB, true }
	checkRadioCases(t, []radioCase{
		{"hidden senders", rig{links: "a-b c-b", moves: overlap}, frames + "11 collision a>b by c, 20 collision c>b by a"},
		{"frames that touch", rig{links: "a-b c-b", moves: []move{does(0, "a>b"), does(10, "c>b")}},
			"0 frame a>b 1-11, 10 frame c>b 11-21, 11 got a>b, 21 got c>b"},
		{"capture", rig{links: "a-b c-b:-74", moves: overlap}, frames + "11 collision a>b by c, 20 got c>b"},
		{"just below capture", rig{links: "a-b c-b:-74.5", moves: overlap}, frames + "11 collision a>b by c, 20 collision c>b by a"},
		{"lock", rig{links: "a-b c-b", set: lock, moves: overlap}, frames + "11 got a>b, 20 collision c>b by a"},
		{"lock and a stronger frame", rig{links: "a-b c-b:-70", set: lock, moves: overlap}, frames + "11 collision a>b by c, 20 collision c>b by a"},
		{"no collisions", rig{links: "a-b c-b", set: func(c *radio.Config) { c.Collisions = false }, moves: append([]move{does(0, "b>a")}, overlap...)},
			"0 frame b>a 1-11, 0 frame a>b 1-11, 11 got b>a, 11 got a>b, 11 frame c>b 12-22, 22 got c>b"},
		{"a frame for another node disturbs", rig{links: "a-b c-b c-d", moves: []move{does(0, "a>b"), does(0, "c>d")}},
			"0 frame a>b 1-11, 0 frame c>d 1-11, 11 collision a>b by c, 11 got c>d"},
		{"powers are not added", rig{links: "a-b:-74 c-b d-b", moves: []move{does(0, "a>b"), does(0, "c>b"), does(0, "d>b")}},
			`0 frame a>b 1-11, 0 frame c>b 1-11, 0 frame d>b 1-11, 11 got a>b, 11 collision c>b by a, 11 collision d>b by a`},
	})
}

func TestWhoGetsAFrame(t *testing.T) {
	const star = "a-b a-c a-d"
	checkRadioCases(t, []radioCase{
		{"radiate", rig{links: star, set: retries(1), moves: []move{does(0, "a>*")}}, "0 frame a>* 1-11, 11 got a>b, 11 got a>c, 11 got a>d"},
		{"several", rig{links: star, set: retries(1), moves: []move{does(0, "a>db")}}, "0 frame a>* 1-11, 11 got a>b, 11 got a>d"},
		{"nobody", rig{links: "b>a", moves: []move{does(0, "a>*")}}, "0 frame a>* 1-11, 0 unheard a>*"},
		{"a gateway radiates", rig{links: "a-b a=c", moves: []move{does(0, "a>*")}}, "0 frame a>* 1-11, 5 got a>c, 11 got a>b"},
		{"a gateway sends", rig{links: "a-b a=c a-d", moves: []move{does(0, "a>bc"), does(20, "a>c")}},
			"0 frame a>b 1-11, 5 got a>c, 11 got a>b, 25 got a>c"},
		{"mtu", rig{links: star, link: netmodel.LinkSpec{MTU: 8}, moves: []move{{0, "a>*", 9, mesh.Air{}}, does(1, "a>b")}},
			"0 mtu a>*, 1 frame a>b 2-12, 12 got a>b"},
		{"loss", rig{links: "a-b", link: netmodel.LinkSpec{Loss: sim.One}, moves: []move{does(0, "a>*")}}, "0 frame a>* 1-11, 11 loss a>b"},
		{"burst loss", rig{links: "a-b", link: netmodel.LinkSpec{BurstLoss: netmodel.GilbertElliott{P: sim.One, Bad: sim.One}}, moves: []move{does(0, "a>b")}},
			"0 frame a>b 1-11, 11 burst_loss a>b"},
		{"corruption", rig{links: "a-b", link: netmodel.LinkSpec{Corrupt: sim.One}, moves: []move{does(0, "a>*")}}, "0 frame a>* 1-11, 11 corrupt b>a"},
	})
}

// The wait for an acknowledgement ends 8 ms after the frame: a turnaround, 3 bytes and a slot.
func TestRadioAcknowledgements(t *testing.T) {
	checkRadioCases(t, []radioCase{
		{"the next frame follows it", rig{links: "a-b", set: retries(1), moves: []move{does(0, "a>b"), does(0, "a>*")}},
			"0 frame a>b 1-11, 11 ack b>a 12-15, 11 got a>b, 15 frame a>* 16-26, 26 got a>b"},
		{"a second try", rig{links: "a-b c>b", set: retries(1), moves: []move{does(0, "a>b"), does(0, "c>*")}},
			`0 frame a>b 1-11, 0 frame c>* 1-11, 11 missed a>b collision by c, 11 collision c>b by a,
			19 frame a>b 20-30, 30 ack b>a 31-34, 30 got a>b`},
		{"the last try gives the reason", rig{links: "a-b c>b", link: netmodel.LinkSpec{Loss: sim.One}, set: retries(1), moves: []move{does(0, "a>b"), does(0, "c>*"), does(0, "a>*")}},
			`0 frame a>b 1-11, 0 frame c>* 1-11, 11 missed a>b collision by c, 11 collision c>b by a,
			19 frame a>b 20-30, 30 missed a>b loss, 30 loss a>b, 38 frame a>* 39-49, 49 loss a>b`},
		{"it collides, and the repeated frame is not passed on", rig{links: "a-b c>a", set: retries(1), moves: []move{does(0, "a>b"), {12, "c>*", 1, mesh.Air{}}}},
			`0 frame a>b 1-11, 11 ack b>a 12-15, 11 got a>b, 12 frame c>* 13-16, 15 missed b>a collision by c, 16 collision c>a by b,
			19 frame a>b 20-30, 30 ack b>a 31-34`},
		{"no link back", rig{links: "a>b", set: retries(1), moves: []move{does(0, "a>b")}},
			"0 frame a>b 1-11, 11 ack b>a 12-15, 11 got a>b, 15 missed b>a unheard, 19 frame a>b 20-30, 30 ack b>a 31-34, 34 missed b>a unheard"},
		{"the receiver has committed a frame", rig{links: "a-b", set: func(c *radio.Config) { c.Retries, c.Access = 1, radio.ALOHA }, moves: []move{does(0, "a>b"), {10, "b>*", 1, mesh.Air{}}}},
			"0 frame a>b 1-11, 10 frame b>* 11-14, 11 got a>b, 14 got b>a, 19 frame a>b 20-30, 30 ack b>a 31-34"},
		{"aloha waits for its own", rig{links: "a-b", set: func(c *radio.Config) { c.Retries, c.Access = 1, radio.ALOHA }, moves: []move{does(0, "a>b"), does(12, "b>*")}},
			"0 frame a>b 1-11, 11 ack b>a 12-15, 11 got a>b, 15 frame b>* 16-26, 26 got b>a"},
		{"cancel between tries", rig{links: "a-b", link: netmodel.LinkSpec{Loss: sim.One}, set: retries(3), moves: []move{does(0, "a>b"), does(15, "a!")}},
			"0 frame a>b 1-11, 11 missed a>b loss, 15 cancelled a>b"},
	})
}

// A frame holds 20 bytes and a header of 2.
func TestRadioTrains(t *testing.T) {
	train := func(size int64) move { return move{0, "a>b", size, mesh.Air{}} }
	checkRadioCases(t, []radioCase{
		{"a full frame", rig{links: "a-b", moves: []move{train(20)}}, "0 frame a>b 1-23, 23 got a>b"},
		{"one byte more", rig{links: "a-b", moves: []move{train(21)}}, "0 frame a>b 1-26, 26 got a>b"},
		{"three full frames", rig{links: "a-b", moves: []move{train(60)}}, "0 frame a>b 1-67, 67 got a>b"},
		{"no gap for others", rig{links: "a-b", moves: []move{train(60), does(2, "b>a")}}, "0 frame a>b 1-67, 67 got a>b, 67 frame b>a 68-78, 78 got b>a"},
		{"a hit on its last byte", rig{links: "a-b c>b", moves: []move{train(60), does(65, "c>b")}},
			"0 frame a>b 1-67, 65 frame c>b 66-76, 67 collision a>b by c, 76 collision c>b by a"},
		{"a retry sends all of it", rig{links: "a-b c>b", set: retries(1), moves: []move{train(60), does(0, "c>*")}},
			`0 frame a>b 1-67, 0 frame c>* 1-11, 11 collision c>b by a, 67 missed a>b collision by c,
			75 frame a>b 76-142, 142 ack b>a 143-146, 142 got a>b`},
	})
	w, log := rig{links: "a-b", moves: []move{train(41)}}.run(t)
	assert.EqualValues(t, 47, log.of(trace.RadioFrame)[0].Size)
	assert.Equal(t, netmodel.Stats{Copies: 1, Transmissions: 1, Bytes: 47, BusyNS: 47e6, WaitNS: 1e6, WaitMaxNS: 1e6}, w.LinkStats(0, 1))
	assert.EqualValues(t, 47, w.Summary().Links.Bytes)
}

func outage(from, until int, e Effect) []Outage { return []Outage{{msAt(from), msAt(until), e}} }

// linksOf returns the links in a text such as "ab ba".
func linksOf(text string) (links []netmodel.Ends) {
	for _, word := range strings.Fields(text) {
		links = append(links, netmodel.Ends{From: nodeOf(word[0]), To: nodeOf(word[1])})
	}
	return links
}

func TestFaultsOnRadios(t *testing.T) {
	a, b := []sim.NodeID{0}, []sim.NodeID{1}
	down := func(links string) Effect { return LinkEffect{netmodel.LinkDownFault{Links: linksOf(links)}} }
	split := LinkEffect{netmodel.Partition{Groups: [][]sim.NodeID{{0}, {1, 2, 3, 4}}}}
	all, mtu := sim.One, int64(7)
	set := func(v netmodel.LinkValues) Effect {
		return LinkEffect{netmodel.LinkSetFault{Links: linksOf("ab"), Set: v}}
	}
	unicast, radiate := []move{does(1, "a>b")}, []move{does(1, "a>*")}
	checkRadioCases(t, []radioCase{
		{"a wall keeps a frame from one node", rig{links: "a-b a-c", faults: outage(0, 5, down("ab")), moves: radiate}, "1 frame a>* 2-12, 12 got a>c"},
		{"a wall keeps it from all", rig{links: "a-b a-c", faults: outage(0, 50, split), moves: radiate}, "1 frame a>* 2-12, 1 unheard a>* by fault"},
		{"unicast into a wall", rig{links: "a-b", faults: outage(0, 50, split), moves: unicast}, "1 frame a>b 2-12, 12 partition a>b by fault"},
		{"a retry outlasts a wall", rig{links: "a-b", set: retries(1), faults: outage(0, 15, down("ab")), moves: unicast},
			"1 frame a>b 2-12, 12 missed a>b link_down by fault, 20 frame a>b 21-31, 31 ack b>a 32-35, 31 got a>b"},
		{"a flap within a frame", rig{links: "a-b", faults: outage(5, 6, down("ab")), moves: radiate}, "1 frame a>* 2-12, 12 link_down a>b by fault"},
		{"a wall at the end of a frame", rig{links: "a-b", faults: outage(12, 20, split), moves: radiate}, "1 frame a>* 2-12, 12 got a>b"},
		{"no sensing through a wall", rig{links: "a-b a-c b-c", faults: outage(0, 50, down("ac ca")), moves: []move{does(1, "a>b"), does(5, "c>b")}},
			"1 frame a>b 2-12, 5 frame c>b 6-16, 12 collision a>b by c, 16 collision c>b by a"},
		{"no interference through a wall", rig{links: "a-b c-b c-d", faults: outage(0, 50, down("cb")), moves: []move{does(1, "a>b"), does(1, "c>d")}},
			"1 frame a>b 2-12, 1 frame c>d 2-12, 12 got a>b, 12 got c>d"},
		{"a wall for the acknowledgement", rig{links: "a-b", set: retries(1), faults: outage(0, 20, down("ba")), moves: unicast},
			"1 frame a>b 2-12, 12 ack b>a 13-16, 12 got a>b, 16 missed b>a link_down by fault, 20 frame a>b 21-31, 31 ack b>a 32-35"},
		{"link_set loss", rig{links: "a-b", faults: outage(0, 50, set(netmodel.LinkValues{Loss: &all})), moves: radiate}, "1 frame a>* 2-12, 12 loss a>b by fault"},
		{"link_set mtu for one receiver", rig{links: "a-b a-c", faults: outage(0, 50, set(netmodel.LinkValues{MTU: &mtu})), moves: append(radiate, does(20, "a>b"))},
			"1 frame a>* 2-12, 1 mtu a>b by fault, 12 got a>c, 20 mtu a>b by fault"},
		{"a crash empties the queue and ends repeats", rig{links: "a-b", faults: outage(5, 6, Crash{Nodes: a}), moves: []move{{1, "a>*", 8, mesh.Air{Repeats: 1}}, does(2, "a>b"), does(7, "a>b")}},
			"1 frame a>* 2-12, 5 node_down a>* by fault, 5 node_down a>b by fault, 12 got a>b, 12 frame a>b 13-23, 23 got a>b"},
		{"a crash during the back-off", rig{links: "a-b", faults: outage(5, 6, Crash{Nodes: a}), moves: []move{{1, "a>*", 8, mesh.Air{Offset: 5}}}}, "5 node_down a>* by fault"},
		{"a crashed sender does not retry", rig{links: "a-b", link: netmodel.LinkSpec{Loss: sim.One}, set: retries(3), faults: outage(5, 6, Crash{Nodes: a}), moves: unicast},
			"1 frame a>b 2-12, 12 missed a>b loss, 12 loss a>b"},
		{"a crashed receiver does not acknowledge", rig{links: "a-b", set: retries(1), faults: outage(0, 50, Crash{Nodes: b}), moves: unicast},
			"1 frame a>b 2-12, 12 missed a>b node_down by fault, 20 frame a>b 21-31, 31 missed a>b node_down by fault, 31 node_down at b by fault"},
		{"a retry outlasts a crash", rig{links: "a-b", set: retries(1), faults: outage(0, 15, Crash{Nodes: b}), moves: unicast},
			"1 frame a>b 2-12, 12 missed a>b node_down by fault, 20 frame a>b 21-31, 31 ack b>a 32-35, 31 got a>b"},
		{"a paused node's radio acknowledges", rig{links: "a-b", set: retries(1), faults: outage(0, 50, Pause{Nodes: b}), moves: unicast},
			"1 frame a>b 2-12, 12 ack b>a 13-16, 50 got a>b by fault"},
		{"a paused node's radio sends", rig{links: "a-b", faults: outage(2, 50, Pause{Nodes: a}), moves: append(unicast, does(1, "a>*"))},
			"1 frame a>b 2-12, 12 got a>b, 12 frame a>* 13-23, 23 got a>b"},
		{"a radio keeps true time", rig{links: "a-b", faults: outage(0, 90, Skew{Nodes: a, Offset: time.Hour, Drift: 100_000_000}), moves: []move{{1, "a>*", 8, mesh.Air{Offset: 5, Delay: 10 * time.Millisecond}}}},
			"31 frame a>* 32-42, 42 got a>b"},
	})
	w, _ := rig{links: "a-b a-c", faults: outage(0, 5, down("ab")), moves: radiate}.run(t)
	assert.EqualValues(t, 1, w.Effect("f").Envelopes, "no event shows the copy that the wall prevented")
}

func TestMovingRadios(t *testing.T) {
	contact := func(from, until int) []Contact { return []Contact{{0, 1, msAt(from), msAt(until)}} }
	radiate := []move{does(1, "a>*")}
	// The level of c at b rises by 1 dB every 10 ms. That of a is −80 dBm.
	approach := func(from, _ sim.NodeID) func(clock.Time) radio.Level {
		if from != 2 {
			return nil
		}
		return func(t clock.Time) radio.Level { return -86*radio.DB + radio.Level(t/msAt(10))*radio.DB }
	}
	pair := func(at int) []move { return []move{does(at, "a>b"), does(at, "c>b")} }
	checkRadioCases(t, []radioCase{
		{"the receiver leaves during a frame", rig{links: "a-b a-c", contacts: contact(0, 11), moves: radiate}, "1 frame a>* 2-12, 12 link_down a>b, 12 got a>c"},
		{"it leaves at the end", rig{links: "a-b", contacts: contact(0, 12), moves: radiate}, "1 frame a>* 2-12, 12 got a>b"},
		{"it leaves and returns", rig{links: "a-b", contacts: append(contact(0, 5), contact(6, 50)...), moves: radiate}, "1 frame a>* 2-12, 12 link_down a>b"},
		{"it comes after the commit", rig{links: "a-b a-c", contacts: contact(2, 50), moves: radiate}, "1 frame a>* 2-12, 12 got a>c"},
		{"it comes before the retry", rig{links: "a-b", set: retries(1), contacts: contact(5, 50), moves: []move{does(1, "a>b")}},
			"1 frame a>b 2-12, 12 missed a>b link_down, 20 frame a>b 21-31, 31 ack b>a 32-35, 31 got a>b"},
		{"capture follows the levels at the commit", rig{links: "a-b c-b", levelAt: approach, moves: slices.Concat(pair(9), pair(119), pair(140))},
			`9 frame a>b 10-20, 9 frame c>b 10-20, 20 got a>b, 20 collision c>b by a,
			119 frame a>b 120-130, 119 frame c>b 120-130, 130 collision a>b by c, 130 collision c>b by a,
			140 frame a>b 141-151, 140 frame c>b 141-151, 151 collision a>b by c, 151 got c>b`},
	})
}

func TestDutyCycle(t *testing.T) {
	const hour = 3_600_000
	// 36 ms per hour: three messages of 10 ms and two acknowledgements.
	limit := func(c *radio.Config) { c.DutyCycle, c.Retries = sim.One/100_000, 1 }
	three := []move{does(0, "a>*"), does(20, "a>*"), does(40, "a>*")}
	const sent = "0 frame a>* 1-11, 11 got a>b, 20 frame a>* 21-31, 31 got a>b, 40 frame a>* 41-51, 51 got a>b, "
	after := func(more ...move) rig { return rig{links: "a-b", set: limit, moves: slices.Concat(three, more)} }
	checkRadioCases(t, []radioCase{
		{"exactly the limit", after(move{60, "a>*", 5, mesh.Air{}}, move{61, "a>*", 4, mesh.Air{}}), sent + "60 duty_cycle a>*, 61 frame a>* 62-68, 68 got a>b"},
		// The hour that ends with the frame must contain at most 6 ms of the first one.
		{"the window slides", after(does(hour-7, "a>*"), does(hour-6, "a>*")),
			sent + "3599993 duty_cycle a>*, 3599994 frame a>* 3599995-3600005, 3600005 got a>b"},
		{"no reset on the hour", after(does(hour+1, "a>*"), move{hour + 12, "a>*", 16, mesh.Air{}}),
			sent + "3600001 frame a>* 3600002-3600012, 3600012 got a>b, 3600012 duty_cycle a>*"},
		{"acknowledgements count, and are omitted", after(move{60, "b>a", 1, mesh.Air{}}, move{70, "b>a", 1, mesh.Air{}}, move{80, "b>a", 1, mesh.Air{}}),
			sent + `60 frame b>a 61-64, 64 ack a>b 65-68, 64 got b>a, 70 frame b>a 71-74, 74 ack a>b 75-78, 74 got b>a,
			80 frame b>a 81-84, 84 got b>a, 92 frame b>a 93-96`},
	})
}

// A sender that always has something to send gets ⌊1 h × duty cycle / air time⌋ frames in each hour.
func TestDutyCycleLimitsFramesPerHour(t *testing.T) {
	r := rig{links: "a-b", set: func(c *radio.Config) { c.DutyCycle = sim.One / 100 }}
	for s := 0; s < 3*3600; s += 10 {
		r.moves = append(r.moves, move{s * 1000, "a>b", 1000, mesh.Air{}}) // 1.1 s on the air
	}
	_, log := r.run(t)
	var perHour [3]int
	for _, e := range log.of(trace.RadioFrame) {
		perHour[e.Start/clock.Time(time.Hour)]++
	}
	assert.Equal(t, [3]int{32, 32, 32}, perHour)
}

// If tries shared their draws, retries would never help. With their own, a message is lost with
// probability p^tries, and a try is the last one if frame and acknowledgement both arrive.
func TestEachTryHasItsOwnDraws(t *testing.T) {
	const messages = 1000
	for name, link := range map[string]netmodel.LinkSpec{"loss": {Loss: sim.One / 2}, "corrupt": {Corrupt: sim.One / 2}} {
		r := rig{links: "a-b", link: link, set: retries(2), seed: 1}
		for i := range messages {
			r.moves = append(r.moves, does(100*i, "a>b"))
		}
		w, _ := r.run(t)
		s := w.Summary()
		assert.InDelta(t, 1-0.125, float64(s.Traffic.Delivered)/messages, 0.035, name)
		assert.InDelta(t, 1+0.75+0.75*0.75, float64(s.Radio.Frames)/messages, 0.08, name)
	}
}

func TestReceiversLearnTheSignal(t *testing.T) {
	c, _ := rig{links: "a-b:-95.5 a=c", moves: []move{does(0, "a>*")}}.config()
	signals := map[sim.NodeID]mesh.Signal{}
	for id := 1; id <= 2; id++ {
		c.Nodes[id].New = func(env NodeEnv) (mesh.Node, error) {
			return stepper(func(_ clock.Time, in *mesh.Input, out *mesh.Outbox) {
				if in.Kind == mesh.Arrive {
					signals[env.Self] = in.Signal
					out.Deliver(in.Envelope)
				}
			}), nil
		}
	}
	w := build(t, c)
	w.Run(msAt(2))
	assert.Equal(t, 1, w.State(1).Arriving)
	runToEnd(t, w)
	assert.Equal(t, map[sim.NodeID]mesh.Signal{1: {Radio: true, RSSI: -95_500, SNR: 14_500}, 2: {}}, signals)
}

func TestCancelFindsEveryEntryOfAnEnvelope(t *testing.T) {
	c, log := rig{links: "a-b", moves: []move{does(0, "a>*"), does(30, "a!")}}.config()
	c.Nodes[0].New = func(NodeEnv) (mesh.Node, error) {
		var id trace.EnvelopeID
		return stepper(func(_ clock.Time, in *mesh.Input, out *mesh.Outbox) {
			switch in.Kind {
			case mesh.Submit:
				id = in.Envelope.ID
				for _, air := range []mesh.Air{{Delay: time.Second}, {}, {Offset: 100}, {}} {
					out.Radiate(in.Envelope, air)
				}
			case mesh.Timer:
				out.Cancel(id)
			}
		}), nil
	}
	w := build(t, c)
	runToEnd(t, w)
	assert.Equal(t, []string{"0 frame a>* 1-11", "11 got a>b", "30 cancelled a>*", "30 cancelled a>*", "30 cancelled a>*"}, log.lines())
	assert.Empty(t, w.nodes[0].radio.byID)
}

func TestRandomTiesOrderReceivers(t *testing.T) {
	first := map[sim.NodeID]bool{}
	for seed := range sim.Seed(20) {
		c, log := rig{links: "a-b a-c a-d", moves: []move{does(0, "a>*")}, seed: seed}.config()
		c.RandomTies = true
		runToEnd(t, build(t, c))
		require.Len(t, log.of(trace.EnvelopeDelivered), 3)
		first[log.of(trace.EnvelopeDelivered)[0].Node] = true
	}
	assert.Len(t, first, 3)
}
