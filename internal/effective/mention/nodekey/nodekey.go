// Package nodekey lists the keys whose plain strings name nodes. It is separate from package mention
// so that package schema can import it.
package nodekey

import "slices"

var keys = []string{"node", "peer", "subject", "from", "to", "between", "groups", "anchors", "spare"}

// Is reports whether the strings of a key, which is given without its table, name nodes.
func Is(key string) bool { return slices.Contains(keys, key) }
