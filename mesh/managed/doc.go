// Package managed implements the strategy managed_flood, which follows Meshtastic's managed flooding.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// A relay waits longer the better it heard a frame, so distant nodes go first, and it gives up when
// it hears another node relay the same envelope. Flood has these rules, and Node adds repeats and
// acknowledgements. See docs/spec/radio.md.
//
// A duplicate cancels a relay only if its signature is valid, so that a tamperer can't silence its
// neighbours.
//
// The back-off differs from the firmware's. A node picks a new one only when it finds the channel
// busy, not after each reception. Contention windows don't grow with channel use, and other frames
// don't extend the wait before a retransmission.
//
// Real chips report an SNR of about 5 to 7 dB for strong signals, so close clients wait less. Lower
// the second value of routing.managed.snr to approximate the shorter wait.
package managed
