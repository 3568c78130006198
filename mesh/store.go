package mesh

import (
	"fmt"
	"iter"
	"maps"
	"slices"
	"strings"
)

// MaxStoreSize is the capacity of a Store in bytes, counting keys and values.
const MaxStoreSize = 64 << 20

// Store is a node's disk: a key/value store that survives every crash except one that loses
// the node's identity. A write is durable at once. Values are copied in both directions, so
// changing a slice never changes the store. The zero Store is empty and ready to use.
type Store struct {
	values map[string]string
	size   int
}

// Get returns the value of a key, and whether the key exists.
func (s *Store) Get(key string) (value []byte, ok bool) {
	if text, ok := s.values[key]; ok {
		return []byte(text), true
	}
	return nil, false
}

// Set writes the value of a key. It panics, which fails the run, if the store would exceed
// MaxStoreSize.
func (s *Store) Set(key string, value []byte) {
	size := s.size + len(key) + len(value)
	if old, ok := s.values[key]; ok {
		size -= len(key) + len(old)
	}
	if size > MaxStoreSize {
		panic(fmt.Sprintf("mesh: the store would hold %d bytes; allowed: at most %d", size, MaxStoreSize))
	}
	if s.values == nil {
		s.values = map[string]string{}
	}
	s.values[key], s.size = string(value), size
}

// Delete removes a key, if it exists.
func (s *Store) Delete(key string) {
	if old, ok := s.values[key]; ok {
		s.size -= len(key) + len(old)
		delete(s.values, key)
	}
}

// Size returns the total length of all keys and values.
func (s *Store) Size() int { return s.size }

// Scan iterates over the keys that start with prefix, in byte order. The loop may change the
// store: it skips the keys that it adds or deletes.
func (s *Store) Scan(prefix string) iter.Seq2[string, []byte] {
	return func(yield func(string, []byte) bool) {
		for _, key := range slices.Sorted(maps.Keys(s.values)) { //meshsim:allow maprange: the keys are sorted first
			if !strings.HasPrefix(key, prefix) {
				continue
			}
			if value, ok := s.Get(key); ok && !yield(key, value) {
				return
			}
		}
	}
}

// StableStorage is what a node's built-in protocols keep through every crash, as if on disk.
// The zero value is that of a node before its first start.
type StableStorage struct {
	Routing any         // only the routing protocol knows its type
	Human   *HumanState // the latest state of the node's human, or nil
}
