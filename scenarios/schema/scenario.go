package schema

import (
	"time"

	"meshsim/sim"
)

// Scenario describes one run completely. Load reads it from TOML, or it is written as a Go
// literal, in which zero fields get the defaults of their tags (except Seed: 0 is seed 0).
//
// The struct tags define the language, and drive decoder, encoder, checks and the reference
// page:
//
//	toml      key; the option "kind" marks the key that names a kind
//	default   default value
//	min, max  bounds
//	enum      allowed words
//	text      "name": a text that is printed as it is; "nodes": ids and ranges of ids
//	unit      "bytes": a number that may also be written as "1kB"
//	required  the key must be given
//	worse     "more", "less": which values do more harm; shrink does not go there
//	zero      "kept": in a Go literal, zero means zero instead of the default
//	write     "always": written even when it has its default
//	doc       meaning, for the reference page
type Scenario struct {
	Version  int64     `toml:"version" required:"true" default:"1" min:"1" max:"2" doc:"version of this language; 2 differs from 1 only in the default of ties"`
	Name     string    `toml:"name" default:"scenario" text:"name" write:"always" doc:"used in results and file names"`
	Seed     sim.Seed  `toml:"seed" default:"1" zero:"kept" write:"always" doc:"determines everything random in the run"`
	Duration Duration  `toml:"duration" required:"true" min:"1ns" max:"8760h" doc:"length of the run; an event at exactly this time is still processed"`
	Epoch    time.Time `toml:"epoch" default:"2025-01-01T00:00:00Z" doc:"the date of virtual time 0"`

	// Ties is empty unless it is given, since its default depends on the version; see RandomTies.
	Ties string `toml:"ties" enum:"random ordered" doc:"what decides between simultaneous events, peers to poll, equal-cost paths and entries to evict: the seed, or the order of node keys and tables; absent: random in version 2, ordered in version 1"`

	// Include is read by Load only, which puts the contents of the files into the scenario.
	Include []string `toml:"include" doc:"scenario files, relative to this one, whose keys are added. A key that this file has wins, then the first file that has it; lists of tables are joined, this file's entries first. Included files may include others, up to 8 deep"`

	Measure      Measure      `toml:"measure" doc:"the part of the run that the metrics count"`
	Topology     Topology     `toml:"topology" required:"true" doc:"nodes and the links between them"`
	Link         Link         `toml:"link" doc:"defaults of every link, per direction"`
	Links        []Links      `toml:"links" doc:"single links; their keys override [link]"`
	Nodes        []Node       `toml:"node" doc:"single nodes; their keys override [node_defaults]"`
	NodeDefaults NodeDefaults `toml:"node_defaults" doc:"defaults of every node"`
	Registry     Registry     `toml:"registry" doc:"which peers a node knows"`
	Routing      Routing      `toml:"routing" doc:"how envelopes are forwarded"`
	Wire         Wire         `toml:"mesh" doc:"envelopes"`
	Handshake    Handshake    `toml:"handshake" doc:"how nodes authenticate each other"`
	Trust        Trust        `toml:"trust" doc:"how nodes judge each other"`
	Session      Session      `toml:"session" doc:"transport sessions, which deliver messages in order and once"`
	Memory       *Memory      `toml:"memory" doc:"the memory that nodes share; absent: none, unless there is traffic of kind reflections"`
	Knowledge    Knowledge    `toml:"knowledge" doc:"facts and sources, and which nodes know which fact"`
	Traffic      []Traffic    `toml:"traffic" doc:"what applications send"`
	Faults       []Fault      `toml:"fault" doc:"faults of nodes and links"`
	Adversaries  []Adversary  `toml:"adversary" doc:"nodes that violate the protocol; all others are honest"`
	Actions      []Action     `toml:"action" doc:"what operators do; actions at the same time happen in this order, after faults and before traffic"`
	Expects      []Expect     `toml:"expect" doc:"conditions that the run must meet"`

	Sweep *Sweep `toml:"sweep" doc:"for the command sweep: variants of the scenario, and seeds; a run ignores it"`

	// Record and Files are in files that meshsim wrote: what it records, and the files it
	// needs.
	Record *Record           `toml:"record" doc:"what a .fail.toml records of its run"`
	Files  map[string]string `toml:"files" doc:"files that the scenario names, as base64 of zstd"`

	// Comment holds the comment lines above the first key, without "# ".
	Comment []string `toml:"-"`

	origin Origin // where it came from
}

