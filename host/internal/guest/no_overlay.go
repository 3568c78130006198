//go:build linux && amd64 && (!meshsim_host || meshsim_lint)

package guest

// These stand-ins let tools check the package without the overlay.

func register(func(main func()))                {}
func halt()                                     {}
func takePrinted() (text []byte, complete bool) { return nil, true }
