package main

import (
	"encoding/binary"
	"time"

	"meshsim/mesh"
	"meshsim/sim"
)

const (
	typeHello   = "AODV_HELLO"
	typeRequest = "RREQ"
	typeReply   = "RREP"
	typeError   = "RERR"
)

// A message is the payload of a control envelope. Its fields have fixed sizes, for encoding/binary.
type message interface{ envelopeType() string }

// A hello shows that its sender is still a neighbour.
type hello struct{}

// A request asks for a route to Dest, and offers one to Origin.
type request struct {
	Origin, Dest sim.NodeID
	OriginSeq    seqno // also identifies the request
	DestSeq      seqno // the lowest that a reply may have
	Hops         int32 // from Origin to the sender
	HopLimit     int32 // of the message that needs the route
}

// A reply travels back to Origin, and offers its sender's route to Dest.
type reply struct {
	Origin, Dest sim.NodeID
	DestSeq      seqno
	Hops         int32 // from the sender to Dest
	TTL          int32 // the number of links that the reply may still cross
	Lifetime     time.Duration
}

// A routeError lists destinations that can't be reached through its sender.
type routeError []unreachable

type unreachable struct {
	Dest sim.NodeID
	Seq  seqno
}

func (hello) envelopeType() string      { return typeHello }
func (request) envelopeType() string    { return typeRequest }
func (reply) envelopeType() string      { return typeReply }
func (routeError) envelopeType() string { return typeError }

func encode(m message) *mesh.Bytes {
	data, err := binary.Append(nil, binary.BigEndian, m)
	if err != nil {
		panic(err)
	}
	return mesh.NewBytes(data)
}

// decode returns the message in a control envelope, or nil if it has no fields to read.
func decode(e *mesh.Envelope) message {
	data, _ := mesh.BytesOf(e.Payload)
	var m message
	switch e.Type {
	case typeRequest:
		m = new(request)
	case typeReply:
		m = new(reply)
	case typeError:
		m = make(routeError, len(data)/binary.Size(unreachable{}))
	default:
		return nil
	}
	if _, err := binary.Decode(data, binary.BigEndian, m); err != nil {
		panic(err) // all nodes run this code, so the run should fail
	}
	return m
}
