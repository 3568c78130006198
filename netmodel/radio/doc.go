// Package radio models a shared radio channel. It computes times and levels, and schedules nothing.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// Begin with Config in config.go. presets.go has the named configurations, airtime.go the length
// of frames, and loss.go path loss and shadowing. medium.go has carrier sense and collisions,
// access.go the waits before a frame, and duty.go the duty cycle. Distances are in micrometres.
//
// docs/spec/radio.md has the rules, and docs/dev/decisions.md has their reasons. Two consequences are:
//
//   - A frame can't be sensed during its turnaround, so CSMA has collisions even if all nodes hear
//     each other.
//   - The preset ieee802154 has the standard's sensing and spacing, which limit one link to 145
//     full frames a second.
package radio
