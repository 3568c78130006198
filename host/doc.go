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
// # Faults and time
//
// Packets are messages of the types UDP and TCP that the built-in node routes, so all routing
// strategies and faults apply. Their bytes are part of the digest.
//
// A crash kills the node's goroutines without running deferred calls, whatever its key lose says.
// With how = "kill", the machine stays up and closes the program's connections.
// The program is called again at the restart. A pause stops the goroutines while the clock goes on.
//
// Each node has its own clock, which starts at the scenario's epoch. An offset or a skew moves
// time.Now, but not time.Since or timers. Drift affects all of them. Computing takes no time.
//
// # Failures
//
// A run fails if a program returns an error, calls [Host.Failf], or has an unrecovered panic in any
// goroutine. The run ends there and violates the invariant host_programs; Result.HostFailure has the
// stack. Package net/http recovers from panics in handlers, so use Failf for assertions there.
//
// A deadlock does not fail the run, because it looks like an idle server. The node's reports keep
// their last values, as they do after a crash. To check that a program still works at the end,
// report the time of its last success as well as a count.
//
// # Package-level state
//
// The hosts of a run share package-level variables, and a crash does not reset them. A mutex that a
// killed host held stays locked, and the watchdog stops the next host that needs it.
//
// The command line and package meshtest give each run a new process, so those variables start afresh.
// Goroutines and timers that package initializers start run in virtual time. docs/hosts.md has the
// exceptions, and describes private files.
package host
