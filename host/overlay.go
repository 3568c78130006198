//go:build meshsim_host && !meshsim_lint

package host

import "net"

// overlayVersion identifies the overlay by a hash of its edits.
const overlayVersion = net.SimOverlayVersion
