package main

import (
	"fmt"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"meshsim/mesh"
)

// disk keeps raft's hard state and log in the node's store. raft reads them from the cache.
type disk struct {
	store   *mesh.Store
	cache   *raft.MemoryStorage
	records int // in the log
}

// openDisk recovers the state of a member of a fixed cluster, whose ids are 1 to size.
func openDisk(store *mesh.Store, size int) disk {
	d := disk{store: store, cache: raft.NewMemoryStorage()}
	members := new(pb.ConfState)
	for i := range uint64(size) {
		members.Voters = append(members.Voters, i+1)
	}
	first := &pb.SnapshotMetadata{Index: new(uint64(1)), Term: new(uint64(1)), ConfState: members}
	must(d.cache.ApplySnapshot(&pb.Snapshot{Metadata: first}))
	if data, ok := store.Get("state"); ok {
		state := new(pb.HardState)
		must(proto.Unmarshal(data, state))
		must(d.cache.SetHardState(state))
	}
	// The log is append-only. Append discards the entries that a later one replaces.
	for _, data := range store.Scan("log/") {
		e := new(pb.Entry)
		must(proto.Unmarshal(data, e))
		must(d.cache.Append([]*pb.Entry{e}))
		d.records++
	}
	return d
}

func (d *disk) save(state *pb.HardState, entries []*pb.Entry) {
	for _, e := range entries {
		d.store.Set(fmt.Sprintf("log/%09d", d.records), marshal(e))
		d.records++
	}
	must(d.cache.Append(entries))
	if !raft.IsEmptyHardState(state) {
		d.store.Set("state", marshal(state))
		must(d.cache.SetHardState(state))
	}
}

// marshal encodes deterministically, because the bytes of a message enter the run's digest.
func marshal(m proto.Message) []byte {
	data, err := proto.MarshalOptions{Deterministic: true}.Marshal(m)
	must(err)
	return data
}
