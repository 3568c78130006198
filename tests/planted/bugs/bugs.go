package bugs

import (
	"slices"
	"sync/atomic"
)

// Variable is the environment variable that names the active bug.
const Variable = "PLANTED_BUG"

// Kind identifies a bug.
type Kind uint8

// These are the bugs, grouped by package.
const (
	None Kind = iota

	UniformMax
	SamplerCounter
	LossPerMessage
	DuplicateDraw
	BurstChain
	Overtakes
	QueueRoom
	QueueRate
	EarlyServe
	SerialisationFloor
	DequeueOrder
	MTU
	LinkDownDelivers
	OneWay
	HoldLoses
	RoutesKeepCrashed
	PassingMissed
	ClosedIntervals
	CollidedSilent

	RttvarOrder
	KarnOff
	ResumeLoses
	CreditLost
	BlockForgotten
	WindowEdge

	HopLimit
	FloodBack
	MapRange
	ForgedSeen
	OneSided
	AdvertSeqno
	FeasibleEqual
	SeqnoKept
	NonceForgotten
	ProofUnchecked
	OpenByArrival
	ChunkBoundary
	VoiceTwice
	VoiceUntrusted
	WarningRelayed
	IntroductionAuthenticates
	ClaimReopened
	TierFromWire

	SprayRoundsUp
	NewcomerUnoffered

	CorruptSeen
	LostDrop
	DropReason
	CrashedHandles
	PauseSubmits
	PauseLoses
	StateKept
	StaleTimer

	CancelUndropped
	AckWhileSending
	PreviousHopDeaf
	BackoffCounter

	OneLieConvicts
	ForgivenConvicts
	EquivocationIgnored
	HearsayCited

	count
)

// Row describes a bug.
type Row struct {
	Name    string // value of PLANTED_BUG
	Package string // that contains it
	Doc     string // what is wrong
	Hidden  string // why no run can show it; "" if some run does
}