// RandomTies reports whether the seed decides ties.
func (s *Scenario) RandomTies() bool { return s.Ties == "random" || s.Ties == "" && s.Version >= 2 }

// Measure limits the time that the metrics count.
type Measure struct {
	Warmup Duration `toml:"warmup" default:"0s" min:"0s" max:"8760h" doc:"messages sent before this time are not counted, nor are earlier events of links and protocols"`
	Drain  Duration `toml:"drain" default:"0s" min:"0s" max:"8760h" doc:"messages sent later than duration − drain are not counted"`
}

// Topology is the graph of the mesh; its keys depend on its kind.
type Topology struct {
	Kind TopologyKind `toml:",kind" required:"true"`
}

// Link describes one direction of a link.
type Link struct {
	Latency     Latency   `toml:"latency" default:"1ms" doc:"propagation delay, one way"`
	Loss        Ratio     `toml:"loss" worse:"more" default:"0%" doc:"share of copies lost"`
	BurstLoss   BurstLoss `toml:"burst_loss" doc:"Gilbert–Elliott: for each copy the link may change its state, from good to bad with probability p and back with r; the copy is then lost with the probability of that state, good (default 0%) or bad (default 100%)"`
	Bandwidth   BitRate   `toml:"bandwidth" worse:"less" default:"unlimited" doc:"bits per second; absent: unlimited"`
	Queue       QueueSize `toml:"queue" default:"unlimited" doc:"copies or bytes that may wait, not counting the copy being sent; absent: unlimited"`
	QueuePolicy string    `toml:"queue_policy" default:"drop_tail" enum:"drop_tail drop_random codel" doc:"what is dropped when the queue is full: drop_tail: the new copy; drop_random: one at random, of those waiting and the new one; codel (RFC 8289, target 5ms, interval 100ms): the new copy, and also copies at the head of the queue that waited too long. The reason is always queue_full"`
	Duplicate   Ratio     `toml:"duplicate" worse:"more" default:"0%" doc:"share of copies that arrive twice"`
	Reorder     Ratio     `toml:"reorder" worse:"more" default:"0%" doc:"share of copies that arrive without latency, and so overtake others"`
	Corrupt     Ratio     `toml:"corrupt" worse:"more" default:"0%" doc:"share of copies that arrive damaged; the receiver drops them"`
	MTU         int64     `toml:"mtu" worse:"less" unit:"bytes" min:"1" max:"1073741824" doc:"size of the largest envelope in bytes, without header; larger ones are dropped; absent: no limit"`
	Header      int64     `toml:"header" unit:"bytes" default:"0" min:"0" max:"65535" doc:"bytes that are added to each envelope when it is sent"`
	FIFO        bool      `toml:"fifo" default:"false" doc:"copies arrive in the order in which they were sent"`
	ZeroLatency bool      `toml:"zero_latency" default:"false" doc:"allow a latency of 0"`
	Geo         bool      `toml:"geo" default:"false" doc:"compute the latency from the coordinates of both ends: 5 µs per km of great circle (R = 6371 km), rounded to 1 µs, at least 50 µs; a latency in [[links]] or in a file wins"`
}

// Links is an entry [[links]]: one direction by From and To, or both by Between. Missing
// keys are taken from the topology's file, or else from [link].
type Links struct {
	From    string   `toml:"from" doc:"sending end"`
	To      string   `toml:"to" doc:"receiving end"`
	Between []string `toml:"between" doc:"both ends, for both directions"`

	Latency     *Latency   `toml:"latency" doc:"as in [link]"`
	Loss        *Ratio     `toml:"loss" worse:"more" doc:"as in [link]"`
	BurstLoss   *BurstLoss `toml:"burst_loss" doc:"as in [link]"`
	Bandwidth   *BitRate   `toml:"bandwidth" worse:"less" doc:"as in [link]"`
	Queue       *QueueSize `toml:"queue" doc:"as in [link]"`
	QueuePolicy *string    `toml:"queue_policy" enum:"drop_tail drop_random codel" doc:"as in [link]"`
	Duplicate   *Ratio     `toml:"duplicate" worse:"more" doc:"as in [link]"`
	Reorder     *Ratio     `toml:"reorder" worse:"more" doc:"as in [link]"`
	Corrupt     *Ratio     `toml:"corrupt" worse:"more" doc:"as in [link]"`
	MTU         *int64     `toml:"mtu" worse:"less" unit:"bytes" min:"1" max:"1073741824" doc:"as in [link]"`
	Header      *int64     `toml:"header" unit:"bytes" min:"0" max:"65535" doc:"as in [link]"`
	FIFO        *bool      `toml:"fifo" doc:"as in [link]"`
	ZeroLatency *bool      `toml:"zero_latency" doc:"as in [link]"`
}

