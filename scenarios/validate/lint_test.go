package validate_test

import (
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/tests/scenariotest"
)

const (
	allPairs = "[[traffic]]\nto = \"each\"\narrivals = \"periodic\"\nrate = \"1/s\"\n"
	apart    = "[topology]\nkind = \"links\"\nnodes = 5\n[[links]]\nbetween = [\"n0\", \"n1\"]\n[[links]]\nfrom = \"n3\"\nto = \"n2\"\n[[links]]\nbetween = [\"n3\", \"n4\"]\n"
	hopMeant = " (if intended, add it to allow_warnings)"
	wayMeant = " (if intended, add an expectation on drops.no_route)"
	knowMean = " (if intended, add an expectation on drops.unknown_peer)"
	mtuMean  = " (if intended, add an expectation on drops.mtu)"
)

func oneFault(until string) string {
	return scenariotest.Line("2") + "[[fault]]\nname = \"cut\"\nkind = \"link_down\"\nat = \"4s\"\nuntil = \"" + until + "\"\nlinks = [\"n0-n1\"]\n"
}

// twoTalk is n0 that sends a message a second to n1.
func twoTalk(keys string, size int, expect string) string {
	return scenariotest.Line("2") + keys + "[[traffic]]\nfrom = \"n0\"\nrate = \"1/s\"\nsize = " + strconv.Itoa(size) + "\n" + expect
}

