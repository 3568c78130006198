package topology_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/clock"
	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

// planText writes the contacts of a mesh as one line.
func planText(m *scenarios.Mesh) string {
	var all []string
	for _, c := range m.Contacts {
		end := ""
		if c.End != clock.Never {
			end = schema.FormatDuration(schema.Duration(c.End))
		}
		all = append(all, fmt.Sprintf("%s>%s %s..%s", m.Nodes[c.From].ID, m.Nodes[c.To].ID, schema.FormatDuration(schema.Duration(c.Start)), end))
	}
	return strings.Join(all, ", ")
}

// What each format means, and what it warns of.
func TestContactPlans(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ text, plan, warnings string }{
		"csv": {
			"# ferry\nsource,target,start,end,direction\na,b,1s,2s,\n7,b,0s,,forward\nb,a,2s,3s,\n",
			"a>b 1s..3s, b>a 1s..3s, n7>b 0s..", "",
		},
		"csv, overlaps": {
			"source,target,start,end,direction\na,b,1s,4s,\nb,a,2s,3s,\na,b,3s,5s,forward\na,a,1s,2s,\n",
			"a>b 1s..5s, b>a 1s..4s",
			"plan:3: warning: the contact of a and b overlaps the one on line 2; merging them (and 1 more)\nplan:5: warning: target = \"a\": is the same as the source; contact ignored",
		},
		"ONE": {
			"# comment\n0.00 CONN 3 p4 up\n1.50 CONN p4 3 down\n1.5 CONN 3 p4 UP\n2 C M1 3 p4 100\n3.25 CONN 3 5 up 0\n4 CONN 3 p4 down\n",
			"n3>n5 3.25s.., n3>p4 0s..4s, n5>n3 3.25s.., p4>n3 0s..4s",
			"plan:5: warning: is not a CONN event; skipped",
		},
		"ONE, cut": {
			"1 CONN a b down\n2 CONN a b up\n3 CONN b a up\n4 CONN a b down\n",
			"a>b 2s..4s, b>a 2s..4s",
			`plan:1: warning: state = "down": a and b are not connected; skipped
plan:3: warning: state = "up": b and a are already connected (line 2); skipped`,
		},
		"contact list": {
			"31220\t15\t31\n31220\t15\t22\n31240\t31\t15\n31280\t15\t31\n",
			"n15>n22 0s..20s, n15>n31 0s..40s, n15>n31 60s..80s, n22>n15 0s..20s, n31>n15 0s..40s, n31>n15 60s..80s", "",
		},
		"contact list, twice": {
			"20 1 2 5A 5B\n20 2 1 5B 5A\n", "n1>n2 0s..20s, n2>n1 0s..20s",
			`plan:2: warning: the contact of n1 and n2 overlaps the one on line 1; merging them`,
		},
		"ION": {
			"## begin ionadmin\n1 1 ''\ns\na contact +0 +60 1 2 1000\na contact +60 +90 1 2 1000 1.0\na contact +5 +60 2 1 500\na contact -1 -1 2 2 0\na range +0 +90 1 2 1\n@ +100\na contact +0 +1 2 10 8\na range +0 +1 10 2 0\n",
			"n1>n2 0s..90s, n2>n1 5s..60s, n2>n10 100s..101s",
			"plan:2: warning: is neither a scheduled contact nor a range; skipped (and 2 more)\n" +
				"plan:10: warning: this contact has no range; meshsim uses it, but ION would not route over it",
		},
	} {
		t.Run(name, func(t *testing.T) {
			s, err := scenariotest.Parse(scenariotest.ContactsTopology, "plan", c.text)
			require.NoError(t, err)
			s.Duration = time.Hour
			m, err := topology.New(s)
			require.NoError(t, err)
			assert.Equal(t, c.plan, planText(m))
			var warnings []string
			for _, w := range run.InputWarnings(s) {
				warnings = append(warnings, w.String())
			}
			assert.Equal(t, c.warnings, strings.Join(warnings, "\n"))
		})
	}
}

