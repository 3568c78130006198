// Package host runs ordinary Go network code, with goroutines, timers and sockets, on the nodes of
// a scenario.
//
//	func web(h *host.Host) error {
//		if h.Name == "n0" {
//			return http.ListenAndServe(":80", handler)
//		}
//		// Request http://n0/, and then:
//		h.Report("answers", n)
//		return nil
//	}
//
//	func main() { os.Exit(cli.MainWith(scenarios.Options{Hosts: host.Programs{"web": web}})) }
//
// The scenario selects the program with go = "web" under [node_defaults] or [[node]]. Build with
// "meshsim go run", "meshsim go test" or "meshsim go build", which add an overlay to the Go runtime.
// Without the overlay the package builds, but a scenario with hosts is refused.
//
// A run fails if a program returns an error, calls [Host.Failf], or has an unrecovered panic in any
// goroutine. Result.HostFailure then has the stack. The run violates the invariant host_programs,
// but "meshsim fuzz" lists the failure as a "crash".
//
// docs/code/run-go-daemons.md is the user's guide. The exact rules and limits are in docs/spec/nodes.md
// and docs/spec/go-daemons.md.
package host
