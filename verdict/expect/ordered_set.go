package expect

// orderedSet lists its members in the order in which they were first added. Its zero value is empty.
type orderedSet[T comparable] struct {
	members []T
	has     map[T]bool
}

func (s *orderedSet[T]) add(member T) {
	if s.has[member] {
		return
	}
	if s.has == nil {
		s.has = map[T]bool{}
	}
	s.has[member] = true
	s.members = append(s.members, member)
}