// Each lint where it has to speak, and just short of it. Scenarios last 10 s.
func TestLint(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ name, text, want string }{
		{"hop limit", scenariotest.Line("4") + "[routing]\nmax_hops = 2\n" + allPairs, `x.toml:7: warning: routing.max_hops = 2: is too low for 2 of the 12 ordered pairs (16.7 %) of traffic "t1", which need up to 3 hops` + hopMeant},
		{"hop limit, enough", scenariotest.Line("4") + "[routing]\nmax_hops = 3\n" + allPairs, ""},
		{"hop limit, not written", scenariotest.Line("10") + "[[traffic]]\nname = \"far\"\nfrom = \"n0\"\nto = \"n9\"\nrate = \"1/s\"\n", `x.toml:1: warning: routing.max_hops = 8: is too low for 1 of the 1 ordered pairs (100 %) of traffic "far", which need up to 9 hops` + hopMeant},
		{"hop limit, of who talks", scenariotest.Line("4") + "[routing]\nmax_hops = 1\n[[traffic]]\nfrom = [\"n0\", \"n3\"]\nto = [\"n1\", \"n2\"]\nrate = \"1/s\"\n", `x.toml:7: warning: routing.max_hops = 1: is too low for 2 of the 4 ordered pairs (50 %) of traffic "t1", which need up to 2 hops` + hopMeant},
		{"hop limit, no traffic", scenariotest.Line("4") + "[routing]\nmax_hops = 2\n", `x.toml:7: warning: routing.max_hops = 2: is too low for 2 of the 12 ordered pairs (16.7 %), which need up to 3 hops` + hopMeant},
		{"hop limit, meant", scenariotest.Line("4") + "[routing]\nmax_hops = 2\n" + allPairs + "[[expect]]\nat_end = \"drops.hop_limit > 0\"\n", ""},
		{"hop limit, not meant", scenariotest.Line("4") + "[routing]\nmax_hops = 2\n[[expect]]\nat_end = \"drops.hop_limit == 0\"\n", `x.toml:7: warning: routing.max_hops = 2: is too low for 2 of the 12 ordered pairs (16.7 %), which need up to 3 hops` + hopMeant},
		{"hop limit, broadcast", scenariotest.Line("4") + "[routing]\nmax_hops = 2\n[[traffic]]\nto = \"*\"\nrate = \"1/s\"\n", `x.toml:7: warning: routing.max_hops = 2: is too low for 2 of the 12 ordered pairs (16.7 %) of traffic "t1", which need up to 3 hops; a flood may need more, because the first packet to arrive may not have taken the fewest hops` + hopMeant},
		{"hop limit, the quick way is long", "[topology]\nkind = \"ring\"\nnodes = 5\n[[links]]\nbetween = [\"n0\", \"n1\"]\nlatency = \"9ms\"\n[routing]\nmax_hops = 3\n[[traffic]]\nfrom = \"n0\"\nto = \"n1\"\nrate = \"1/s\"\n", `x.toml:10: warning: routing.max_hops = 3: is too low for 1 of the 1 ordered pairs (100 %) of traffic "t1", which need up to 4 hops` + hopMeant},
		{"ack timeout", scenariotest.Line("3") + "[link]\nlatency = \"125ms\"\n[routing]\nstrategy = \"adaptive\"\n" + allPairs, `x.toml:8: warning: routing.ack_timeout = "500ms": does not exceed the round-trip time of 2 of the 6 ordered pairs (33.3 %) of traffic "t1", which is up to 500ms; late acknowledgements are ignored, so packets are flooded`},
		{"ack timeout, enough", scenariotest.Line("3") + "[link]\nlatency = \"130ms\"\n[routing]\nstrategy = \"adaptive\"\nack_timeout = \"521ms\"\n" + allPairs, ""},
		{"ack timeout, broadcast", scenariotest.Line("3") + "[link]\nlatency = \"130ms\"\n[routing]\nstrategy = \"adaptive\"\n[[traffic]]\nto = \"*\"\nrate = \"1/s\"\n", ""},
		{"direct", scenariotest.Line("3") + "[routing]\nstrategy = \"direct\"\n" + allPairs, `x.toml:7: warning: routing.strategy = "direct": reaches only neighbours, but 2 of the 6 ordered pairs (33.3 %) of traffic "t1" are not neighbours, such as n2 → n0` + wayMeant},
		{"direct, neighbours", scenariotest.Line("2") + "[routing]\nstrategy = \"direct\"\n" + allPairs, ""},
		{"isolated", "[topology]\nkind = \"links\"\nnodes = 6\n[[links]]\nbetween = [\"n0\", \"n4\"]\n", `x.toml:3: warning: topology: 4 of 6 nodes have no links: n1 n2 n3 …` + wayMeant},
		{"unreachable", apart + allPairs, `x.toml:14: warning: traffic[0].to: 14 of the 20 ordered pairs (70 %) have no path, such as n2 → n0` + wayMeant},
		{"unreachable, but nobody wants to", apart + "[[traffic]]\nfrom = \"n4\"\nto = [\"n2\", \"n3\"]\nrate = \"1/s\"\n", ""},
		{"unknown", scenariotest.Line("3") + "[registry]\nstart = \"neighbours\"\n" + allPairs, `x.toml:7: warning: registry.start = "neighbours": for 2 of the 6 ordered pairs (33.3 %) of traffic "t1" the source does not know the destination at the start, such as n2 → n0` + knowMean},
		{"unknown, broadcast", scenariotest.Line("3") + "[registry]\nstart = \"none\"\n[[traffic]]\nto = \"*\"\nrate = \"1/s\"\n", ""},
		{"fault", oneFault("10s"), ""},
		{"fault that does not end", oneFault("10.1s"), `x.toml:10: warning: fault[0].until = "10.1s": is after the end of the run (10s), so the fault never ends`},
		{"within", oneFault("8s") + "[[expect]]\nwithin = \"true\"\nafter = \"cut\"\nlimit = \"2s\"\n", ""},
		{"within, too late", oneFault("8s") + "[[expect]]\nwithin = \"true\"\nafter = \"cut\"\nlimit = \"2001ms\"\n", `x.toml:15: warning: expect[0].limit = "2.001s": extends past the end of the run (10s), because the fault ends at 8s`},
		{"within, never", oneFault("11s") + "[[expect]]\nwithin = \"true\"\nafter = \"cut\"\nlimit = \"1s\"\n", "x.toml:10: warning: fault[0].until = \"11s\": is after the end of the run (10s), so the fault never ends\n" + `x.toml:14: warning: expect[0].after = "cut": does not end within the run (10s), so the expectation is never checked`},
		{"traffic without messages", scenariotest.Line("2") + "[[traffic]]\ninterval = \"1h\"\n", `x.toml:6: warning: traffic[0]: sends nothing in this run: the first message would be sent at 2878.151309931s`},
		{"traffic without messages before it stops", scenariotest.Line("2") + "[[traffic]]\ninterval = \"5s\"\nstop = \"1ms\"\n", `x.toml:6: warning: traffic[0]: sends nothing in this run: the first message would be sent at 3.997432375s`},
		{"traffic, one message", scenariotest.Line("2") + "[[traffic]]\narrivals = \"periodic\"\nstart = \"10s\"\ninterval = \"1h\"\n", ""},
		{"window after the traffic", scenariotest.Line("2") + "[measure]\nwarmup = \"3s\"\n[[traffic]]\narrivals = \"periodic\"\ninterval = \"1s\"\ncount = 3\n", `x.toml:6: warning: measure: excludes all of traffic "t1": its last message is sent at 2s, but the window begins at 3s`},
		{"window on the last message", scenariotest.Line("2") + "[measure]\nwarmup = \"2s\"\n[[traffic]]\narrivals = \"periodic\"\ninterval = \"1s\"\ncount = 3\n", ""},
		{"window before the traffic", scenariotest.Line("2") + "[measure]\ndrain = \"6s\"\n[[traffic]]\nstart = \"4001ms\"\narrivals = \"periodic\"\ninterval = \"1s\"\n", `x.toml:6: warning: measure: excludes all of traffic "t1": its first message is sent at 4.001s, but the window ends at 4s`},
		{"mtu", twoTalk("[link]\nmtu = 199\n", 200, ""), `x.toml:11: warning: traffic[0].size = 200: for 1 of the 1 senders of traffic "t1", messages of at least 200 bytes exceed the mtu of every outgoing link of the source, which is at most 199` + mtuMean},
		{"mtu, with sessions", twoTalk("[link]\nmtu = 512\n[session]\nenabled = true\n", 2000, ""), ""},
		{"mtu, too small for fragments", twoTalk("[link]\nmtu = 511\n[session]\nenabled = true\n", 2000, ""), `x.toml:13: warning: traffic[0].size = 2000: for 1 of the 1 senders of traffic "t1", messages of at least 2000 bytes exceed the mtu of every outgoing link of the source, which is at most 511; sessions fragment messages only for links with an mtu of at least 512` + mtuMean},
		{"mtu, just as large", twoTalk("[link]\nmtu = 200\n", 200, ""), ""},
		{"mtu, meant", twoTalk("[link]\nmtu = 199\n", 200, "[[expect]]\nat_end = \"drops.mtu > 0\"\n"), ""},
		{"mtu, of one link", scenariotest.Line("3") + "[link]\nmtu = 9\n[[links]]\nbetween = [\"n0\", \"n1\"]\nmtu = 300\n[[traffic]]\nrate = \"1/s\"\nsize = { uniform = [250, 900] }\n", `x.toml:13: warning: traffic[0].size = { uniform = [250, 900] }: for 1 of the 3 senders of traffic "t1", messages of at least 250 bytes exceed the mtu of every outgoing link of the source, which is at most 9` + mtuMean},
		{"against a one-way link", apart + "[[traffic]]\nfrom = \"n2\"\nto = \"n4\"\nrate = \"1/s\"\n",
			`x.toml:15: warning: traffic[0].to: 1 of the 1 ordered pairs (100 %) have no path, such as n2 → n4; in [[links]], from and to make a one-way link, so use between for a two-way link` + wayMeant},
		{"one way", apart + "[routing]\nstrategy = \"link_state\"\n[[traffic]]\nfrom = \"n4\"\nto = [\"n2\", \"n3\"]\nrate = \"1/s\"\n", `x.toml:14: warning: routing.strategy = "link_state": uses only two-way links, but 1 of the 5 links are one-way, such as n3->n2; in [[links]], use between instead of from and to` + wayMeant + "\n" +
			`x.toml:17: warning: traffic[0].to: 1 of the 2 ordered pairs (50 %) have no path, such as n4 → n2` + wayMeant},
		{"one way, meant", apart + "[routing]\nstrategy = \"distance_vector\"\n" + allPairs + "[[expect]]\nat_end = \"drops.no_route > 0\"\n", ""},
		{"mtu of adverts", scenariotest.Line("3") + "[link]\nmtu = 94\n[routing]\nstrategy = \"link_state\"\n", `x.toml:9: warning: routing.strategy = "link_state": sends control messages of at least 95 bytes, which are too large for 4 of the 4 links, such as n0->n1; their mtu is at most 94` + mtuMean},
		{"mtu of adverts, just as large", scenariotest.Line("3") + "[link]\nmtu = 95\n[routing]\nstrategy = \"link_state\"\n", ""},
		{"mtu of vectors", scenariotest.Line("17") + "[link]\nmtu = 9\n[[links]]\nbetween = [\"n0\", \"n1\"]\nmtu = 3000\n[routing]\nstrategy = \"distance_vector\"\nmax_hops = 16\n", `x.toml:12: warning: routing.strategy = "distance_vector": sends control messages of at least 834 bytes, which are too large for 30 of the 32 links, such as n1->n2; their mtu is at most 9` + mtuMean},
		{"mtu of a hub's hellos", strings.Replace(scenariotest.Line("20"), `"line"`, `"star"`, 1) + "[link]\nmtu = 100\n[routing]\nstrategy = \"link_state\"\n", `x.toml:9: warning: routing.strategy = "link_state": sends control messages of at least 152 bytes, which are too large for 19 of the 38 links, such as n0->n1; their mtu is at most 100` + mtuMean},
		{"mtu of adverts, meant", scenariotest.Line("3") + "[link]\nmtu = 9\n[routing]\nstrategy = \"link_state\"\n[[expect]]\nat_end = \"drops.mtu > 0\"\n", ""},
		{"mtu, sometimes", scenariotest.Line("3") + "[link]\nmtu = 9\n[[traffic]]\nrate = \"1/s\"\nsize = { uniform = [9, 900] }\n", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			s, err := scenariotest.Parse(c.text)
			require.NoError(t, err)
			assert.Equal(t, c.want, scenariotest.Warnings(s))
		})
	}
}

