package campaign

// SizeRange counts the generated scenarios whose number of nodes is in a range.
type SizeRange struct {
	MinNodes  int `json:"min_nodes"`
	MaxNodes  int `json:"max_nodes"`
	Scenarios int `json:"scenarios"`
}

// addSize counts a generated scenario. Sybil identities may extend the last range.
func (r *Report) addSize(nodes int) {
	if r.Sizes == nil {
		r.Sizes = []SizeRange{{1, 9, 0}, {10, 19, 0}, {20, 29, 0}, {30, 39, 0}, {40, 50, 0}}
	}
	size := &r.Sizes[min(nodes/10, len(r.Sizes)-1)]
	size.MaxNodes = max(size.MaxNodes, nodes)
	size.Scenarios++
}