// A plan gives values of links, in cells or as rates and ranges.
func TestValuesInContactPlans(t *testing.T) {
	t.Parallel()
	s, err := scenariotest.Parse(scenariotest.ContactsTopology+"[link]\nlatency = \"3ms\"\nheader = 8\n", "plan",
		"source,target,start,end,latency,loss,bandwidth,queue,direction\na,b,1s,2s,5ms,,1kbit/s,,\nb,a,3s,4s,,2%,,7,forward\na,b,5s,6s,5ms,,,,\n")
	require.NoError(t, err)
	m, err := topology.New(s)
	require.NoError(t, err)
	fiveMS := schema.Constant(5 * time.Millisecond)
	assert.Equal(t, []topology.MeshLink{
		{From: 0, To: 1, Link: schema.Link{Latency: fiveMS, Bandwidth: 1000, Header: 8, QueuePolicy: "drop_tail"}},
		{From: 1, To: 0, Link: schema.Link{Latency: fiveMS, Bandwidth: 1000, Header: 8, Loss: 20_000_000, Queue: schema.QueueSize{Unit: schema.QueueCopies, Max: 7}, QueuePolicy: "drop_tail"}},
	}, m.Links)

	s, err = scenariotest.Parse(scenariotest.ContactsTopology, "plan", "a contact +0 +9 1 2 1000\na contact +0 +9 2 1 500\na contact +0 +9 2 3 1\na contact +0 +9 3 2 1\n"+
		"a range +0 +9 1 2 4\na range +0 +9 3 2 5\na range +0 +9 2 1 6\n")
	require.NoError(t, err)
	m, err = topology.New(s)
	require.NoError(t, err)
	var got []string
	for _, l := range m.Links {
		got = append(got, fmt.Sprintf("%s>%s %v %d", m.Nodes[l.From].ID, m.Nodes[l.To].ID, l.Latency.Least(), l.Bandwidth))
	}
	assert.Equal(t, []string{"n1>n2 4s 8000", "n2>n1 6s 4000", "n2>n3 1ms 8", "n3>n2 5s 8"}, got)
}

// Every fault of a plan has its line, key and reason.
func TestBadContactPlans(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"":                              `plan:1: is not a contact plan in a known format; allowed: ` + topology.PlanFormats,
		"source,target,start\na,b,1s\n": `plan:1: end: is missing; allowed: source,target,start,end,latency,loss,bandwidth,queue,direction,date,status`,
		"source,target,start,end,latency,direction\na,b,2s,2s,,\na,b,1,2s,,\na,,1s,2s,0s,\na,c,1s,2s,0s,up\na,b,9999h,2s,,\n":  "plan:5: direction = \"up\": is not known; allowed: both forward\nplan:6: start = \"9999h\": is out of range; allowed: at most 8760h",
		"1 CONN a b up\n0.5 CONN c d up\n1 CONN a b down\nx CONN a b up\n2 CONN a b sideways\n3 CONN a b\n4 CONN a b up x y\n": "plan:2: time = \"0.5\": is earlier than the time on line 1\nplan:4: time = \"x\": is not a time; allowed: seconds such as 12.5\nplan:5: state = \"sideways\": is not known; allowed: up down\nplan:6: has 4 words; allowed: TIME CONN A B up|down\nplan:7: has 7 words; allowed: TIME CONN A B up|down",
		"20 1 2\n20.5.1 1 2\n40 1\n40 1 a->b\n99999999999999999999 1 2\n99999999999 1 2\n":                                     "plan:2: t = \"20.5.1\": \"20.5.1\" is not a number; allowed: seconds, exact to 1ns\nplan:3: has 2 words; allowed: t i j, or t i j and two groups; name any other columns, as with --assume columns=source,target,start,end\nplan:5: t = \"99999999999999999999\": is too large; allowed: seconds, exact to 1ns\nplan:6: t = \"99999999999\": is too large; allowed: seconds, exact to 1ns",
		"20 1 2\n99999999 1 2\n": `plan:2: t = "99999999": is out of range; allowed: at most 8760h`,
		"a contact +0 +60 1 2 1000\na contact +70 +80 1 2 2000\na contact 2025/01/01-00:00:00 +1 1 2 5\na contact +5 +5 1 2 0\na contact +1 +2 1 2\nd contact * 1 2\na range +0 +1 1 2 1\na range +1 +2 1 2 2\na range +0 +1 1 2 99999\n": "plan:5: has 6 words; allowed: a contact +START +STOP FROM TO RATE\nplan:6: modifies the plan, which is not supported; list the final plan as lines \"a contact\" and \"a range\"\nplan:9: latency = \"99999\": is out of range; allowed: 0 … 86400",
		"hello world\n": `plan:1: is not a contact plan in a known format; allowed: ` + topology.PlanFormats,
	} {
		_, err := scenariotest.Parse(scenariotest.ContactsTopology, "plan", text)
		assert.EqualError(t, err, want, text)
	}
	_, err := scenariotest.Parse(scenariotest.ContactsTopology)
	assert.EqualError(t, err, `x.toml:5: topology.path = "plan": there is no such file`)
}