// A static table that leads into dead ends and loops.
func TestLintOfStaticTables(t *testing.T) {
	t.Parallel()
	const text = "[topology]\nkind = \"ring\"\nnodes = 4\n[routing]\nstrategy = \"static\"\nfile = \"r.csv\"\nmax_hops = 2\n[[traffic]]\nto = \"n3\"\nfrom = [\"n0\", \"n1\", \"n2\"]\nrate = \"1/s\"\n"
	for table, want := range map[string]string{
		"n0,n3,n3\nn1,n3,n0\nn2,n3,n3\n": "",
		"n0,n3,n1\nn1,n3,n2\nn2,n3,n3\n": `x.toml:9: warning: routing.max_hops = 2: is too low for 1 of the 3 ordered pairs (33.3 %) of traffic "t1", which need up to 3 hops` + hopMeant,
		"n0,n3,n1\nn2,n3,n3\n":           `x.toml:8: warning: routing.file = "r.csv": routes 2 of the 3 ordered pairs (66.7 %) of traffic "t1" to a dead end, such as n0 → n3` + wayMeant,
		"n0,n3,n1\nn1,n3,n0\nn2,n3,n1\n": `x.toml:8: warning: routing.file = "r.csv": routes 3 of the 3 ordered pairs (100 %) of traffic "t1" in a loop, such as n0 → n3` + wayMeant,
	} {
		s, err := scenariotest.Parse(text, "r.csv", "node,destination,next\n"+table)
		require.NoError(t, err)
		assert.Equal(t, want, scenariotest.Warnings(s), table)
	}
}