// Node is an entry [[node]].
type Node struct {
	ID           string   `toml:"id" required:"true" doc:"the node's id, used in all output"`
	Key          string   `toml:"key" text:"name" doc:"identity in random draws, in tie-breaks and in sorting; default: the id"`
	Kind         string   `toml:"kind" enum:"agent service router" doc:"the kind that its peers see"`
	Address      string   `toml:"address" doc:"the address that its peers see; absent: ws://ID:8765"`
	Label        string   `toml:"label" text:"name" doc:"name in drawings; default: the one in the topology's file"`
	Capabilities []string `toml:"capabilities" doc:"what the node offers"`
	Anchors      []string `toml:"anchors" text:"nodes" zero:"kept" doc:"as in [node_defaults]; []: none"`
	Lat          *Degrees `toml:"lat" min:"-90" max:"90" doc:"latitude, north positive, rounded to 10⁻⁷ degrees; with lon"`
	Lon          *Degrees `toml:"lon" min:"-180" max:"180" doc:"longitude, east positive, rounded to 10⁻⁷ degrees; with lat"`

	Uplink      *Access    `toml:"uplink" doc:"as in [node_defaults]"`
	Downlink    *Access    `toml:"downlink" doc:"as in [node_defaults]"`
	Start       *StartTime `toml:"start" doc:"as in [node_defaults]"`
	ClockOffset *Offset    `toml:"clock_offset" min:"-8760h" max:"8760h" doc:"as in [node_defaults]"`
	ClockDrift  *PPM       `toml:"clock_drift_ppm" min:"-100000" max:"100000" doc:"as in [node_defaults]"`
	Exec        []string   `toml:"exec" zero:"kept" doc:"as in [node_defaults]; []: no program"`
	Mode        *string    `toml:"mode" enum:"node app" doc:"as in [node_defaults]"`
}

// NodeDefaults are the defaults of [[node]] entries, and the values of nodes without an
// entry.
type NodeDefaults struct {
	Kind         string   `toml:"kind" default:"agent" enum:"agent service router" doc:"the kind that peers see"`
	Address      string   `toml:"address" doc:"the address that peers see; absent: ws://ID:8765"`
	Capabilities []string `toml:"capabilities" doc:"what nodes offer"`
	Anchors      []string `toml:"anchors" text:"nodes" doc:"nodes that a node trusts from the start, in addition to the anchors of [trust]; a node never trusts itself"`

	Uplink      Access    `toml:"uplink" default:"unlimited" doc:"transmitter that all outgoing links of the node share; copies pass it before that of the link"`
	Downlink    Access    `toml:"downlink" default:"unlimited" doc:"transmitter that all incoming links of the node share; copies pass it after the link"`
	Start       StartTime `toml:"start" default:"0s" doc:"when the node starts; until then it is down; a random time is drawn for each node"`
	ClockOffset Offset    `toml:"clock_offset" default:"0s" min:"-8760h" max:"8760h" doc:"how far the node's clock is ahead at time 0"`
	ClockDrift  PPM       `toml:"clock_drift_ppm" default:"0" min:"-100000" max:"100000" doc:"how much too fast the node's clock runs, in millionths"`
	Exec        []string  `toml:"exec" doc:"a program and its arguments, started in the folder of the scenario; see docs/programs.md"`
	Mode        string    `toml:"mode" default:"node" enum:"node app" doc:"node: the program is the node; app: it runs above the built-in node, which routes for it"`
}

// Registry configures which peers a node knows.
type Registry struct {
	Start    string   `toml:"start" default:"all" enum:"all neighbours none" doc:"peers known at the start"`
	Announce Duration `toml:"announce_interval" min:"1ms" max:"8760h" doc:"a node announces itself to everyone when it starts, and then at this interval, ± 10 %; absent: never"`
	Expire   Duration `toml:"expire" min:"1ms" max:"8760h" doc:"a peer that was not known at the start is forgotten after this time without a message from it; absent: never"`
}

