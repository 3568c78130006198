// Package radio models a shared radio channel. It computes times and levels, and schedules nothing.
// Most users don't need this package; docs/go.md lists the ones that they need.
//
// Begin with Config in config.go. presets.go has the named configurations, airtime.go the length
// of frames, and loss.go path loss and shadowing. medium.go has carrier sense and collisions,
// access.go the waits before a frame, and duty.go the duty cycle. Distances are in micrometres.
//
// docs/spec/radio.md has the rules. These are the reasons for some of them:
//
//   - A frame can't be sensed during its turnaround, so CSMA has collisions even if all nodes hear
//     each other.
//   - A radio whose back-off is tiny compared with a frame skips most of its busy senses, so that
//     tiny slots don't slow a run down.
//   - A retry pauses for a random number of air times. Without that pause, hidden senders whose
//     back-off is shorter than a frame collide on every try. IEEE 802.15.4 has no such pause.
//   - The preset ieee802154 has the standard's sensing and spacing, which limit one link to 145
//     full frames a second.
package radio
