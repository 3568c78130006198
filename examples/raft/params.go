package main

import (
	"fmt"
	"slices"
	"time"

	"meshsim/scenarios/world"
)

// Deliberate mistakes, for meshsim to find. Delete them from your copy.
const (
	sendEarly  = "send_early"  // send messages before the write to disk has finished
	forgetVote = "forget_vote" // persist the term and the commit index, but not the vote
	localRead  = "local_read"  // let a leader answer reads without asking a quorum
)

// params are a node's parameters in the scenario.
type params struct {
	Tick      time.Duration // raft's unit of time, and its heartbeat interval
	WriteTime time.Duration // of a synchronous write to disk
	Mistake   string
}

func readParams(env world.NodeEnv) (params, error) {
	p := params{Tick: 50 * time.Millisecond, WriteTime: 5 * time.Millisecond, Mistake: "none"}
	if err := env.Params.Decode(&p); err != nil {
		return p, err
	}
	if allowed := []string{"none", sendEarly, forgetVote, localRead}; !slices.Contains(allowed, p.Mistake) {
		return p, fmt.Errorf("params.mistake is %q; allowed: %v", p.Mistake, allowed)
	}
	if p.Tick <= 0 || p.WriteTime <= 0 {
		return p, fmt.Errorf("params.tick is %v and params.write_time is %v; allowed: positive durations", p.Tick, p.WriteTime)
	}
	return p, nil
}