// Routing configures forwarding.
type Routing struct {
	Strategy  string   `toml:"strategy" default:"shortest_path" enum:"direct flood gossip shortest_path static link_state distance_vector" doc:"how the next hop is chosen"`
	MaxHops   int64    `toml:"max_hops" default:"8" min:"1" max:"255" doc:"links that an envelope may cross"`
	Fanout    int64    `toml:"fanout" min:"1" max:"100000" doc:"number of neighbours, drawn for each envelope, to which a node sends what it gossips, floods or broadcasts; absent: 3 for gossip, otherwise all"`
	File      string   `toml:"file" doc:"static: CSV with the header node,destination,next"`
	SeenMax   int64    `toml:"seen_max" default:"65536" min:"1" max:"16777216" doc:"envelope ids that a node remembers; the oldest are forgotten first"`
	Hello     Duration `toml:"hello_interval" default:"1s" min:"1ms" max:"1h" doc:"link_state, distance_vector: time between two hellos, ± 10 %; a neighbour is given up after four intervals of silence"`
	Advertise Duration `toml:"advertise_interval" default:"5s" min:"1ms" max:"24h" doc:"link_state, distance_vector: time between two full adverts of a node, rounded to whole hello intervals; what is not repeated for four intervals is forgotten"`
}

// Wire configures envelopes.
type Wire struct {
	Signatures string `toml:"signatures" default:"modelled" enum:"modelled ed25519" doc:"how envelopes and CIP messages are signed; both give the same results, but only ed25519 computes real signatures"`
}

// Handshake configures the CIP handshake.
type Handshake struct {
	Auto       string   `toml:"auto" default:"none" enum:"none neighbours all" doc:"with which peers a node starts a handshake when it starts"`
	Retry      Duration `toml:"retry" default:"1s" min:"1ms" max:"1h" doc:"time until an unanswered message is sent again; doubled each time"`
	Tries      int64    `toml:"tries" default:"5" min:"1" max:"16" doc:"how often a message is sent, the first time included"`
	Backoff    Duration `toml:"backoff" default:"10s" min:"1ms" max:"1h" doc:"pause after the last try; doubled each time"`
	Rounds     int64    `toml:"rounds" default:"3" min:"1" max:"16" doc:"rounds of tries, each followed by a pause, before the node gives up"`
	Jitter     Ratio    `toml:"jitter" default:"10%" doc:"random deviation of each of these times, in either direction"`
	RetryAfter Duration `toml:"retry_after" default:"5s" min:"1ms" max:"1h" doc:"time after which an overloaded node asks others to try again"`
}

