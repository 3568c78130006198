package cli

// The parts from which the recipes' scenarios are assembled.
const (
	recipeMesh = `version = 5
duration = "40s"
topology = { kind = "torus", rows = 3, columns = 4 }
link.latency = "10ms"
routing = { strategy = "link_state", max_hops = 16 }
`
	recipeTrust = `handshake.auto = "all"
knowledge.facts = [{ id = "charter", known_by = "*" }]
`
	recipeSessions = `session = { enabled = true, window = 8, read_interval = "50ms", block_timeout = "1m" }
`
	recipeSplit = `fault = [{ name = "split", kind = "partition", groups = [["n0..n3"], ["*"]], at = "10s", until = "16s" }]
`
	recipeCrash = `fault = [{ name = "crash", kind = "crash", nodes = ["n1", "n3"], at = "10s" }]
`
	recipeLiar = `adversary = [{ nodes = "n7", behaviour = "lie", at = "10s" }]
`
	recipeMessages = `traffic = [{ rate = "1/s", start = "5s" }]
`
	recipeRequests = `traffic = [{ kind = "requests", rate = "1/s", start = "5s" }]
`
	recipeBurst = `traffic = [{ from = "n0", to = "n5", interval = "10ms", start = "5s", count = 200 }]
`
	recipeFacts = `traffic = [{ kind = "facts", to = "each", arrivals = "periodic", interval = "7s", start = "5s", count = 3 }]
`
	recipeClaims = `traffic = [
  { kind = "facts", to = "each", arrivals = "periodic", interval = "1s", start = "5s", count = 1 },
  { kind = "claims", rate = "1/s", start = "8s", stop = "20s" },
]
`
	recipeWitnesses = `handshake.auto = "all"
knowledge.facts = [{ id = "charter", known_by = "*" }, { id = "bridge", known_by = ["n1", "n4..n8"] }]
`
	recipeOneClaim = `action = [{ kind = "claim", node = "n1", peer = "n2", fact = "bridge", at = "12s" }]
`
	recipeRevocation = `action = [{ kind = "set_human", node = "n2", consent = "revoked", at = "1s" }]
`
	recipeIntents = `traffic = [{ type = "HCP_INTENT", from = "n1", to = "n2", rate = "1/s", start = "5s" }]
`
)

// recurringClaims keeps up the statements and claims of recipeClaims.
const recurringClaims = `traffic[0]={kind="facts",to="each",arrivals="periodic",interval="20s",start="5s"} traffic[1].stop=38s`

// silentCut breaks a link of n0 without telling its ends.
const silentCut = `fault=[{kind="partition",groups=[["n0"],["n1"]],at="30s"}]`

// loopingRoutes is the file loop.csv, in which n0 and n1 point at each other.
const loopingRoutes = "node,destination,next\nn0,n2,n1\nn1,n2,n0\n"

// laterGrant undoes recipeRevocation in the middle of the run.
const laterGrant = `action=[{kind="set_human",node="n2",consent="revoked",at="1s"},` +
	`{kind="set_human",node="n2",consent="granted",pressure=10,at="20s"}]`

// someLateAndSomeUnsent has two faults that each affect less than 5 % of recipeMessages, but more together.
const someLateAndSomeUnsent = `fault=[{kind="crash",nodes="*",at="38700ms"},` +
	`{kind="link_set",links={random=24},set.latency="250ms",at="20s",until="21s"}]`

// The variants of a mesh, as settings: values of --set, separated by spaces.
const (
	withSessions       = `session.enabled=true`
	withStores         = `routing.strategy=epidemic measure.drain=1s`
	withWarmUpAndDrain = `measure={warmup="4s",drain="5s"}`
	withSlowLinks      = `link.latency=300ms`
	withCrashedSenders = `fault=[{name="crash",kind="crash",nodes=["n0","n9"],at="6s"},` +
		`{name="split",kind="partition",groups=[["n0..n3"],["*"]],at="6s",until="6001ms"}]`
)

// withStandIns replaces hosts, which need the runtime overlay. Such a case tests the expression, but not
// the host's own reports.
const withStandIns = `node=[] node_defaults={exec=["python3","standin.py"],mode="app"} fault=[] fuzz={} link.loss=0% duration=16s`

// withFewerNodes makes the trust starter quick enough to run once for each break.
const withFewerNodes = `topology={kind="torus",rows=3,columns=4} adversary[0].nodes=["n1","n7"] fault[0].groups=[["n0..n3"],["*"]]`
