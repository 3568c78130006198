//go:build !meshsim_host || meshsim_lint

package meshtest

func fixMapOrder(bool) (before bool) { return false }
