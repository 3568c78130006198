package shard

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
)

// Shard is one part of several. The zero Shard is the whole.
type Shard struct {
	Index int `json:"index"` // from 0
	Total int `json:"total"`
}

// MaxTotal bounds the number of parts.
const MaxTotal = 1_000_000

// New returns part index of total.
func New(index, total int) (Shard, error) {
	switch {
	case total < 1 || total > MaxTotal:
		return Shard{}, fmt.Errorf("can't split into %d shards; allowed: 1 … %d", total, MaxTotal)
	case index < 0 || index >= total:
		return Shard{}, fmt.Errorf("there is no shard %d of %d; shards are numbered from 0 to %d", index, total, total-1)
	}
	return Shard{index, total}, nil
}

// Parse reads I/N, such as 0/8 for the first of eight.
func Parse(text string) (Shard, error) {
	first, second, ok := strings.Cut(text, "/")
	index, err := strconv.Atoi(first)
	total, err2 := strconv.Atoi(second)
	if !ok || errors.Join(err, err2) != nil {
		return Shard{}, errors.New("must have the form I/N, such as 0/8 for the first of eight")
	}
	return New(index, total)
}

func (s Shard) String() string { return fmt.Sprintf("%d/%d", s.Index, max(s.Total, 1)) }

// IsWhole reports whether the shard is all there is.
func (s Shard) IsWhole() bool { return s.Total <= 1 }

// Has reports whether the shard has task n. Tasks go to the shards in turn.
func (s Shard) Has(n uint64) bool { return s.IsWhole() || n%uint64(s.Total) == uint64(s.Index) }

// Of returns how many of n tasks the shard has.
func (s Shard) Of(n int) int {
	total := max(s.Total, 1)
	return (n - s.Index + total - 1) / total
}