// Where links take their latency from places, the plan's own stays.
func TestPlannedLatencyBesidePlaces(t *testing.T) {
	t.Parallel()
	s, err := scenariotest.Parse(scenariotest.ContactsTopology+"[link]\ngeo = true\n[[node]]\nid = \"a\"\nlat = 0.0\nlon = 0.0\n[[node]]\nid = \"b\"\nlat = 0.0\nlon = 10.0\n", "plan",
		"source,target,start,end,latency,direction\na,b,1s,2s,3ms,forward\nb,a,1s,2s,,forward\n")
	require.NoError(t, err)
	m, err := topology.New(s)
	require.NoError(t, err)
	assert.Equal(t, schema.Constant(3*time.Millisecond), m.Links[0].Latency)
	assert.Equal(t, schema.Constant(5560*time.Microsecond), m.Links[1].Latency, "10 degrees along the equator")
}

// Whatever words a plan is made of, it is read or refused, with a line each.
func TestAnyPlanIsReadOrRefused(t *testing.T) {
	t.Parallel()
	words := []string{"source,target,start,end", "a,b,1s,2s", "CONN", "up", "down", "a", "contact", "range", "+0", "+60", "-1", "0", "1", "2", "20", "40.5", "1e9",
		"@", "#", "''", "\"", ",", "a->b", "*", "99999999999999999999", "µ", "-", "{ uniform = {} }", "9223372036854775807"}
	sound := [][]string{
		{"source,target,start,end", "a,b,1s,2s", "a,b,0s,5s"}, {"20 1 2", "40 1 2", "20 2 1"},
		{"0 CONN a b up", "1 CONN a b down", "1 CONN a c up"}, {"a contact +0 +60 1 2 1000", "a range +0 +9 1 2 1", "s"},
	}
	read := 0
	rapid.Check(t, func(t *rapid.T) {
		var text strings.Builder
		format := rapid.SampledFrom(sound).Draw(t, "format")
		text.WriteString(format[0] + "\n" + format[1] + "\n")
		for range rapid.IntRange(0, 4).Draw(t, "lines") {
			line := rapid.SampledFrom(format).Draw(t, "line")
			if rapid.IntRange(0, 3).Draw(t, "bad") == 3 {
				line = strings.Join(rapid.SliceOfN(rapid.SampledFrom(words), 0, 7).Draw(t, "words"), " ")
			}
			text.WriteString(line + "\n")
		}
		s, err := scenariotest.Parse(scenariotest.ContactsTopology, "plan", text.String())
		if err == nil {
			read++
			_, err := topology.New(s)
			require.NoError(t, err)
			run.InputWarnings(s)
			return
		}
		for line := range strings.Lines(err.Error()) {
			require.Regexp(t, `^(plan:\d+|x.toml:\d+): .`, line)
		}
	})
	assert.Positive(t, read)
}

func TestContactsAfterTheEnd(t *testing.T) {
	t.Parallel()
	s, err := scenariotest.Parse(scenariotest.ContactsTopology, "plan", "source,target,start,end\na,b,1s,2s\na,b,10s,11s\na,c,10.1s,\n")
	require.NoError(t, err)
	warnings := run.InputWarnings(s)
	require.Len(t, warnings, 1)
	assert.Equal(t, `x.toml:5: warning: topology.path = "plan": 2 of 6 contacts, counted in each direction, begin after the end of the run (10s)`, warnings[0].String())
}

