//go:build linux && amd64 && meshsim_host && !meshsim_lint

package guest

import "runtime"

func register(serve func(main func()))          { runtime.SimServe = serve }
func halt()                                     { runtime.SimHalt() }
func takePrinted() (text []byte, complete bool) { return runtime.SimTakePrinted() }
