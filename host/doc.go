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
// Only nodes with a host program can be killed.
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
// Some busy loops never end. After 30 s of real time, a watchdog prints the scenario, the seed and the stack,
// and fails the run. [SetWatchdog] changes the limit.
//
// If an expectation fails after the last fault, the command explain compares the hosts with those of a run
// without faults. It shows:
//
//   - the goroutines that were blocked for at least half of the quiet time, unless they are also blocked
//     there without faults; if that leaves none, those that were blocked for less time
//   - log lines that keep repeating in the quiet time
//   - the last rare lines of a node whose reports differ from those of most others
//   - the last stalls
//
// # Package-level state
//
// The hosts of a run share package-level variables, and a crash does not reset them. Set Options.Processes to
// SeparateProcesses, so that they start afresh in each run of the command line or meshtest. docs/spec/nodes.md
// has the details, and says when goroutines switch.
//
// # Files
//
// With disk = "private", package os shows each host its own /data, /home/host and /tmp, which are kept in
// memory. docs/spec/disks.md has their limits, and says what survives a power failure.
//
// Without the key, files are real and shared by all hosts and runs, and the summary says when a host wrote
// one. [Host.Disk] is then a small separate disk that loses exactly the unsynced data.
//
// # Sockets
//
// TCP and UDP work as on Linux, and a node's name resolves to its address. A host can't open a real socket, not even
// with package syscall. docs/spec/sockets.md lists the options, the limits and the differences from Linux.
package host
