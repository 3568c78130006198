package main

import (
	"io"
	"log"
	"math/rand/v2"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"meshsim/mesh"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

const electionTicks = 5 // the election timeout is between one and two times this

// Timer tags.
const (
	tickTimer = iota
	writeTimer
	requestTimer
)

// replica adapts a raft.RawNode to meshsim. RawNode has no goroutines and no clock.
type replica struct {
	params
	env  world.NodeEnv
	rand *rand.Rand

	raft    *raft.RawNode
	disk    disk
	writing *raft.Ready // nil unless a write is in progress
	timeout int         // ticks until the next campaign
	vote    ballot      // the latest one

	value   any // of the register; nil before the first put
	applied entry
	client  client
}

func newReplica(env world.NodeEnv) ([]mesh.Protocol, error) {
	p, err := readParams(env)
	return []mesh.Protocol{&replica{params: p, env: env}}, err
}

// Types implements mesh.Protocol.
func (r *replica) Types() []string { return []string{"RAFT"} }

// Take implements mesh.Protocol. It handles a message from a peer.
func (r *replica) Take(c *mesh.Context, e *mesh.Envelope, _ sim.NodeID) trace.Reason {
	data, _ := mesh.BytesOf(e.Payload)
	m := new(pb.Message)
	must(proto.Unmarshal(data, m))
	_ = r.raft.Step(m) // raft may drop a forwarded proposal, as the network may
	if s := r.raft.BasicStatus(); m.GetFrom() == s.Lead || m.GetFrom() == s.GetVote() {
		r.resetTimeout()
	}
	r.handleReady(c)
	return trace.NoReason
}

// Tell implements mesh.Protocol. It handles starts and timers.
func (r *replica) Tell(c *mesh.Context, in *mesh.Input) {
	switch {
	case in.Kind == mesh.Start:
		r.start(c, in.Tag)
	case in.Kind != mesh.Timer:
		return
	case in.Tag == tickTimer:
		r.tick(c)
	case in.Tag == writeTimer:
		r.finishReady(c)
	case in.Tag == requestTimer:
		r.request(c)
	}
	r.handleReady(c)
}

// start sets the timers, which every crash cancels.
func (r *replica) start(c *mesh.Context, incarnation uint64) {
	if r.raft == nil { // the first start, or the crash lost the node's state
		r.boot(incarnation)
	}
	if r.writing != nil {
		c.Wake(r.WriteTime, writeTimer)
	}
	c.Wake(r.Tick, tickTimer)
	r.scheduleRequest(c)
}

// boot recovers raft from the store. raft then delivers the committed entries again.
func (r *replica) boot(incarnation uint64) {
	r.rand = rand.New(rand.NewPCG(r.env.Draws.Draw(sim.Key{N: incarnation}, 0), 0))
	r.disk = openDisk(r.env.Store, len(r.env.Names))
	r.client = client{incarnation: incarnation, pending: map[string]uint64{}}
	var err error
	r.raft, err = raft.NewRawNode(&raft.Config{
		ID: uint64(r.env.Self) + 1, Storage: r.disk.cache, ElectionTick: electionTicks, HeartbeatTick: 1,
		MaxSizePerMsg: 4096, MaxInflightMsgs: 256, Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	})
	must(err)
	r.vote = ballotOf(r.raft.BasicStatus(), r.env.Names)
	r.resetTimeout()
}

// tick advances raft's clock only on a leader. raft takes its election timeouts from
// crypto/rand, which no seed can repeat, so the adapter runs that timer instead.
func (r *replica) tick(c *mesh.Context) {
	if r.raft.BasicStatus().RaftState == raft.StateLeader {
		r.raft.Tick()
	} else if r.timeout--; r.timeout == 0 {
		must(r.raft.Campaign())
		r.resetTimeout()
	}
	r.client.tick(c)
	c.Wake(r.Tick, tickTimer)
}

func (r *replica) resetTimeout() { r.timeout = electionTicks + r.rand.IntN(electionTicks) }

// handleReady starts on raft's next batch of work. A node's step is atomic, so a synchronous
// write ends in a later step. Otherwise no crash could interrupt it.
func (r *replica) handleReady(c *mesh.Context) {
	for r.writing == nil && r.raft.HasReady() {
		r.writing = new(r.raft.Ready())
		r.logChanges(c)
		if r.Mistake == sendEarly {
			send(c, r.writing.Messages)
		}
		if r.writing.MustSync {
			c.Wake(r.WriteTime, writeTimer)
		} else {
			r.finishReady(c)
		}
	}
}

// finishReady follows the steps in raft's documentation: persist, send, apply, advance.
func (r *replica) finishReady(c *mesh.Context) {
	ready := *r.writing
	state := ready.HardState
	if r.Mistake == forgetVote && state != nil {
		state = &pb.HardState{Term: state.Term, Commit: state.Commit}
	}
	r.disk.save(state, ready.Entries)
	if r.Mistake != sendEarly {
		send(c, ready.Messages)
	}
	for _, e := range ready.CommittedEntries {
		r.apply(c, e)
	}
	r.answerReads(c, ready.ReadStates)
	r.raft.Advance(ready)
	r.writing = nil
}

func send(c *mesh.Context, messages []*pb.Message) {
	for _, m := range messages {
		c.Send("RAFT", mesh.NewBytes(marshal(m)), sim.NodeID(m.GetTo()-1))
	}
}

func (r *replica) apply(c *mesh.Context, e *pb.Entry) {
	r.applied = entry{e.GetIndex(), e.GetTerm(), string(e.Data)}
	c.Event("applied", r.applied)
	if len(e.Data) > 0 { // a new leader appends an empty entry
		r.value = r.applied.Value
		r.client.answer(c, r.applied.Value, nil)
	}
}

// logChanges emits an event for a new role or vote, as raft's own log does. The invariants read
// the events, fuzz --faults aims at them, and explain shows them.
func (r *replica) logChanges(c *mesh.Context) {
	s := r.raft.BasicStatus()
	if r.writing.SoftState != nil {
		c.Event([]string{"follower", "candidate", "leader"}[s.RaftState], role{s.GetTerm()})
	}
	if vote := ballotOf(s, r.env.Names); vote != r.vote && vote.For != "" {
		r.vote = vote
		c.Event("voted", vote)
	}
}

func ballotOf(s raft.BasicStatus, names []string) ballot {
	if s.GetVote() == raft.None {
		return ballot{}
	}
	return ballot{s.GetTerm(), names[s.GetVote()-1]}
}
