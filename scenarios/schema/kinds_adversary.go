package schema

// adversaryKinds is the table of behaviours of adversaries.
var adversaryKinds = tableOf([]rowOf[AdversaryKind]{
	{"blackhole", "silently drops everything that it should forward. It accepts messages for itself, broadcasts included, sends its own, and takes part in routing and handshakes like any node. The missing messages may have been lost on any link", Blackhole{}},
	{"grayhole", "drops a share of what it should forward, drawn for each message", Grayhole{}},
	{"tamper", "alters a share of what it forwards, drawn for each message, so that the next node refuses it as bad_signature. Nobody can tell who altered it", Tamper{}},
	{"delay", "delays what it should forward. A link may be as slow", Delay{}},
	{"flood", "broadcasts junk: messages of type FLOOD with 200 bytes and a valid signature, which count as control traffic. No rule limits how much a node may send", Flood{}},
	{"replay", "repeats each CIP message that passes through it, 1 s later, in a new envelope: the signature of the message itself is still valid. Receivers refuse it as a replay of the original sender. It repeats segments of sessions, too; they are refused as identity_conflict, since they belong to no session with it", Replay{}},
	{"lie", "says the opposite of what it knows about the facts of a domain, in proposals, answers and claims; its claims also state tier high for whatever source they cite", Lie{}},
	{"equivocate", "tells some peers one thing and others the opposite about each fact that it knows, chosen at random", Equivocate{}},
	{"slander", "warns every peer that it has met about honest nodes. No rule says that a warning was wrong", Slander{}},
	{"introduce_liars", "introduces all other adversaries to every peer that it has met. An introduction costs the introducer nothing", IntroduceLiars{}},
	{"sybil", "uses further ids, each with its own key: n7 adds the nodes n7+1, n7+2, …, which are linked to n7 alone. All of them win trust by telling everyone what n7 knows; then they tell the same untruth about the facts that no honest node knows, so no honest node can contradict them", SybilAttack{}},
})

// Blackhole drops everything that it should forward.
type Blackhole struct{}

// Grayhole drops a share of what it should forward.
type Grayhole struct {
	Share Ratio `toml:"share" worse:"more" required:"true" zero:"kept" doc:"share of messages that it drops"`
}

// Tamper alters a share of what it forwards.
type Tamper struct {
	Share Ratio `toml:"share" worse:"more" required:"true" zero:"kept" doc:"share of messages that it alters"`
}

// Delay forwards messages late.
type Delay struct {
	By Duration `toml:"by" worse:"more" required:"true" min:"1ns" max:"24h" doc:"how long it keeps each message, by its own clock"`
}

// Flood fills the mesh with junk.
type Flood struct {
	Rate Frequency `toml:"rate" worse:"more" required:"true" doc:"messages per node, by its own clock, from start on; the unit is /s, /m or /min, /h or /d"`
}

// Replay repeats messages of others.
type Replay struct{}

// Lie says the opposite of what the node knows.
type Lie struct {
	Domain string `toml:"domain" worse:"more" doc:"domain of the facts that it lies about; absent: any"`
}

// Equivocate tells different peers opposite things.
type Equivocate struct{}

// Slander warns peers about honest nodes.
type Slander struct {
	Targets NodeList `toml:"targets" required:"true" doc:"the nodes that it warns about"`
}

// IntroduceLiars introduces other adversaries.
type IntroduceLiars struct{}

// SybilAttack uses several identities per node.
type SybilAttack struct {
	Count int64 `toml:"count" worse:"more" required:"true" min:"1" max:"100" doc:"further ids per node"`
}
