package history

import (
	"errors"
	"fmt"
	"slices"
)

// builtIn has the models that a scenario can select.
var builtIn = map[string]model{
	"register": registers{0, "get(), put(value), cas(old, new)"},
	"kv":       registers{1, "get(key), put(key, value), cas(key, old, new)"},
}

// registers is the model of independent registers, which start as null. The state is the Value
// of one register.
type registers struct {
	keyArgs int // the number of leading arguments that select the register
	usage   string
}

var valueArgs = map[string]int{"get": 0, "put": 1, "cas": 2}

func (m registers) validate(o *operation) error {
	switch n, known := valueArgs[o.Op]; {
	case !known || len(o.Args) != m.keyArgs+n:
		return fmt.Errorf("the model has no such operation; allowed: %s", m.usage)
	case o.result == Unknown:
	case o.Op == "put" && o.result != Null:
		return errors.New("put must return null")
	case o.Op == "cas" && o.result != "true" && o.result != "false":
		return errors.New("cas must return true or false")
	}
	return nil
}

func (m registers) partition(ops []*operation) (parts [][]*operation) {
	if m.keyArgs == 0 {
		return [][]*operation{ops}
	}
	index := map[Value]int{}
	for _, o := range ops {
		i, seen := index[o.Args[0]]
		if !seen {
			i, index[o.Args[0]] = len(parts), len(parts)
			parts = append(parts, nil)
		}
		parts[i] = append(parts[i], o)
	}
	return parts
}

func (registers) initial() any        { return Null }
func (registers) equal(a, b any) bool { return a == b }

func (m registers) step(state any, o *operation) (bool, any) {
	if mismatched(o) {
		return state != o.Args[m.keyArgs], state
	}
	if v := m.reads(o); v != Unknown && state != v {
		return false, state
	}
	if v := m.writes(o); v != Unknown {
		return true, v
	}
	return true, state
}

// reads returns the value that the register must have for o to take effect, or Unknown.
func (m registers) reads(o *operation) Value {
	switch {
	case o.Op == "get":
		return o.result
	case o.Op == "cas" && !mismatched(o):
		return o.Args[m.keyArgs]
	}
	return Unknown
}

// writes returns the value that o stores if it takes effect, or Unknown.
func (registers) writes(o *operation) Value {
	if o.Op == "get" || mismatched(o) {
		return Unknown
	}
	return o.Args[len(o.Args)-1]
}

func (m registers) supplies(w, r *operation) bool {
	return m.writes(w) != Unknown && m.writes(w) == m.reads(r)
}

// mismatched reports whether o is a cas that returned false.
func mismatched(o *operation) bool { return o.Op == "cas" && o.result == "false" }

// simplify omits pending reads, and pending writes of values that nobody read. Such a write can
// only matter as the reason why a cas returned false, so loose omits those too.
func (m registers) simplify(ops []*operation) (strict, loose []*operation, exact bool) {
	read := m.valuesRead(ops)
	strict = slices.DeleteFunc(slices.Clone(ops), func(o *operation) bool { return o.pending() && !read[m.writes(o)] })
	loose = slices.DeleteFunc(slices.Clone(strict), mismatched)
	return strict, loose, len(strict) == len(ops) || len(strict) == len(loose)
}

// valuesRead returns the values that completed operations read, directly or through a chain of
// pending cas operations.
func (m registers) valuesRead(ops []*operation) map[Value]bool {
	var queue []Value
	replaces := map[Value][]Value{}
	for _, o := range ops {
		if o.pending() {
			replaces[m.writes(o)] = append(replaces[m.writes(o)], m.reads(o))
		} else {
			queue = append(queue, m.reads(o))
		}
	}
	read := map[Value]bool{}
	for ; len(queue) > 0; queue = queue[1:] {
		if v := queue[0]; v != Unknown && !read[v] {
			read[v], queue = true, append(queue, replaces[v]...)
		}
	}
	return read
}
