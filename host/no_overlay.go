//go:build !meshsim_host || meshsim_lint

package host

const overlayVersion = ""
