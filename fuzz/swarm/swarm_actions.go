package swarm

import (
	"fmt"
	"strings"
	"time"

	"meshsim/scenarios/schema"
)

// peerActions generates actions between nodes, changes to humans' states, and single messages
// outside the regular traffic. Each involves up to three nodes.
func (w *swarm) peerActions() {
	circle := w.circle()
	if len(circle) < 3 || !w.on("orders", bySize(w, 40, 0)) {
		return
	}
	for i := range w.drawsFor("orders").between(2, 6) {
		d := w.drawsFor(fmt.Sprintf("orders/%d", i+1))
		at, turn := d.choose(len(circle), 3), d.below(3) // the roles of the three nodes
		node, peer, subject := circle[at[turn]], circle[at[(turn+1)%3]], circle[at[(turn+2)%3]]
		w.s.Actions = append(w.s.Actions, schema.Action{At: d.duration(0, w.s.Duration), Node: node, Kind: w.peerAction(d, peer, subject)})
	}
}

func (w *swarm) peerAction(d *draws, peer, subject string) schema.ActionKind {
	facts := w.s.Knowledge.Facts
	switch how := d.below(7); {
	case how == 0:
		return schema.Override{Peer: peer}
	case how == 1:
		return schema.Introduce{Peer: peer, Subject: subject}
	case how == 2:
		return schema.Warn{Peer: peer, Subject: subject}
	case how == 3 && len(facts) > 0:
		return schema.Claim{Peer: peer, Fact: pick(d, facts...).ID, Source: w.sourceToCite(d)}
	case how < 6:
		return schema.SetHuman{
			Presence: d.word(words("action.set_human.presence")), Affect: d.word(words("action.set_human.affect")), Consent: d.word(words("action.set_human.consent")),
			Clarity: int64(d.between(0, 100)), Pressure: int64(d.between(0, 100)),
		}
	}
	k := schema.Submit{Peer: peer, Type: pick(d, "HCP_HELLO", "HCP_HELLO", "HCP_INTENT", "REPORT")}
	if d.chance(50) {
		k.Size = new(int64(d.between(0, 3000)))
	}
	if d.chance(50) {
		k.Payload = `{"wants":"a talk"}`
	}
	if k.Type == "REPORT" && k.Size != nil && k.Payload != "" { // often more than its size, and than a segment holds
		k.Payload = `{"text":"` + strings.Repeat("x", 1000) + `"}`
	}
	return k
}

// consent may give one node a human whose state changes between values at the thresholds of the
// consent rules, while other nodes keep sending it requests.
func (w *swarm) consent() {
	if !w.on("consent", 12) {
		return
	}
	d := w.drawsFor("consent")
	peer, node := w.ends()
	askers := []string{peer}
	if other := pick(d, w.mesh.Nodes...).ID; other != node && other != peer {
		askers = append(askers, other)
	}
	changes := d.between(3, 5)
	for i := range changes {
		w.s.Actions = append(w.s.Actions, schema.Action{At: w.s.Duration * time.Duration(i) / time.Duration(changes), Node: node, Kind: schema.SetHuman{
			Presence: d.word(words("action.set_human.presence")), Affect: d.word(words("action.set_human.affect")),
			Consent: pick(d, "granted", d.word(words("action.set_human.consent"))),
			Clarity: pick[int64](d, 30, 31, 31, 100), Pressure: pick[int64](d, 0, 79, 79, 80),
		}})
	}
	for _, request := range []string{"HCP_HELLO", "HCP_INTENT"} {
		w.s.Traffic = append(w.s.Traffic, schema.Traffic{
			Name: strings.ToLower(request), Kind: schema.Messages{Type: request}, From: schema.NodeSet{IDs: askers}, To: schema.Target{How: schema.ToNodes, IDs: []string{node}},
			Arrivals: "periodic", Start: d.duration(0, w.s.Duration/6), Interval: w.s.Duration / 6, Count: 5,
			Size: schema.Bytes(int64(d.between(0, 800))),
		})
	}
}