// Trust configures how nodes judge each other.
type Trust struct {
	Verify        string   `toml:"verify" default:"local_or_quorum" enum:"local_or_quorum local quorum" doc:"what makes a peer trusted: local: one of its facts agrees with what the node knows at first hand; quorum: trusted peers, as many as the key quorum says, confirm one of its facts"`
	Quorum        int64    `toml:"quorum" default:"2" min:"1" max:"100000" doc:"distinct trusted peers that must confirm a fact, challenge it, or corroborate a claim"`
	Anchors       []string `toml:"anchors" text:"nodes" doc:"nodes that every other node trusts from the start"`
	Warners       int64    `toml:"warners" default:"2" min:"1" max:"100000" doc:"distinct trusted peers whose warnings about a peer count as one conflict"`
	Warnings      string   `toml:"warnings" default:"first_hand" enum:"first_hand relay none" doc:"about whom a node warns its trusted peers: first_hand: peers that it blocks by its own evidence; relay: also peers that trusted peers warned it about, which can cascade; none: nobody"`
	VerifyTimeout Duration `toml:"verify_timeout" default:"5s" min:"1ms" max:"1h" doc:"how long a node waits for the peers that it asks about a fact before it asks the next ones"`
	Window        Duration `toml:"timestamp_window" default:"30s" min:"1ms" max:"8760h" doc:"largest difference between the timestamp of a message and the receiver's clock"`
	OnReplay      string   `toml:"on_replay" default:"drop" enum:"drop malicious" doc:"what a replayed message leads to: drop: it is dropped; malicious: it also counts as malice of its original sender, so that a replaying node can get others blocked"`
	Decay         Duration `toml:"decay" min:"1ms" max:"8760h" doc:"the level of a trusted peer returns to probing after this time without a message from it; absent: never"`

	Introductions      string   `toml:"introductions" default:"none" enum:"none tell meet" doc:"tell: a node introduces the peers that it trusts to each other; meet: the introduced peers also start a handshake"`
	IntroductionHops   int64    `toml:"introduction_hops" default:"1" min:"1" max:"255" doc:"how many hops an introduction travels, from one trusted peer to the next; 1: only to its first receiver"`
	IntroductionExpire Duration `toml:"introduction_expire" default:"60s" min:"1ms" max:"8760h" doc:"how long an introduction is valid"`
	IntroductionsMax   int64    `toml:"introductions_max" min:"1" max:"16777216" doc:"introductions that a node keeps from each peer that it does not trust yet, and introductions that it keeps to pass on; beyond that, the oldest is dropped and counted in trust.evicted; absent: 1024"`
	Settle             Duration `toml:"settle" default:"5s" min:"1ms" max:"8760h" doc:"trust has converged when the levels between honest nodes have not changed for this time, and do not change until the end"`

	ClaimsMax      int64  `toml:"claims_max" default:"64" min:"1" max:"16777216" doc:"undecided claims that a node keeps"`
	ClaimsOverflow string `toml:"claims_overflow" default:"drop_newest" enum:"drop_oldest drop_newest error block" doc:"what happens to a claim that exceeds claims_max: drop_oldest: the oldest claim is dropped instead; drop_newest: the new one is dropped; error: it is rejected; block: it is not answered, so that it is sent again"`
}

// Memory configures the memory that nodes share.
type Memory struct {
	Sync      Duration `toml:"sync_interval" default:"10s" min:"1ms" max:"8760h" doc:"how often a node that knows of any record asks a peer for records that it missed, ± 10 %; peers take turns in a random order"`
	ChunkSize int64    `toml:"chunk_size" default:"32" min:"1" max:"1024" doc:"maximum number of records in an answer; the node asks for the rest immediately"`
	Limit     int64    `toml:"limit" default:"65536" min:"1" max:"16777216" doc:"records that a node keeps; the oldest are dropped first. A node remembers the ids of twice as many, and accepts no record twice"`
}

// Traffic is an entry [[traffic]].
type Traffic struct {
	Name     string      `toml:"name" text:"name" doc:"the entry's identity in random draws; default: t1, t2, …"`
	Kind     TrafficKind `toml:",kind" default:"messages"`
	From     NodeSet     `toml:"from" default:"*" doc:"nodes that send"`
	To       Target      `toml:"to" default:"random" doc:"destination; \"random\": a new random node for each message; \"each\": one message to each other node; \"*\": one broadcast"`
	Arrivals string      `toml:"arrivals" default:"poisson" enum:"poisson periodic" doc:"distribution of the time between messages"`
	Rate     Frequency   `toml:"rate" doc:"messages per source; the unit is /s, /m or /min, /h or /d"`
	Interval Duration    `toml:"interval" min:"1ns" max:"8760h" doc:"time between arrivals at a source, or its mean for poisson; instead of rate"`
	Size     Size        `toml:"size" default:"200" doc:"application bytes, at most 1 GiB"`
	Start    Duration    `toml:"start" default:"0s" min:"0s" max:"8760h" doc:"periodic: time of the first message; poisson: start of the process, so that the first message comes one gap later"`
	Stop     Duration    `toml:"stop" min:"1ns" max:"8760h" doc:"no messages from this time on; absent: the end of the run"`
	Count    int64       `toml:"count" min:"1" doc:"arrivals per source; absent: no limit"`
	Class    string      `toml:"class" text:"name" doc:"name of a class of traffic that gets its own metrics"`
	Deadline Duration    `toml:"deadline" min:"1ns" max:"8760h" doc:"time that a message may take, or a request until its answer; only counted, in traffic.late and traffic.requests.timed_out; absent: any"`
	File     string      `toml:"file" doc:"CSV with the header source,destination,start,interval,size,count; instead of from, to, arrivals, rate, interval, size, start, stop and count"`
}

