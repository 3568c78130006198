package payload

// Slab allocates zero values in chunks. A chunk is freed when none of its values is in
// use. Chunks begin small, because most nodes of a short run need only a few values.
type Slab[T any] struct {
	free []T
	size int // of the latest chunk
}

// SlabSize is the number of values in the largest chunks.
const SlabSize = 64

// Take returns a new zero value.
func (s *Slab[T]) Take() *T {
	if len(s.free) == 0 {
		s.size = min(max(2*s.size, 4), SlabSize)
		s.free = make([]T, s.size)
	}
	v := &s.free[0]
	s.free = s.free[1:]
	return v
}
