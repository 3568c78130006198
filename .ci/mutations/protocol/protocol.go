// Package protocol holds the messages between the mutations command and its judge.
package protocol

import "time"

// Request asks for one of three things: a baseline, a comparison or a campaign.
type Request struct {
	Record int // record the drawn runs of seeds 1 to Record

	Compare []Run // repeat these runs

	Seed uint64 // the first of the campaign
	Runs int
	CPU  time.Duration
}

// Run is a drawn run of the unchanged code.
type Run struct {
	Seed    uint64
	Digest  string
	Reached []int // the mutations whose sites it executes
}

// Answer is the result of a Request.
type Answer struct {
	Recorded []Run
	Differs  bool

	Signature, Detail string // of the first failure, if any
	Seed              uint64 // likewise
	Runs              int
	CPU               time.Duration
}
