package schema

import "slices"

var nodeKeys = []string{"node", "peer", "subject", "from", "to", "between", "groups", "anchors", "spare", "may_cut_off"}

// KeyNamesNodes reports whether the strings of a key, which is given without its table, name nodes.
func KeyNamesNodes(key string) bool { return slices.Contains(nodeKeys, key) }
