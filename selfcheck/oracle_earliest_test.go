package selfcheck

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
	"meshsim/selfcheck/contactmodel"
	"meshsim/sim"
	"meshsim/trace"
)

// ferry is a field in which n1 passes n0 from 1 s to 3 s, and n2 from 6 s to 8 s, without a turn.
const ferry = `version = 5
duration = "10s"
[topology]
kind = "field"
range = "10m"
[[mobility]]
kind = "file"
path = "moves.csv"
[link]
latency = "1ms"
[routing]
strategy = "epidemic"
[[traffic]]
from = "n0"
to = "n2"
arrivals = "periodic"
interval = "1s"
count = 1
`

func ranFerry(t *testing.T) *inspection {
	file := filepath.Join(t.TempDir(), "moves.csv")
	require.NoError(t, os.WriteFile(file, []byte("time,node,x,y\n0,n0,20,0\n0,n1,0,0\n0,n2,70,0\n10,n1,100,0\n"), 0o600))
	return ranCase(t, strings.Replace(ferry, "moves.csv", filepath.ToSlash(file), 1))
}

const second = clock.Time(time.Second)

// firstAt returns the first event of a kind at a node that isn't about a control message.
func firstAt(t *testing.T, c *inspection, kind trace.Kind, node string) *trace.Event {
	i := slices.IndexFunc(c.Events, func(e trace.Event) bool { return e.Kind == kind && c.Name(e.Node) == node && !e.Control })
	require.GreaterOrEqual(t, i, 0)
	return &c.Events[i]
}

func TestOraclesSeeDoctoredFerries(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name   string
		oracle func(*inspection) string
		says   string
		change func(*inspection)
	}{
		{"a contact is missed", tracks, "n0 → n1 is down", func(c *inspection) {
			c.Mesh.Links = c.Mesh.Links[1:]
			c.Mesh.Contacts = slices.DeleteFunc(slices.Clone(c.Mesh.Contacts), func(k world.Contact) bool { return k.From == 0 })
		}},
		{"a contact is found twice", tracks, "n0 → n1 has two contacts", func(c *inspection) { c.Mesh.Contacts = slices.Insert(c.Mesh.Contacts, 0, c.Mesh.Contacts[0]) }},
		{"a contact begins late", tracks, "is down at 1.001999", func(c *inspection) { c.Mesh.Contacts[0].Start += second / 500 }},
		{"a contact ends late", tracks, "is up at 3.001999", func(c *inspection) { c.Mesh.Contacts[0].End += second / 500 }},
		{"a link comes up early", tracks, "n0 → n1 is up", func(c *inspection) { firstAt(t, c, trace.LinkUp, "n0").T -= 10 }},
		{"a message outruns its carrier", earliest, "before its earliest arrival over the contacts (6s)", func(c *inspection) {
			firstAt(t, c, trace.EnvelopeDelivered, "n2").T = 6*second - 1
		}},
		{"a packet enters a store early", outages, "is handled before it arrives", func(c *inspection) { firstAt(t, c, trace.StorePut, "n1").T-- }},
		{"a node sends what it doesn't hold", func(c *inspection) string { return named(t, "forwarding").Check(c.Case) }, "from its store", func(c *inspection) { firstAt(t, c, trace.EnvelopeForwarded, "n1").Cause = 1 }},
	} {
		t.Run(row.name, func(t *testing.T) {
			c := ranFerry(t)
			require.Empty(t, row.oracle(c))
			row.change(c)
			c.record.Reindex()
			assert.Contains(t, row.oracle(c), row.says)
		})
	}
}

// n0 hears n1 only from 5 s on, and its clock is 10 % slow, so it may wake as late as 5.56 s.
func TestEarliestAllowsForASlowClockAndNoMore(t *testing.T) {
	t.Parallel()
	r := ranCase(t, `version = 5
duration = "1s"
topology = { kind = "line", nodes = 2 }
radio = { bitrate = "1Mbit/s" }
node = [{ id = "n0", clock_drift_ppm = -100000 }]`).record
	latest := func(holder sim.NodeID, forward, leaves clock.Time) clock.Time {
		there, back := topology.Ends{From: holder, To: 1 - holder}, topology.Ends{From: 1 - holder, To: holder}
		contacts := []contactmodel.Contact{{Ends: there, Start: forward, End: 9 * second}, {Ends: back, Start: 5 * second, End: 9 * second}}
		put, out := &trace.Event{Node: holder}, &trace.Event{Node: holder, T: leaves}
		put.Destination, put.Copies = 1-holder, 1
		d := &deliveries{stored: []*trace.Event{put, out}}
		return d.allowForSlowClocks(r, contacts, contacts, put, 5*second)
	}
	assert.InDelta(t, 5e9/0.9, float64(latest(0, second, 6*second)), 3)
	assert.Equal(t, 5*second, latest(1, second, 6*second), "the clock is right")
	assert.Equal(t, 5*second, latest(0, 5*second, 6*second), "the holder sees its own link come up")
	assert.Equal(t, 5*second, latest(0, second, 4*second), "the message has left")

	c := ranCase(t, string(must(os.ReadFile("testdata/allowed/slow-clock-awaits-a-contact.toml"))))
	assert.Negative(t, c.unlimitedVariant().NodeDefaults.ClockDrift)
}

func TestEarliestSeesDoctoredArrivals(t *testing.T) {
	t.Parallel()
	const ms = second / 1000
	for _, row := range []struct {
		strategy string
		at       clock.Time
		right    bool
	}{
		{"contact_graph", 6*second + ms, true},
		{"contact_graph", 6*second + ms - 1, false},
		{"contact_graph", 6*second + ms + 1, false},
		{"epidemic", 6*second + 3*ms, true},
		{"epidemic", 6*second + 20*ms, false},
		{"epidemic", clock.Never, false},
	} {
		c := ranFerry(t)
		sent := firstAt(t, c, trace.EnvelopeSent, "n0")
		probes := &deliveries{sent: []*trace.Event{sent}, arrived: map[trace.EnvelopeID]*trace.Event{}}
		if row.at != clock.Never {
			probes.arrived[sent.ID] = &trace.Event{T: row.at}
		}
		c.Scenario.Routing.Strategy = row.strategy
		assert.Equal(t, row.right, c.checkArrivals(c.Schema(), c.Mesh, probes) == "", row)
	}
}
