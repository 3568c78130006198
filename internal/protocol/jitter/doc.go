// Package jitter varies the timers of nodes with a radio. Nodes whose frames have collided would
// otherwise time out together, and collide again.
//
// Each function takes the node's stream, which is nil if it has no radio, and a serial number that
// selects the draw. That may be a counter, or the reading of the node's clock.
package jitter