// What comes and goes is judged by what it is at best, and flows row by row.
func TestLintOfFiles(t *testing.T) {
	t.Parallel()
	plan := "source,target,start,end\na,b,0s,6s\nb,c,5s,9s\n"
	s, err := scenariotest.Parse(scenariotest.ContactsTopology+"[link]\nbandwidth = \"1bit/s\"\n[routing]\nmax_hops = 1\n"+allPairs, "plan", plan)
	require.NoError(t, err)
	assert.Equal(t, `x.toml:9: warning: routing.max_hops = 1: is too low for 2 of the 6 ordered pairs (33.3 %) of traffic "t1", which need up to 2 hops; they may need more as contacts change`+hopMeant, scenariotest.Warnings(s))

	s, err = scenariotest.Parse(scenariotest.Line("4")+"[link]\nbandwidth = \"24kbit/s\"\n[routing]\nmax_hops = 2\n[[traffic]]\nfile = \"f.csv\"\n",
		"f.csv", "source,destination,start,interval,size,count\nn0,n3,0s,1s,100,2\nn0,n1,0s,10ms,20,200\nn1,n0,0s,10ms,40,200\nn1,n0,2s,10ms,40,200\nn0,*,,,,\n")
	require.NoError(t, err)
	assert.Equal(t, `x.toml:9: warning: routing.max_hops = 2: is too low for 2 of the 7 ordered pairs (28.6 %) of traffic "t1", which need up to 3 hops`+hopMeant, scenariotest.Warnings(s))
}

