package world

import (
	"unicode/utf8"

	"meshsim/internal/text/human"
	"meshsim/sim"
)

// StoreEntry is a key in a node's durable store.
type StoreEntry struct {
	Key   string `json:"key"`
	Bytes int    `json:"bytes"`
	Value string `json:"value"` // the first maxShownValue bytes; "" if they are not text
}

const maxShownValue = 4096

// StoredMessage is a message that a node carries.
type StoredMessage struct {
	ID          string `json:"id"`
	Flow        string `json:"flow"`
	N           int64  `json:"n"`
	Origin      string `json:"origin"`
	Destination string `json:"destination"`
	Bytes       int64  `json:"bytes"`
	SentNS      int64  `json:"sent_ns"`
}

// File is a file of a host.
type File struct {
	Name  string `json:"name"`
	Bytes int64  `json:"bytes"`
}

// listStores adds a node's durable keys and the messages that it carries to its state.
func (w *World) listStores(id sim.NodeID, s *State) {
	for _, e := range w.storedCopies(id) {
		to := "*"
		if e.Destination != sim.Everyone {
			to = w.names[e.Destination]
		}
		s.Messages = append(s.Messages, StoredMessage{e.ID.String(), e.Flow.Name, e.N, w.names[e.Origin], to, e.Size, int64(e.Sent)})
	}
	if w.envs.stores == nil {
		return
	}
	for key, value := range w.envs.stores[id].Scan("") {
		entry := StoreEntry{Key: key, Bytes: len(value)}
		if utf8.Valid(value) {
			entry.Value = human.ClipBytes(value, maxShownValue)
		}
		s.Store = append(s.Store, entry)
	}
}
