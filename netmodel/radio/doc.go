// Package radio models a shared radio channel. It computes times and levels, and schedules nothing.
//
// Begin with Config in config.go. presets.go has the named configurations, airtime.go the length
// of frames, and loss.go path loss and shadowing. medium.go has carrier sense and collisions,
// access.go the waits before a frame, and duty.go the duty cycle. Distances are in micrometres.
package radio