// Fault is an entry [[fault]].
type Fault struct {
	Name  string    `toml:"name" text:"name" doc:"name of the fault, for expectations; default: f1, f2, …"`
	Kind  FaultKind `toml:",kind" required:"true"`
	At    Duration  `toml:"at" worse:"less" required:"true" min:"0s" max:"8760h" doc:"when it begins"`
	Until Duration  `toml:"until" worse:"more" min:"1ns" max:"8760h" doc:"when it ends; absent: never"`
	Every Duration  `toml:"every" worse:"less" min:"1us" max:"8760h" doc:"it recurs until the end of the run: the time from one beginning to the next; random nodes and links are the same each time. Not for churn, flap and swizzle, which come and go by themselves"`
}

// Adversary is an entry [[adversary]].
type Adversary struct {
	Nodes     NodeSet       `toml:"nodes" required:"true" zero:"kept" doc:"nodes that misbehave; a node can be in one entry only. They define the sets \"honest\" and \"adversaries\", which are therefore not allowed here"`
	Behaviour AdversaryKind `toml:"behaviour,kind" required:"true"`
	At        *Duration     `toml:"at" worse:"less" min:"0s" max:"8760h" doc:"when it begins, in true time, as for faults; before that, the node is honest"`
	Until     Duration      `toml:"until" worse:"more" min:"1ns" max:"8760h" doc:"when it ends, in true time; absent: never"`
	Start     Duration      `toml:"start" worse:"less" default:"0s" min:"0s" max:"8760h" doc:"instead of at: when it begins by each node's own clock"`
	Stop      Duration      `toml:"stop" worse:"more" min:"1ns" max:"8760h" doc:"instead of until: when it ends by each node's own clock"`
}

// Action is an entry [[action]].
type Action struct {
	At   Duration   `toml:"at" required:"true" min:"0s" max:"8760h" doc:"time of the action"`
	Node string     `toml:"node" required:"true" doc:"node that performs it; if it is down, nothing happens. Here and in peer and subject, \"honest\" or \"adversaries\" repeats the action for each node of the set"`
	Kind ActionKind `toml:",kind" required:"true"`
}

// Expect is an entry [[expect]] with exactly one of the five forms.
type Expect struct {
	Name       string   `toml:"name" text:"name" doc:"default: the expression"`
	Always     string   `toml:"always" doc:"holds whenever it can be evaluated"`
	Eventually string   `toml:"eventually" doc:"holds at some time, no later than by"`
	Stays      string   `toml:"stays" doc:"holds at all times, from the time from to the end"`
	Within     string   `toml:"within" doc:"holds at some time after each end of the fault named by after, no later than limit"`
	AtEnd      string   `toml:"at_end" doc:"holds at the end of the run"`
	While      string   `toml:"while" doc:"for always: a condition; it is checked only while this holds"`
	By         Duration `toml:"by" min:"1ns" max:"8760h" doc:"for eventually and settles: the latest time; default: the end"`
	From       Duration `toml:"from" min:"0s" max:"8760h" doc:"for stays: the first time; default: 0"`
	After      string   `toml:"after" doc:"for within and settles: name of the fault"`
	Limit      Duration `toml:"limit" min:"1ns" max:"8760h" doc:"for within and settles: longest time after the end of the fault"`
	Settles    string   `toml:"settles" doc:"becomes true and stays true: no later than by, or than limit after each end of the fault named by after and until it recurs"`
}

// Record describes the failed run in a .fail.toml.
type Record struct {
	Engine   int64             `toml:"engine" doc:"engine version"`
	Digest   string            `toml:"digest" doc:"digest of the run"`
	Failure  string            `toml:"failure" doc:"what failed"`
	Cause    string            `toml:"cause" doc:"why most messages of the failed expectation did not arrive"`
	Answers  string            `toml:"answers" doc:"what programs answered, as base64 of zstd of JSON lines"`
	Programs map[string]string `toml:"programs" doc:"SHA-256 of the files in which the programs are"`
	FailFast bool              `toml:"fail_fast" default:"false" doc:"whether the run ended at its first failure"`
	Without  []string          `toml:"without" doc:"a message that was never sent in the run: the name of its traffic entry, its origin, and its number there, from 0"`
	Code     string            `toml:"code" doc:"the Go types that took the place of built-in nodes or policies: only the program that has them can repeat the run"`
}
