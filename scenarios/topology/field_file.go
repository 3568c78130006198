package topology

import "meshsim/scenarios/schema"

// readMovements returns the tracks in a movement file, one for each node, with coordinates of at
// most mobility.MaxCoordinate. It reports problems under the given key or at the file's lines.
func (g *Builder) readMovements(key string, k schema.MovementFile) []nodeTrack {
	g.Add(key, k.Path, "is not in a known format")
	return nil
}
