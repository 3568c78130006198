package program

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"meshsim/mesh"
	"meshsim/trace"
)

// storePrefix separates a program's keys, whose values are JSON, from those of Go protocols on
// the same node.
const storePrefix = "program/"

// writes is the field store of a response. A null value deletes its key.
type writes map[string]*json.RawMessage

// check returns an error if the writes don't fit into the store.
func (w writes) check(s *mesh.Store) error {
	if len(w) == 0 {
		return nil
	}
	size := s.Size()
	for _, key := range slices.Sorted(maps.Keys(w)) {
		if old, ok := s.Get(storePrefix + key); ok {
			size -= len(storePrefix) + len(key) + len(old)
		}
		if value := w[key]; value != nil {
			size += len(storePrefix) + len(key) + len(*value)
		}
	}
	if size > mesh.MaxStoreSize {
		return fmt.Errorf("fills its store with %d bytes; allowed: at most %d", size, mesh.MaxStoreSize)
	}
	return nil
}

// apply performs checked writes. It deletes the old values first, because only the final size
// is known to fit.
func (w writes) apply(s *mesh.Store) {
	if len(w) == 0 {
		return
	}
	keys := slices.Sorted(maps.Keys(w))
	for _, key := range keys {
		s.Delete(storePrefix + key)
	}
	for _, key := range keys {
		if value := w[key]; value != nil {
			s.Set(storePrefix+key, *value)
		}
	}
}

// addStore adds the store to a start request. Like params, it is omitted if it is empty, because
// the digest covers requests.
func (h *Host) addStore() {
	before := `,"store":{`
	for key, value := range h.env.Store.Scan(storePrefix) {
		h.question = trace.AppendJSONString(append(h.question, before...), key[len(storePrefix):])
		h.question = append(append(h.question, ':'), value...)
		before = ","
	}
	if before == "," {
		h.question = append(h.question, '}')
	}
}

// paramsJSON returns the node's params as JSON, or nil if it has none.
func paramsJSON(decode func(any) error) []byte {
	if decode == nil {
		return nil
	}
	var params map[string]any
	_ = decode(&params) // valid params fit this type, and JSON can express them
	text, _ := json.Marshal(params)
	return text
}
