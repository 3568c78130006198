// A node that sends each note from a "tell" action to its peers. Edit the type notes; the
// rest implements the protocol between meshsim and a program. To run it:
//
//	go build -o node . && meshsim run node.toml
//
// On Windows, build node.exe. Print to stderr only: stdout carries the responses.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"
	"slices"
)

// notes holds the node's state.
type notes struct {
	peers      []Peer
	neighbours []Neighbour // in contact now; in mode "node", send through these
	notes      []string
}

// handle responds to a request. Virtual time does not advance while it runs.
func (n *notes) handle(q *Question) (a Answer) {
	if q.Neighbours != nil {
		n.neighbours = slices.DeleteFunc(q.Neighbours, func(peer Neighbour) bool { return peer.Away })
	}
	switch q.Type {
	case "start":
		n.peers = q.Peers
		json.Unmarshal(q.State, &n.notes) // null if no state survived
		a.Report = map[string]float64{"notes": float64(len(n.notes))}
	case "tell":
		var text string
		if err := json.Unmarshal(q.Message, &text); err != nil {
			return Answer{Error: err.Error()}
		}
		n.learn(text, &a)
		for _, p := range n.peers {
			a.Send = append(a.Send, Send{Envelope: &Envelope{Type: "NOTE", Destination: p.ID, Payload: note{text}}})
		}
	case "deliver":
		var got note
		if q.Envelope.Type == "NOTE" && json.Unmarshal(q.Envelope.Payload, &got) == nil {
			n.learn(got.Text, &a)
		}
	}
	return a
}

type note struct {
	Text string `json:"text"`
}

func (n *notes) learn(text string, a *Answer) {
	if !slices.Contains(n.notes, text) {
		n.notes = append(n.notes, text)
		a.State = n.notes
		a.Report = map[string]float64{"notes": float64(len(n.notes))}
	}
}

// Question is a request from meshsim. Type determines which fields are set.
type Question struct {
	Request int64 // echoed in the response
	Type    string
	Now     int64 // ns since the epoch, by the node's clock
	Mono    int64 // ns since the node last started

	Neighbours []Neighbour // on start, and whenever they have changed; otherwise nil

	// start
	ID          string
	Mode        string
	Seed        int64
	Incarnation int
	MaxHops     int `json:"max_hops"`
	Peers       []Peer
	State       json.RawMessage            // saved before the restart
	Store       map[string]json.RawMessage // survives lose = "state" too
	Params      json.RawMessage            // from the scenario; nil if there are none

	// deliver, submit
	From     string
	Verified bool
	Size     int64
	RSSI     *int64 `json:"rssi_mdb"` // thousandths of a dBm; nil unless it came by radio
	SNR      *int64 `json:"snr_mdb"`  // thousandths of a dB; likewise
	Envelope struct {
		ID, Type, Origin, Destination string
		Hops                          []string
		Payload                       json.RawMessage
	}

	Tag     string          // timer
	Message json.RawMessage // tell
	Peer    string          // neighbour_up, neighbour_down, link_cost
}

// Peer is a node that this one knows.
type Peer struct{ ID, Address string }

// Neighbour is a node with a link to this one.
type Neighbour struct {
	ID        string
	LatencyNS int64 `json:"latency_ns"`
	Away      bool  // not in contact now
}

// Answer is the response to a request. Every field is optional.
type Answer struct {
	Request int64 `json:"request,omitempty"` // distinguishes responses from stray output

	Types  []string           `json:"types,omitempty"` // on start: the message types to receive
	Drop   string             `json:"drop,omitempty"`
	Keep   bool               `json:"keep,omitempty"`
	Send   []Send             `json:"send,omitempty"`
	Cancel []string           `json:"cancel,omitempty"` // ids of envelopes to remove from the radio's queue
	Timers []Timer            `json:"timers,omitempty"`
	Events []Event            `json:"events,omitempty"`
	Report map[string]float64 `json:"report,omitempty"`
	State  any                `json:"state,omitempty"`
	Store  map[string]any     `json:"store,omitempty"` // keys to write; nil deletes a key
	Error  string             `json:"error,omitempty"`

	History []HistoryEntry `json:"history,omitempty"`
}

// Send forwards the envelope with the given ID, or sends a new one. Mode "node" requires To:
// neighbours, or "*" for all nodes in radio range and all wired neighbours.
type Send struct {
	To       []string  `json:"to,omitempty"`
	ID       string    `json:"id,omitempty"`
	Envelope *Envelope `json:"envelope,omitempty"`
	Air      *Air      `json:"air,omitempty"` // only if To is "*"
}

// Air sets the timing of a frame on the radio.
type Air struct {
	Offset      int64 `json:"offset,omitempty"`       // slots before each carrier sense
	Window      int64 `json:"window,omitempty"`       // plus a random 0 … Window − 1 slots
	Repeats     int64 `json:"repeats,omitempty"`      // further transmissions
	RepeatAfter int64 `json:"repeat_after,omitempty"` // ns after the end of each
	Delay       int64 `json:"delay,omitempty"`        // ns until the frame joins the queue
}

// Envelope is a new message. With a class it counts in the traffic metrics.
type Envelope struct {
	Type        string `json:"type"`
	Destination string `json:"destination"`
	Payload     any    `json:"payload,omitempty"`
	Size        int64  `json:"size,omitempty"` // bytes; default: the length of the payload's JSON
	Class       string `json:"class,omitempty"`
	ID          string `json:"id,omitempty"` // in mode "node": a UUID, to cancel it by; default: a new one
}

// Timer schedules a "timer" request. After is in ns; nil cancels the timer.
type Timer struct {
	Tag   string `json:"tag"`
	After *int64 `json:"after"`
}

// Event is an event for the trace.
type Event struct {
	Type    string `json:"event_type"`
	Payload any    `json:"payload,omitempty"`
}

// HistoryEntry records a client operation for the scenario's [history] check. Record nothing
// after a timeout, since the operation may still take effect.
type HistoryEntry struct {
	Type   string `json:"type"` // "call", "return", or "fail" if it never takes effect
	ID     int64  `json:"id"`
	Op     string `json:"op,omitempty"`     // call
	Args   []any  `json:"args,omitempty"`   // call
	Result any    `json:"result,omitempty"` // return
}

func main() {
	var n notes
	in, out := bufio.NewReader(os.Stdin), json.NewEncoder(os.Stdout)
	for {
		line, err := in.ReadBytes('\n')
		if err != nil {
			return // meshsim has exited
		}
		var q Question
		if err := json.Unmarshal(line, &q); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
		if q.Type == "stop" {
			return
		}
		a := n.handle(&q)
		a.Request = q.Request
		out.Encode(a)
	}
}
