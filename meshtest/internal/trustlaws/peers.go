package trustlaws

import (
	"fmt"
	"slices"
	"time"

	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trust"
)

// Judge is the node whose model is tested. Histories use only the ids of its mesh.
type Judge struct {
	Env      world.NodeEnv // each model gets its own store and clocks
	NewModel func(world.NodeEnv) (trust.Model, error)
}

// HasModel reports whether NewModel returns one.
func (j Judge) HasModel() bool {
	defer func() { _ = recover() }() // a run reports that better
	model, err := j.NewModel(j.Env)
	return model != nil && err == nil
}

// LiesToBlock returns the number of lies, each after a pause, at which a blank model blocks a probing or trusted peer.
// It is 0 if a thousand don't suffice.
func (j Judge) LiesToBlock(level trust.Level, pause time.Duration) int {
	j.Env.Trial = true
	c := &Check{Rule: lawless(nil), Judge: j, roles: rolesIn(j.Env)}
	lies := step{act: actLie, times: manyLies, pause: pause.Milliseconds()}
	h := history{loops: []loop{{1, []step{{act: actHandshake, times: 1}, lies}}}}
	if level == trust.Trusted {
		h.anchor = 1
	}
	if o := c.play(h, alone); o.blocked {
		return o.time + 1
	}
	return 0
}

// LargeMesh returns the environment of a node that has room for a crowd of peers.
func LargeMesh() world.NodeEnv {
	const nodes = 3100
	env := world.NodeEnv{Self: nodes - 1, Names: make([]string, nodes)}
	for id := range env.Names {
		env.Names[id] = fmt.Sprint("n", id)
	}
	return env
}

// subjectIDs are those of the peers that histories are about, as far as the mesh has them.
var subjectIDs = []sim.NodeID{1, 0, 10, 12, 64, 128, 256, 300}

const (
	fewPeers   = 8
	mostVoters = 12
)

// roles assigns the judge's peers their parts in a history.
type roles struct {
	subjects []sim.NodeID // one for each of subjectIDs
	others   map[sim.NodeID][]sim.NodeID
	voters   []sim.NodeID // in pairs, which only confirm and warn
	relay    sim.NodeID
}

func rolesIn(env world.NodeEnv) *roles {
	var peers []sim.NodeID
	for id := range sim.NodeID(len(env.Names)) {
		if id != env.Self {
			peers = append(peers, id)
		}
	}
	speakers := len(peers) - min(mostVoters, len(env.Names)/4*2)
	r := &roles{others: map[sim.NodeID][]sim.NodeID{}, voters: peers[speakers:], relay: peers[len(peers)-1]}
	for _, id := range subjectIDs {
		subject := peers[min(int(id), speakers-1)]
		r.subjects = append(r.subjects, subject)
		r.others[subject] = similarFirst(subject, peers[:speakers])
	}
	return r
}

// similarFirst returns the sorted peers without the subject. Those whose ids a model might confuse with it come first.
func similarFirst(subject sim.NodeID, peers []sim.NodeID) (ids []sim.NodeID) {
	similar := []sim.NodeID{subject / 10, subject * 10, subject + 1, subject + 256, subject - 1, subject + 64, subject % 64, subject + 1024}
	seen := map[sim.NodeID]bool{subject: true}
	for _, id := range slices.Concat(similar, peers) {
		if _, exists := slices.BinarySearch(peers, id); exists && !seen[id] {
			seen[id] = true
			ids = append(ids, id)
		}
	}
	return ids
}

// othersOf returns a range of the peers besides a subject, as far as the mesh has them.
func (r *roles) othersOf(subject sim.NodeID, first, count int) []sim.NodeID {
	all := r.others[subject]
	return all[min(first, len(all)):min(first+count, len(all))]
}