// However contacts overlap and touch, the merged ones cover the same instants, and
// between two of a link there is a gap. MeshAt has the links whose contacts cover
// the instant.
func TestMergedContactsAgainstNaiveTwin(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		text := "source,target,start,end,direction\n"
		type row struct {
			from, to   string
			both       bool
			start, end schema.Duration
		}
		var rows []row
		for range rapid.IntRange(1, 12).Draw(t, "rows") {
			r := row{from: rapid.SampledFrom([]string{"a", "b"}).Draw(t, "from"), to: "c", both: rapid.Bool().Draw(t, "both")}
			r.start = schema.Duration(rapid.IntRange(0, 9).Draw(t, "start")) * time.Second
			r.end = r.start + schema.Duration(rapid.IntRange(1, 4).Draw(t, "for"))*time.Second
			direction := "forward"
			if r.both {
				direction = "both"
			}
			rows = append(rows, r)
			text += fmt.Sprintf("%s,%s,%s,%s,%s\n", r.from, r.to, schema.FormatDuration(r.start), schema.FormatDuration(r.end), direction)
		}
		s, err := scenariotest.Parse(scenariotest.ContactsTopology, "plan", text)
		require.NoError(t, err)
		m, err := topology.New(s)
		require.NoError(t, err)
		for i, c := range m.Contacts[1:] {
			if before := m.Contacts[i]; before.From == c.From && before.To == c.To {
				require.Less(t, before.End, c.Start)
			}
		}
		for at := schema.Duration(0); at <= 10*time.Second; at += time.Second / 2 {
			want := map[string]bool{}
			for _, r := range rows {
				if r.start <= at && at < r.end {
					want[r.from+">"+r.to] = true
					want[r.to+">"+r.from] = want[r.to+">"+r.from] || r.both
				}
			}
			now, err := topology.MeshAt(s, at)
			require.NoError(t, err)
			for _, arrow := range []string{"a>c", "b>c", "c>a", "c>b"} {
				require.Equal(t, want[arrow], slices.Contains(strings.Fields(scenariotest.Arrows(now)), arrow), "%s at %v", arrow, at)
			}
		}
	})
}

func TestMeshAt(t *testing.T) {
	t.Parallel()
	s, err := scenariotest.Parse(scenariotest.ContactsTopology+"[[node]]\nid = \"c\"\n[[links]]\nfrom = \"b\"\nto = \"c\"\n", "plan", "source,target,start,end\na,b,1s,2s\n")
	require.NoError(t, err)
	for at, want := range map[schema.Duration]string{0: "b>c", time.Second: "a>b b>a b>c", 2*time.Second - 1: "a>b b>a b>c", 2 * time.Second: "b>c", 10 * time.Second: "b>c"} {
		m, err := topology.MeshAt(s, at)
		require.NoError(t, err)
		assert.Equal(t, want, scenariotest.Arrows(m), at)
		assert.Len(t, m.Nodes, 3)
	}
	for _, at := range []schema.Duration{-1, 10*time.Second + 1} {
		_, err := topology.MeshAt(s, at)
		assert.ErrorContains(t, err, "is outside the run; allowed: 0s … 10s")
	}
	all, err := topology.New(s)
	require.NoError(t, err)
	assert.Equal(t, "a>b b>a b>c", scenariotest.Arrows(all), "the union")
}

func TestOppositeRowsWithOtherValuesAreDirections(t *testing.T) {
	t.Parallel()
	for rows, want := range map[string]string{
		"a,b,0,9,1kbit/s\nb,a,0,9,2kbit/s":              "a>b 0s..9s, b>a 0s..9s at 1000 and 2000",
		"a,b,0,-1,1kbit/s\nb,a,2,3,2kbit/s":             "a>b 0s.., b>a 2s..3s at 1000 and 2000",
		"a,b,0,9,1kbit/s\nb,a,2,3,1kbit/s":              "a>b 0s..9s, b>a 0s..9s at 1000 and 1000",
		"a,b,0,2,1kbit/s\nb,a,2,3,2kbit/s":              "a>b 0s..3s, b>a 0s..3s at 1000 and 1000",
		"a,b,0,9,1kbit/s,both\nb,a,2,3,2kbit/s,forward": "a>b 0s..9s, b>a 0s..9s at 1000 and 1000",
	} {
		const header = "source,target,contact_start(s),contact_end(s),bandwidth,direction\n"
		m, err := topology.New(scenariotest.MustParse(t, scenariotest.ContactsTopology, "plan", header+rows))
		require.NoError(t, err)
		assert.Equal(t, want, fmt.Sprintf("%s at %d and %d", planText(m), m.Links[0].Bandwidth, m.Links[1].Bandwidth))
	}
}
