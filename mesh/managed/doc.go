// Package managed implements the strategy managed_flood, which follows Meshtastic's managed flooding.
// Most users don't need this package; docs/go.md lists the ones that they need.
//
// A relay waits longer the better it heard a frame, so distant nodes go first, and it gives up when
// it hears another node relay the same envelope. Flood has these rules, and Node adds repeats and
// acknowledgements. See docs/spec/radio.md.
//
// A duplicate cancels a relay only if its signature is valid, so that a tamperer can't silence its
// neighbours.
package managed
