package main

import (
	"fmt"
	"slices"
	"time"

	"go.etcd.io/raft/v3"

	"meshsim/mesh"
)

// The operations of the history model "register".
const (
	get = iota
	put
)

// client records the operations at one node. It never retries, so a lost operation stays
// pending, and the history check allows for both of its outcomes.
type client struct {
	incarnation uint64
	calls       uint64
	pending     map[string]uint64 // operation ids by request
	reads       []raft.ReadState  // confirmed by a quorum, but ahead of the register
	idle        [2]int            // ticks since the last response, by operation
}

func (r *replica) scheduleRequest(c *mesh.Context) {
	c.Wake(r.Tick+time.Duration(r.rand.Int64N(int64(6*r.Tick))), requestTimer)
}

// request starts the next operation. Puts and gets alternate.
func (r *replica) request(c *mesh.Context) {
	r.scheduleRequest(c)
	r.client.calls++
	id := r.client.calls
	request := fmt.Sprintf("%s.%d.%d", r.env.Names[r.env.Self], r.client.incarnation, id) // unique in the run
	r.client.pending[request] = id
	if id%2 == put {
		c.Call(id, "put", request)
		if err := r.raft.Propose([]byte(request)); err != nil { // there is no leader
			c.Fail(id)
			delete(r.client.pending, request)
		}
		return
	}
	c.Call(id, "get")
	// A leader that has applied an entry of its own term is up to date, unless it has been deposed.
	if s := r.raft.BasicStatus(); r.Mistake == localRead && s.RaftState == raft.StateLeader && r.applied.Term == s.GetTerm() {
		r.client.answer(c, request, r.value)
		return
	}
	r.raft.ReadIndex([]byte(request))
}

// answerReads answers each confirmed read once the register has caught up with its index.
func (r *replica) answerReads(c *mesh.Context, confirmed []raft.ReadState) {
	r.client.reads = slices.DeleteFunc(append(r.client.reads, confirmed...), func(read raft.ReadState) bool {
		if read.Index > r.applied.Index {
			return false
		}
		r.client.answer(c, string(read.RequestCtx), r.value)
		return true
	})
}

// answer completes a request, if it is this client's.
func (cl *client) answer(c *mesh.Context, request string, result any) {
	if id, ok := cl.pending[request]; ok {
		delete(cl.pending, request)
		cl.idle[id%2] = 0
		c.Return(id, result)
	}
}

// tick reports the numbers that the scenario's expectation of progress reads.
func (cl *client) tick(c *mesh.Context) {
	cl.idle[get]++
	cl.idle[put]++
	c.Report("ticks_since_get", float64(cl.idle[get]))
	c.Report("ticks_since_put", float64(cl.idle[put]))
}
