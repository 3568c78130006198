package world

// Params decodes a node's parameters: the table params of [node_defaults], overridden by that
// of its [[node]] entry. It is nil if the node has none.
type Params func(into any) error

// Decode stores the parameters in the struct that into points to. Call it when the node is
// created. Fields without a parameter keep their values, so set defaults first. An unknown
// key or a value of the wrong type is an error.
//
// A field's key is its toml tag, or else its name in snake case. A time.Duration is written
// as "10ms", and a sim.Ratio as "5%".
func (p Params) Decode(into any) error {
	if p == nil {
		return nil
	}
	return p(into)
}