// Lint is asked for before a run and by its result, and done once; a scenario that
// has changed since is looked at anew.
func TestLintIsRemembered(t *testing.T) {
	t.Parallel()
	s, err := scenariotest.Parse(scenariotest.Line("10") + allPairs)
	require.NoError(t, err)
	memory := s.Origin().Linted
	assert.Empty(t, memory.Text, "loading asks for errors only")
	first := run.InputWarnings(s)
	require.Len(t, first, 1)
	memory.Problems[0].Message = "remembered"
	result, err := run.Run(s, scenarios.Options{})
	require.NoError(t, err)
	require.Len(t, result.Warnings, 1+len(scenariotest.MeasuredWarnings(result)))
	assert.Contains(t, result.Warnings[0], "remembered")
	s.Routing.MaxHops = 9
	assert.Empty(t, run.InputWarnings(s))
	s.Routing.MaxHops = 8
	assert.Equal(t, first, run.InputWarnings(s))

	other, err := load.With(s, scenarios.WithSet("routing.max_hops=8"))
	require.NoError(t, err)
	assert.NotSame(t, s.Origin().Linted, other.Origin().Linted)
}

// A large mesh is surveyed by a sample, and says so.
func TestLintOfALargeMesh(t *testing.T) {
	s, err := scenariotest.Parse("[topology]\nkind = \"ring\"\nnodes = 10000\n[link]\nbandwidth = \"1Mbit/s\"\n[routing]\nmax_hops = 255\n[[traffic]]\nrate = \"0.001/s\"\n")
	require.NoError(t, err)
	assert.Regexp(t, `^x.toml:9: warning: routing.max_hops = 255: is too low for \d+ of the \d+ ordered pairs \(94.9 %, in a sample of 35 of 10000 destinations\) of traffic "t1", which need up to 5000 hops`, scenariotest.Warnings(s))
}
