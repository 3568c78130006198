package layout

import "fmt"

// Names maps each name that is in use to the last suffix that was tried for it.
type Names map[string]int

// Add marks a name as used.
func (n Names) Add(name string) { n[name] = max(n[name], 1) }

// Unique adds and returns the first unused name of name, name-2, name-3 and so on.
func (n Names) Unique(name string) string {
	unique := name
	for n[unique] > 0 {
		n[name]++
		unique = fmt.Sprintf("%s-%d", name, n[name])
	}
	n.Add(unique)
	return unique
}

// Renamed is the warning about a node whose name was in use.
func Renamed(name, unique string) string {
	return fmt.Sprintf("%q is already the name of another node; calling this one %q", name, unique)
}
