package features_test

import (
	"encoding/csv"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/netmodel/earliest"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/tests/scenariotest"
	"meshsim/trace"
	"meshsim/trace/analysis"
)

const contactGraphHead = "ties = \"ordered\"\n" + scenariotest.ContactsTopology + "[link]\nlatency = \"1ms\"\n[routing]\nstrategy = \"contact_graph\"\n"

// deliveriesOf runs a scenario and returns the deliveries of its application messages.
func deliveriesOf(t *testing.T, s *schema.Scenario) (all []trace.Event) {
	events := &analysis.Recording{}
	scenariotest.Run(t, s, scenarios.Options{Sinks: []trace.Sink{events}})
	for _, e := range events.Events {
		if e.Kind == trace.EnvelopeDelivered && e.Flow != (trace.Flow{}) {
			all = append(all, e)
		}
	}
	return all
}

func TestContactGraph(t *testing.T) {
	t.Parallel()
	const (
		plan = "source,target,start,end\na,b,1s,2s\nb,c,3s,4s\nc,z,4s,5s\na,d,3s,4s\nd,z,6s,7s\na,z,8s,9s\n"
		send = "[[traffic]]\nfrom = \"a\"\nto = \"z\"\narrivals = \"periodic\"\ninterval = \"1s\"\ncount = 1\n"
	)
	fault := func(keys, at, until string) string {
		return "[[fault]]\n" + keys + "\nat = \"" + at + "\"\nuntil = \"" + until + "\"\n"
	}
	action := func(kind, peer, at string) string {
		return "[[action]]\nkind = \"" + kind + "\"\nnode = \"a\"\npeer = \"" + peer + "\"\nat = \"" + at + "\"\n"
	}
	const linkDown, crash = "kind = \"link_down\"\nlinks = [\"a<->b\"]", "kind = \"crash\"\nnodes = [\"a\"]\nlose = \"nothing\""
	for _, c := range []struct{ name, keys, contacts, want string }{
		{"the earliest arrival", "", "", "a b c z at 4.001s"},
		{"fewer hops among equals", "", "d,z,4s,5s\n", "a d z at 4.001s"},
		{"the hop limit", "max_hops = 2\n", "", "a d z at 6.001s"},
		{"only the direct contact", "max_hops = 1\n", "", "a z at 8.001s"},
		{"a late contact", fault(linkDown, "500ms", "1500ms"), "", "a b c z at 4.001s"},
		{"a missed contact", fault(linkDown, "500ms", "2500ms"), "", "a d z at 6.001s"},
		{"a missed contact with a fast clock", fault(linkDown, "500ms", "2500ms") + "[node_defaults]\nclock_drift_ppm = 100000\nclock_offset = \"5s\"\n", "", "a d z at 6.001s"},
		{"a restart during the contact", fault(crash, "500ms", "1500ms"), "", "a b c z at 4.001s"},
		{"a restart after the contact", fault(crash, "500ms", "2500ms"), "", "a d z at 6.001s"},
		{"a blocked next hop", action("block", "b", "500ms"), "", "a d z at 6.001s"},
		{"a block that ends", action("block", "b", "300ms") + action("override", "b", "600ms"), "", "a b c z at 4.001s"},
		{"a blocked destination", action("block", "z", "500ms"), "", ""},
		{"an expired message", "[store]\nlifetime = \"2500ms\"\n", "", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := scenariotest.MustParse(t, contactGraphHead+c.keys+send, "plan", plan+c.contacts)
			m, _ := scenariotest.Graph(t, s)
			var got []string
			for _, e := range deliveriesOf(t, s) {
				got = append(append(got, m.IDsOf(e.Path)...), "at", time.Duration(e.T).String())
			}
			assert.Equal(t, c.want, strings.Join(got, " "))
		})
	}
}

// The search finds the given earliest arrivals exactly, and contact_graph adds only latencies.
// A node that forwarded each duplicate would double the packets at every hop.
func TestContactGraphForwardsAMessageOnce(t *testing.T) {
	t.Parallel()
	s := scenariotest.MustParse(t, `topology = { kind = "line", nodes = 8 }
link = { duplicate = "100%" }
routing = { strategy = "contact_graph" }
traffic = [{ from = "n0", to = "n7", arrivals = "periodic", interval = "1s", count = 1 }]`)
	m := scenariotest.Run(t, s, scenarios.Options{}).Metrics
	assert.EqualValues(t, 1, m.Traffic.Delivered)
	assert.EqualValues(t, 7, m.Links.Transmissions, "one for each hop")
}

func TestContactGraphAgainstGivenArrivals(t *testing.T) {
	t.Parallel()
	type message struct {
		from, to sim.NodeID
		sent     clock.Time
	}
	seconds := func(text string) clock.Time {
		d, err := time.ParseDuration(text + "s")
		require.NoError(t, err)
		return clock.Time(d)
	}
	for name, duration := range map[string]time.Duration{"meetings": 2 * time.Hour, "crowd": time.Hour} {
		read := func(suffix string) string {
			text, err := os.ReadFile("../testdata/given/store/" + name + suffix)
			require.NoError(t, err)
			return string(text)
		}
		s := scenariotest.MustParse(t, contactGraphHead+"[[traffic]]\nfile = \"messages\"\n", "plan", read(".contacts.txt"), "messages", read(".messages.csv"))
		s.Duration = duration
		m, _ := scenariotest.Graph(t, s)
		plan := m.Plan(func(*topology.MeshLink) time.Duration { return 0 }, sim.Ranking{})
		arrived := map[message]clock.Time{}
		for _, e := range deliveriesOf(t, s) {
			arrived[message{e.Origin, e.Node, e.T.Add(-e.Latency)}] = e.T
		}
		rows, err := csv.NewReader(strings.NewReader(read(".arrivals.csv"))).ReadAll()
		require.NoError(t, err)
		require.Len(t, rows, 81)
		for _, row := range rows[1:] { // row, source, destination, sent_s, earliest_s
			from, _ := m.Lookup(row[1])
			to, _ := m.Lookup(row[2])
			sent := seconds(row[3])
			path, found := plan.Find(earliest.Query{From: from, To: to, At: sent, MaxHops: 255})
			at, delivered := arrived[message{from, to, sent}]
			require.Equal(t, row[4] != "", found, row)
			require.Equal(t, found, delivered, row)
			if found {
				assert.Equal(t, seconds(row[4]), path.Arrival, row)
				assert.InDelta(t, 10, at.Sub(path.Arrival).Milliseconds(), 9, row)
			}
		}
	}
}
