// Package radio models a shared radio channel. It computes times and levels, and schedules nothing.
//
// Begin with Config in config.go. presets.go has the named configurations, airtime.go the length
// of frames, and loss.go path loss and shadowing. Distances are in micrometres.
package radio