var rows = [count]Row{
	None: {Name: ""},

	UniformMax:         {"uniform_max", "netmodel", "a uniform latency never reaches its maximum", ""},
	SamplerCounter:     {"sampler_counter", "netmodel", "a sampler adds a global counter to its random number", ""},
	LossPerMessage:     {"loss_per_message", "netmodel", "loss is sampled per message instead of per link", ""},
	DuplicateDraw:      {"duplicate_draw", "netmodel", "a duplicate reuses the random numbers of its original", ""},
	BurstChain:         {"burst_chain", "netmodel", "a loss burst ends with the probability of starting one", ""},
	Overtakes:          {"overtakes", "netmodel", "a packet on a fifo link overtakes another by up to 1 µs", ""},
	QueueRoom:          {"queue_room", "netmodel", "a queue accepts one packet too many", ""},
	QueueRate:          {"queue_rate", "netmodel", "a transmitter sends at 0.98 of its rate", ""},
	EarlyServe:         {"early_serve", "netmodel", "a queue serves one packet early", ""},
	SerialisationFloor: {"serialisation_floor", "netmodel", "the serialisation delay is rounded down", ""},
	DequeueOrder:       {"dequeue_order", "netmodel", "a queue with a policy serves the newest packet first", ""},
	MTU:                {"mtu", "netmodel", "a packet of exactly the MTU is dropped", ""},
	LinkDownDelivers:   {"link_down_delivers", "netmodel", "a packet in flight when its link goes down still arrives", ""},
	OneWay:             {"one_way", "netmodel", "a one-way partition cuts both directions", ""},
	HoldLoses:          {"hold_loses", "netmodel", "a hold fault never releases its packets", ""},
	RoutesKeepCrashed:  {"routes_keep_crashed", "netmodel", "least-latency routes pass through crashed nodes", ""},
	PassingMissed:      {"passing_missed", "netmodel/mobility", "a contact that begins and ends between two waypoints is missed", ""},
	ClosedIntervals:    {"closed_intervals", "netmodel/radio", "a frame that starts just as another ends collides with it", ""},
	CollidedSilent:     {"collided_silent", "netmodel/radio", "a frame that has overlapped another no longer interferes with later ones", ""},

	RttvarOrder:    {"rttvar_order", "internal/protocol/congestion", "RTTVAR is updated after SRTT", ""},
	KarnOff:        {"karn_off", "rtt", "the RTT of a retransmitted segment is measured from its last transmission", ""},
	ResumeLoses:    {"resume_loses", "rtt", "a resumed session loses the last unacknowledged message", ""},
	CreditLost:     {"credit_lost", "rtt", "credit is ignored after a reconnect", ""},
	BlockForgotten: {"block_forgotten", "rtt", "a disconnect does not fail an offer that is blocked on a full queue", ""},
	WindowEdge:     {"window_edge", "rtt", "the sequence number window is one too small", ""},

	HopLimit:   {"hop_limit", "mesh", "the hop limit is one too high", ""},
	FloodBack:  {"flood_back", "mesh", "a flood also sends to the previous hop", ""},
	MapRange:   {"map_range", "mesh", "a flood visits neighbours in map iteration order", ""},
	ForgedSeen: {"forged_seen", "mesh", "a packet with a bad signature marks its id as seen", ""},

	OneSided:                  {"one_sided", "mesh/routing", "link_state uses a link that only one end advertises", ""},
	AdvertSeqno:               {"advert_seqno", "mesh/routing", "link_state does not increment the sequence number of its adverts", ""},
	FeasibleEqual:             {"feasible_equal", "mesh/routing", "distance_vector accepts a metric at the feasibility distance", ""},
	SeqnoKept:                 {"seqno_kept", "mesh/routing", "distance_vector does not increment its sequence number on request", ""},
	NonceForgotten:            {"nonce_forgotten", "mesh", "a node forgets its peers' nonces and message ids", ""},
	ProofUnchecked:            {"proof_unchecked", "mesh", "a node accepts any response to its challenge", "no adversary forges a response; TestAnswersAreChecked in mesh catches it"},
	OpenByArrival:             {"open_by_arrival", "mesh", "in a simultaneous open, the later HELLO wins", ""},
	VoiceTwice:                {"voice_twice", "trust", "each vote counts twice", ""},
	VoiceUntrusted:            {"voice_untrusted", "trust", "votes from untrusted peers count", ""},
	WarningRelayed:            {"warning_relayed", "mesh", "a node relays warnings as if it had issued them", ""},
	IntroductionAuthenticates: {"introduction_authenticates", "mesh", "an introduced peer need not authenticate", ""},
	ChunkBoundary:             {"chunk_boundary", "mesh/memory", "a node omits the first record of every chunk after the first", ""},
	ClaimReopened:             {"claim_reopened", "mesh", "an accepted claim is evaluated again when it is repeated", ""},
	TierFromWire:              {"tier_from_wire", "mesh", "a node takes a source's tier from the claim instead of its own table", ""},

	SprayRoundsUp:     {"spray_rounds_up", "mesh/dtn", "both halves of an odd number of copies are rounded up", ""},
	NewcomerUnoffered: {"newcomer_unoffered", "mesh/dtn", "a message that enters a store is not offered to the current neighbours", ""},

	CorruptSeen:    {"corrupt_seen", "scenarios/world", "a corrupt packet marks its id as seen", ""},
	LostDrop:       {"lost_drop", "scenarios/world", "a drop at a full queue is not recorded", ""},
	DropReason:     {"drop_reason", "scenarios/world", "burst loss is recorded as plain loss", ""},
	CrashedHandles: {"crashed_handles", "scenarios/world", "a node that is down handles incoming packets", ""},
	PauseSubmits:   {"pause_submits", "scenarios/world", "a paused node's application submits messages", ""},
	PauseLoses:     {"pause_loses", "scenarios/world", "messages queued at a paused node are lost", ""},
	StateKept:      {"state_kept", "scenarios/world", "a node keeps state that a crash should erase", ""},
	StaleTimer:     {"stale_timer", "scenarios/world", "a timer set before a crash fires after the restart", ""},

	CancelUndropped: {"cancel_undropped", "scenarios/world", "a cancelled packet leaves the radio's queue without a drop", ""},
	AckWhileSending: {"ack_while_sending", "scenarios/world", "a radio acknowledges a frame although it has committed one of its own", ""},
	PreviousHopDeaf: {"previous_hop_deaf", "scenarios/world", "a radiated frame has no packet for the previous hop", ""},
	BackoffCounter:  {"backoff_counter", "scenarios/world", "a radio adds a global counter to the random number of its back-off", ""},

	OneLieConvicts:      {"one_lie_convicts", "mesh", "a warning with a single lie convicts its subject", ""},
	ForgivenConvicts:    {"forgiven_convicts", "mesh", "lies from before an override count in a proof", ""},
	EquivocationIgnored: {"equivocation_ignored", "mesh", "a node ignores a warning that proves an equivocation", ""},
	HearsayCited:        {"hearsay_cited", "mesh", "a second-hand claim cites a source that doesn't support it", ""},
}

// Rows returns all bugs.
func Rows() []Row { return rows[1:] }

// Names returns the names of all bugs.
func Names() []string {
	var names []string
	for _, r := range Rows() {
		names = append(names, r.Name)
	}
	return names
}

// byName finds a bug by its name; "" is None.
func byName(name string) (Kind, bool) {
	i := slices.IndexFunc(rows[:], func(r Row) bool { return r.Name == name })
	return Kind(max(i, 0)), i >= 0
}

var counter atomic.Uint64

// Counted shifts a draw by the number of calls so far, in all runs, so that it no longer
// depends on seed and key alone.
func Counted(draw uint64) uint64 { return draw + counter.Add(1)*0x9E3779B97F4A7C15 }

// MapOrder returns the values in the iteration order of a map, which differs from call to
// call.
func MapOrder[T comparable](values []T) []T {
	set := make(map[T]bool, len(values))
	for _, v := range values {
		set[v] = true
	}
	order := make([]T, 0, len(values))
	for v := range set {
		order = append(order, v)
	}
	return order
}
