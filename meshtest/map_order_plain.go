//go:build !meshsim_host

package meshtest

func fixMapOrder(bool) (before bool) { return false }
