package cli

import (
	"time"
)

// withBlockedLiar adds a liar that is blocked before most of its claims.
const withBlockedLiar = `adversary=[{nodes="n7",behaviour="lie",at="6s"}] traffic[0].count=4`

// recipeCases has a case for each expectation that we recommend, by file and name.
// An expectation without a name is listed by its expression.
var recipeCases = map[string]map[string]recipeCase{
	recipesPage: {
		"all routes recover within 5 s": {
			setup:     recipeSplit,
			breaks:    []string{`routing.max_hops=2`, `adversary=[{nodes="n1",behaviour="blackhole",at="30s"}]`},
			failsWith: []string{withCrashedSenders},
		},
		"every node can reach every other by 30 s": {
			setup:  recipeSplit,
			breaks: []string{`fault[0].until=35s`, `routing.max_hops=2`},
		},
		"n0 can always reach n5": {
			breaks:    []string{`fault=[{kind="crash",nodes="n0",at="20s",until="21s"}]`},
			failsWith: []string{withCrashedSenders},
		},
		"the route fails over within 15 s": {
			setup:     recipeCrash,
			breaks:    []string{`routing.max_hops=2`, `routing.dead_interval=20s`},
			failsWith: []string{withCrashedSenders},
		},
		"every node reaches a gateway within 15 s": {
			setup: recipeCrash,
			breaks: []string{`fault[0].nodes=["n1","n6"]`, `fault[0].nodes=["n1","n3","n4","n8"]`,
				`fault[0].nodes=["n1","n2","n5","n7"] routing.dead_interval=20s`},
			silences: []string{`fault[0].nodes="*"`, `fault[0].nodes={all_but=["n1","n6"]}`},
			passes:   []string{`fault[0].nodes="n6"`},
		},
		"messages arrive after recovery": {
			setup:     recipeSplit,
			needs:     []string{recipeMessages},
			breaks:    []string{`routing.max_hops=2`, `link.loss=5%`},
			diesAt:    36 * time.Second,
			failsWith: []string{withCrashedSenders},
		},
		"no message is lost in a loop": {
			needs:     []string{recipeMessages},
			breaks:    []string{`routing.max_hops=2`, `routing={strategy="static",file="loop.csv"} traffic[0].from=n0 traffic[0].to=n2`},
			failsWith: []string{withCrashedSenders},
		},
		"messages arrive within 8 hops": {
			diesAt:    36 * time.Second,
			needs:     []string{recipeMessages},
			breaks:    []string{`topology={kind="line",nodes=12}`, `topology={kind="line",nodes=10} routing.max_hops=8`, `routing.max_hops=2`},
			failsWith: []string{withCrashedSenders},
		},
		"no message runs out of hops": {
			needs:  []string{recipeMessages},
			breaks: []string{`routing.max_hops=2`, `routing={strategy="flood",max_hops=2}`, `routing={strategy="contact_graph",max_hops=2}`},
			passes: []string{`routing={strategy="flood",max_hops=3} fault=[{kind="isolate",nodes="*",at="30s"}]`,
				`routing.strategy=contact_graph fault=[{kind="isolate",nodes="*",at="30s"}]`},
		},
		"n0 and n5 complete a handshake": {
			needs:  []string{"handshake.auto = \"all\"\n"},
			breaks: []string{`handshake.auto=neighbours`, `fault=[{kind="isolate",nodes="n5",at="0s",until="21s"}]`},
		},
		"the liar is blocked within 10 s after healing": {
			setup:     recipeTrust + recipeSplit,
			needs:     []string{recipeFacts, recipeLiar},
			breaks:    []string{`knowledge.facts[0].known_by=["n4..n11"]`, `traffic[0].interval=25s`},
			failsWith: []string{withCrashedSenders}, // that partition heals 13 s before the second lie
		},
		"every liar is blocked": {
			setup:  recipeTrust,
			needs:  []string{recipeFacts, recipeLiar},
			breaks: []string{`knowledge.facts[0].known_by=["n0..n7"]`, `traffic[0].interval=15s`},
		},
		"nodes block the liars that they meet": {
			setup:     recipeTrust,
			recurring: `traffic[0].count=9`,
			needs:     []string{recipeFacts, recipeLiar},
			breaks:    []string{`knowledge.facts[0].known_by=["n7"]`},
		},
		"some node blocks each adversary": {
			setup:     recipeTrust,
			recurring: `traffic[0].count=9`,
			needs:     []string{recipeFacts, recipeLiar},
			breaks:    []string{`knowledge.facts[0].known_by=["n7"]`},
			passes:    []string{`handshake.auto=neighbours`},
		},
		"no honest node is ever blocked": {
			setup:  recipeTrust + recipeLiar,
			needs:  []string{recipeFacts},
			breaks: []string{`knowledge.facts=[{id="charter",known_by={all_but=["n2"]},wrong_at=["n2"]}]`},
		},
		"honest nodes can still reach each other": {
			setup:  recipeTrust + recipeFacts + recipeLiar,
			breaks: []string{`routing.max_hops=2`, `adversary[0].nodes=["n1","n3","n4","n8"]`},
		},
		"all honest nodes trust each other": {
			setup:  recipeTrust + recipeLiar,
			needs:  []string{recipeFacts},
			breaks: []string{`trust.verify=quorum`, `handshake.auto=neighbours`},
		},
		"99 % of messages arrive": {
			diesAt:    36 * time.Second,
			needs:     []string{recipeMessages},
			breaks:    []string{`fault=[{kind="crash",nodes="*",at="20s"}]`, `link.loss=5%`},
			failsWith: []string{withCrashedSenders},
		},
		"traffic never stops for 2 s": {
			diesAt: 36 * time.Second,
			needs:  []string{recipeMessages},
			breaks: []string{`fault=[{kind="crash",nodes="*",at="20s",until="23s"}]`, `fault=[{kind="crash",nodes="*",at="32s"}] measure.drain=5s`},
			passes: []string{`link.latency=2100ms routing.strategy=shortest_path`, `measure={warmup="15s",drain="5s"}`, `measure.drain=1999ms`},
		},
		"no message is delivered twice": {
			needs: []string{recipeMessages},
			breaks: []string{`routing={strategy="flood",seen_max=1,max_hops=3} traffic[0].to="*" traffic[0].count=3 ` +
				`fault=[{kind="crash",nodes="n0",at="20s",until="21s",lose="state"}]`},
		},
		"95 % of messages arrive within 200 ms": {
			diesAt:    36 * time.Second,
			needs:     []string{recipeMessages},
			breaks:    []string{`link.latency=90ms`, `link.loss=5%`, someLateAndSomeUnsent},
			failsWith: []string{withSlowLinks, withCrashedSenders},
		},
		"every request is answered within 500 ms": {
			diesAt: 36 * time.Second,
			setup:  recipeRequests, // without it, the name of the flow is an error
			breaks: []string{`link.latency=90ms`, `link.loss=1%`},
			passes: []string{`fault=[{kind="crash",nodes="n7",at="10s",until="15s"}] ` +
				`traffic=[{kind="requests",from="n0",to="n1",rate="1/s",start="5s"},{from="n7",to="n8",rate="2/s"}]`},
			failsWith: []string{withSlowLinks, withCrashedSenders},
		},
		"no false claim is accepted": {
			recurring:   recurringClaims,
			setup:       recipeTrust,
			needs:       []string{recipeClaims, recipeLiar},
			breaks:      []string{`knowledge.facts=[{id="charter",known_by=["n0"],wrong_at={all_but=["n0"]}}]`},
			vacuousWith: withCrashedSenders, // too many claims are lost on their way to those nodes
		},
		"95 % of claims are decided, and no true one is rejected": {
			recurring: recurringClaims,
			setup:     recipeTrust,
			needs:     []string{recipeClaims},
			breaks: []string{`knowledge.facts[0].known_by=["n0"]`, `traffic[1].to=n1 ` + withCrashedSenders,
				withBlockedLiar + ` fault=[{kind="isolate",nodes="n1",at="10s"}]`},
			passes: []string{`traffic[1]={kind="claims",arrivals="periodic",interval="10s",start="10s"} ` + withWarmUpAndDrain,
				withBlockedLiar, withBlockedLiar + ` fault=[{kind="crash",nodes="adversaries",at="15s"}]`},
			failsWith: []string{withCrashedSenders},
		},
		"the claim is held during the partition": {
			with:        `traffic[0].interval=1s`,
			setup:       recipeWitnesses + recipeFacts + recipeSplit,
			needs:       []string{recipeOneClaim},
			breaks:      []string{`fault[0].groups=[["n11"],["*"]]`, `knowledge.facts[1].known_by=["n0","n1","n3"] fault[0].until=39s`},
			vacuousWith: withCrashedSenders, // that partition ends before the claim
		},
		"the held claim is accepted in the end": {
			with:   `traffic[0].interval=1s`,
			setup:  recipeWitnesses + recipeFacts + recipeSplit,
			needs:  []string{recipeOneClaim},
			breaks: []string{`fault[0].until=40s`, `knowledge.facts[1].known_by=["n1"]`},
		},
		"nothing is accepted without consent": {
			needs:  []string{recipeRevocation, recipeIntents},
			breaks: []string{laterGrant, `action[0].consent=limited`, `action[0].at=20s`},
			passes: []string{`action[0].at=20s measure.warmup=21s`},
		},
		"a slow reader loses nothing": {
			with:      `duration=45s`,
			diesAt:    9 * time.Second,
			needs:     []string{recipeSessions, recipeBurst},
			breaks:    []string{`session.block_timeout=100ms`, `session.read_interval=1s`},
			failsWith: []string{withCrashedSenders},
		},
		"the session is back within 10 s": {
			recurring: `traffic=[{from="n0",to="n5",interval="1s",start="5s"}]`,
			setup:     recipeSplit + recipeSessions,
			needs:     []string{recipeBurst},
			breaks: []string{`adversary=[{nodes=["n1","n3","n4","n8"],behaviour="blackhole",at="15s",until="36s"}]`,
				`duration=90s fault[0].until=60s session={enabled=true,reconnect_min="30s",reconnect_max="30s"}`},
			failsWith: []string{withCrashedSenders},
		},
	},
	"README.md": {
		"n0 reaches n2 again": {
			breaks: []string{`routing.max_hops=3`, `routing.dead_interval=20s`, `fault[0].nodes=["n1","n4"]`,
				`fault=[{kind="isolate",nodes="n2",at="28s"}]`},
		},
		"all block the liar": {
			breaks: []string{`knowledge.facts[0].known_by=["n0..n2","n5"]`},
		},
		"nobody else is blocked": {
			breaks: []string{`knowledge.facts[0]={id="charter",domain="mesh",known_by={all_but=["n2"]},wrong_at=["n2"]}`},
		},
		"the whole chat arrives": {
			breaks: []string{`session.enabled=false`, `session.window=2 session.max_queue=2 session.overflow=drop_newest`},
			diesAt: 50 * time.Second,
		},
	},
	"scenarios/library/turncoat.toml": {
		"routes recover": {
			breaks: []string{`routing.max_hops=2`, `adversary=[{nodes="n5",behaviour="blackhole",at="65s"}]`},
		},
		"the split heals quickly": {
			breaks: []string{`routing.max_hops=2`, `fault=[{name="split",kind="isolate",nodes="n11",at="10s"}]`},
		},
		"no message runs out of hops": {
			breaks: []string{`routing.max_hops=2`},
		},
		"all block the liar": {
			breaks: []string{`knowledge.facts[0].known_by=["n0..n5"]`},
		},
		"nobody else is blocked": {
			breaks: []string{`knowledge.facts[0]={id="charter",domain="mesh",known_by={all_but=["n2"]},wrong_at=["n2"]}`},
		},
		"the others trust each other": {
			breaks: []string{`handshake.auto=neighbours`},
		},
		"most messages arrive after recovery": {
			breaks: []string{`link.loss=10%`},
			diesAt: 59 * time.Second,
		},
	},
	"docs/testing/sweep-parameters.md": {
		"traffic.availability > 0.5": {
			breaks: []string{`link.loss=50%`},
			diesAt: 800 * time.Millisecond,
		},
	},
	"docs/code/run-go-daemons.md": {
		"all are alive": {
			with:   withStandIns,
			breaks: []string{`fault=[{kind="crash",nodes="n1",at="8s"}]`},
		},
		"writes resume": {
			with:   withStandIns,
			breaks: []string{`fault=[{kind="isolate",nodes="n1",at="8s"}]`, `fault=[{kind="crash",nodes="*",at="8s"}]`},
		},
	},
	"docs/networks/mobility-and-dtn.md": {
		"traffic.availability >= '95%'": {
			needs:  []string{recipeMessages},
			passes: []string{withStores},
			breaks: []string{`routing.strategy=epidemic routing.max_hops=1`},
			diesAt: 36 * time.Second,
		},
		"traffic.late == 0": {
			setup:  recipeMessages,
			with:   `routing.strategy=epidemic traffic[0].deadline=3s`,
			breaks: []string{`link.latency=2s`, `fault=[{kind="isolate",nodes="*",at="30s"}]`},
		},
	},
	fuzzingPage: {
		"back in time": {
			breaks: []string{`routing.max_hops=2`, silentCut + ` routing.dead_interval=20s`, silentCut + ` routing.strategy=shortest_path`},
			passes: []string{silentCut, `link.loss=10%`, `fault=[{kind="crash",nodes="n5",at="30s"}]`,
				`fault=[{kind="isolate",nodes="n0",at="30s",until="60s"}]`},
			failsWith: []string{withCrashedSenders},
		},
		"the probes arrive": {
			breaks:    []string{`routing.max_hops=2`, `link.loss=10%`},
			diesAt:    80 * time.Second,
			failsWith: []string{withCrashedSenders},
		},
		"arrives": {
			breaks: []string{`link.loss=20%`},
			diesAt: 8 * time.Second,
		},
	},
	failoverPage: {
		"gateway": {
			with:     `each_failure.nodes=library`,
			breaks:   []string{`each_failure.nodes=tower`},
			silences: []string{`fault=[{kind="crash",nodes="*",at="20s"}]`},
		},
		"the backup path isn't overloaded": {
			with:   `each_failure.nodes=library`,
			breaks: []string{`traffic=[{from="church",to="school",rate="500/s",size=1400,start="50s",stop="53s"}]`},
			diesAt: 60 * time.Second,
		},
		"back in 8 s": {
			with:   `routing.dead_interval=5s`,
			breaks: []string{`routing.dead_interval=10s`},
		},
		"routes": {
			breaks: []string{`routing.max_hops=4`, `routing.dead_interval=70s`},
		},
		"the backup is fast": {
			with:   `each_failure.links=clinic<->ridge`,
			dead:   `fault=[{kind="isolate",nodes="*",at="0s"}]`,
			diesAt: 38 * time.Second,
			breaks: []string{`links=[{between=["farm","clinic"],latency="600ms"}]`},
			passes: []string{`topology={kind="ring",nodes=3} each_failure={at="20s",nodes="n0"}`}, // two thirds of the probes have a crashed end
		},
		"the backup carries the traffic": {
			with: `each_failure.links=clinic<->ridge`,
			dead: `fault=[{kind="isolate",nodes="*",at="0s"}]`,
			breaks: []string{`links=[{from="farm",to="clinic",loss="45%"}]`, `links=[{between=["farm","clinic"],corrupt="45%"}]`,
				`links=[{between=["farm","clinic"],bandwidth="15kbit/s"}]`, `each_failure={at="20s",nodes="office"} link.corrupt=20%`,
				`link.corrupt=10%`, `fault=[{kind="isolate",nodes="farm",at="58s"}]`},
			silences: []string{`fault=[{kind="crash",nodes="*",at="38s"}]`},
			passes: []string{`each_failure.links=office<->school links=[{between=["farm","clinic"],latency="50ms",loss="45%"}]`,
				`each_failure={at="20s",nodes="farm"} session.enabled=true`},
		},
	},
	"docs/networks/simulate-radios.md": {
		"traffic.availability >= 0.9": {
			with:   `topology.range=20km`,
			breaks: []string{`topology.range=3km`},
			diesAt: 50 * time.Minute,
		},
		"every sensor is heard": {
			with:   `seed=2`,
			breaks: []string{`traffic[0].phase=aligned`, `fault=[{kind="isolate",nodes="camp",at="1h"}]`},
			diesAt: 9 * time.Hour,
		},
	},
	routingGuide: {
		"quiet":   {mistake: secondTimer},
		"calm":    {mistake: keepsDetour},
		"no leak": {mistake: leaksEntry},
		"all(nodes, program(#).silence < 10)": {
			with:   withStandIns + ` duration=30s fault=[{kind="partition",groups=[["n0"],["n1"]],at="12s"}]`,
			breaks: []string{`fault=[{kind="isolate",nodes="n1",at="2s",until="12s"},{kind="isolate",nodes="n1",at="3s"}]`},
		},
	},
	"docs/trust/test-a-trust-model.md": {
		"trust converges": {
			with:   `trust.warnings=first_hand`,
			breaks: []string{`duration=2s`, `fault=[{kind="isolate",nodes="*",at="1s"}]`},
		},
		"nodes block the liars that they meet": {
			with:   `trust.warnings=first_hand`,
			breaks: []string{`trust.warnings=proof`},
		},
		"no honest node is blocked": {
			breaks: []string{`knowledge.facts[1].known_by=["n0..n5"] knowledge.facts[1].wrong_at=["n6..n11"]`},
		},
	},
	"docs/code/use-other-languages.md": {
		"program('n3').notes == 1": {
			local:  true,
			breaks: []string{`fault=[{kind="crash",nodes="n3",at="1s"}]`},
		},
	},
	"docs/scenarios/write-a-scenario.md": {
		"all late traffic is delivered": {
			breaks: []string{`link.loss=1%`},
			diesAt: 55 * time.Second,
		},
		"routes recover within 10 s": {
			breaks: []string{`routing.max_hops=2`},
		},
	},
	"docs/start/tutorial.md": {
		"trust.oscillations == 0": {
			setup:  recipeTrust + recipeLiar + recipeFacts,
			breaks: []string{`adversary[0].until=15s`},
		},
	},
	"docs/scenarios/debug-a-failure.md": {
		"most arrive": {
			breaks: []string{`fault[0].until=6s`},
			diesAt: 6 * time.Second,
		},
		"recovers": {
			breaks: []string{`fault[0]={name="outage",kind="isolate",nodes="n1",at="2s"}`},
		},
	},
	"cmd/meshsim/cli/starters/trust.toml": {
		"honest nodes reach each other": {
			with:   withFewerNodes,
			breaks: []string{`routing.max_hops=2`},
		},
		"all routes recover": {
			with:   withFewerNodes,
			breaks: []string{`routing.max_hops=2`},
		},
		"no message runs out of hops": {
			with:   withFewerNodes,
			breaks: []string{`routing.max_hops=2`},
		},
		"all nodes block the liars": {
			with:   withFewerNodes,
			breaks: []string{`trust.model=beta`},
		},
		"honest nodes trust each other": {
			with:   withFewerNodes,
			breaks: []string{`handshake.auto=neighbours`},
		},
		"most messages arrive after recovery": {
			with:   withFewerNodes,
			breaks: []string{`link.loss=10%`},
			diesAt: 59 * time.Second,
		},
	},
	"scenarios/load/starter.toml": {
		"almost all messages arrive after recovery": {
			breaks: []string{`link.loss=5%`, `link.bandwidth=12kbit/s`},
			diesAt: 27 * time.Second,
		},
		"the route from n0 to n1 recovers": {
			breaks: []string{`fault[0].until=21s`, `fault=[{kind="isolate",nodes="n1",at="27s"}]`},
		},
	},
	"scenarios/program/starter/host/web.toml": {
		"the last five requests of both clients were answered": {
			with:   withStandIns,
			breaks: []string{`fault=[{kind="isolate",nodes="n1",at="8s"}]`, `fault=[{kind="crash",nodes="*",at="8s"}]`},
		},
	},
	"scenarios/program/starter/node.toml": {
		"n0 learns the note": {
			local:  true,
			breaks: []string{`action=[]`},
		},
		"every node has the note": {
			breaks: []string{`action=[]`, `fault=[{kind="isolate",nodes="n3",at="500ms"}]`},
		},
	},
	"scenarios/program/starter/python/datagrams.toml": {
		"the client completes ten requests and exits": {
			silences: []string{`fault=[{kind="crash",nodes="n2",at="200ms"}]`},
		},
	},
	"scenarios/program/starter/python/echo.toml": {
		"program('n3').pings == 8": {
			breaks: []string{`fault=[{kind="isolate",nodes="n3",at="7s"}]`},
		},
	},
	"scenarios/program/starter/python/frames.toml": {
		"every program has every note at the end": {
			breaks: []string{`fault=[{kind="isolate",nodes="n2",at="10s"}]`},
		},
	},
	"scenarios/program/starter/python/gossip.toml": {
		"every program knows every rumour": {
			breaks: []string{`fault=[{kind="isolate",nodes="n5",at="14s"}]`},
		},
	},
	"scenarios/program/starter/python/latecomer.toml": {
		"the program catches up within 3 s": {
			silences: []string{`fault=[{kind="isolate",nodes="n5",at="19s",until="24s"}]`},
		},
		"the program has every record at the end": {
			breaks: []string{`fault=[{kind="isolate",nodes="n5",at="30s"}]`},
		},
	},
}
