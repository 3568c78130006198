package assemble

import (
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/internal/diagnostic"
	"meshsim/mesh"
	"meshsim/mesh/session"
	"meshsim/netmodel"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/hosting/cmdspec"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// Hosts is a set of named Go programs with goroutines, timers and sockets. The type Programs of
// package meshsim/host implements it.
type Hosts interface {
	// Names returns the names of the programs, sorted.
	Names() []string
	// Runtime returns the versions of Go and of the runtime overlay, as in "go1.27.5, overlay 1".
	// It returns an error if this binary can't run hosts.
	Runtime() (string, error)
	// NewHost returns the host of one node for a whole run.
	NewHost(program string, env world.NodeEnv, run HostRun) Host
}

// isolatedHosts are Hosts that start afresh in each run.
type isolatedHosts interface {
	// ForRun returns the hosts of one run. If they are an io.Closer, the run closes them.
	ForRun(*Builder) (Hosts, error)
}

// finishingHosts are the Hosts of one run that may find an error after it.
type finishingHosts interface {
	// Finish ends the hosts. It is told whether the run has reached its duration, and the run's invariants.
	Finish(complete bool, invariants []trace.Invariant) error
}

// HostRun describes the run that a host belongs to.
type HostRun struct {
	Scenario string
	Seed     sim.Seed
	Epoch    time.Time // the date at time 0, with this host's part of clock_spread

	MTU         int64 // that every path allows; 0 if no link has one
	PrivateDisk bool  // this host has its own files
	Ext4        bool  // and a power failure keeps what ext4 would keep of them
	Strict      bool  // calls that would reach the real machine are refused
	EnforceTTL  bool  // packets end where their TTL or link-local scope does

	// Peers is the hosts' view of the world. Nudge also takes sim.Everyone.
	Peers interface {
		Nudge(sim.NodeID)
		StallOf(sim.NodeID) (world.Stall, clock.Time)
		Stalled(sim.NodeID)
	}

	// Disks is the hosts' view of the faults that act on file operations.
	Disks interface {
		FileFaultsOf(sim.NodeID) []world.FileFault
		FileFaultApplied(sim.NodeID, netmodel.FaultID)
	}
}

// Host is the protocol that runs a node's host program. It starts the program at each Start input.
type Host interface {
	mesh.Protocol
	// Kill ends the program's goroutines, if it has any.
	Kill()
	// Failure returns why the program failed the run, or "", and the stack trace if there is one.
	Failure() (cause string, stack []byte)
}

// notingHost is a Host that lists the calls of its program that the simulation doesn't cover.
type notingHost interface {
	// Notes returns descriptions such as "refused X from F". Hosts use the same key for the same call.
	Notes() map[string]string
}

// inspectedHost is a Host that lists the goroutines of its program.
type inspectedHost interface {
	Blocked() []BlockedGoroutine
}

// Reporter is a Host that follows when its program makes each report.
type Reporter interface {
	// ReportHistory returns false if the program hasn't made a report since it last started.
	ReportHistory(name string) (ReportHistory, bool)
	// ReporterRuns reports whether the code that made a report is not known to have finished.
	ReporterRuns(name string) bool
	// FindFinishedReporters is called once the run has reached its end.
	FindFinishedReporters()
}

// ReportHistory says when a program has made one report.
type ReportHistory struct {
	Last       clock.Time
	LongestGap time.Duration
	IsRepeated bool // otherwise it announces changes or counts progress, and may rightly stay silent
}

// HasStopped reports whether a report is repeated, and has been silent for much longer than ever before.
func (h ReportHistory) HasStopped(silence time.Duration) bool {
	const gaps = 3
	return h.IsRepeated && silence > gaps*h.LongestGap
}

// HostState is what a host has open or stored.
type HostState struct {
	Files   []world.File
	Sockets []string
}

// HostStates returns the state of each host that can tell it.
func (b *Builder) HostStates() map[sim.NodeID]HostState {
	states := map[sim.NodeID]HostState{}
	for id, h := range b.hosts {
		if inspected, ok := h.host.(interface{ State() HostState }); ok {
			states[sim.NodeID(id)] = inspected.State()
		}
	}
	return states
}

// ReporterOf returns the host of a node if it is a Reporter, or else nil.
func (b *Builder) ReporterOf(id sim.NodeID) Reporter {
	if b.hosts == nil || id == sim.NoNode {
		return nil
	}
	reporter, _ := b.hosts[id].host.(Reporter)
	return reporter
}

// BlockedGoroutine is a goroutine of a host program that waits.
type BlockedGoroutine struct {
	Node   string
	Reason string // such as "chan send"
	Where  string // the function, file and line
	For    time.Duration

	Callers string // of Where, from the nearest outwards; "" if it has none
}

// HasHosts reports whether the scenario selects a host program, with the key go or command.
func HasHosts(s *schema.Scenario) bool { return s.HasFunctionHosts() || cmdspec.Any(s) }

// HostIndex returns a function that gives a node's host program, or "", and the table that names it.
// The program of a command is its binary.
func HostIndex(s *schema.Scenario) func(id string) (program, table string) {
	tables := map[string]int{}
	for i := range s.Nodes {
		if s.Nodes[i].Go != nil {
			tables[s.Nodes[i].ID] = i
		}
	}
	commandOf := cmdspec.Index(s)
	return func(id string) (string, string) {
		if spec := commandOf(id); spec != nil {
			return spec.Command[0], spec.Table
		}
		if i, ok := tables[id]; ok {
			return *s.Nodes[i].Go, schema.ElementPath("node", i)
		}
		return s.NodeDefaults.Go, "node_defaults"
	}
}

// checkHosts returns an error unless the code can run the scenario's host programs.
func checkHosts(s *schema.Scenario, c Code) error {
	switch {
	case c.Hosts == nil && (c.PerRun != nil || !s.HasFunctionHosts()): // PerRun may still provide them
		return nil
	case !s.HasFunctionHosts():
		return noHostSelected(c.Hosts)
	}
	r := s.NewReport()
	check := func(table, name string) {
		switch {
		case name == "":
		case c.Hosts == nil:
			r.Add(table+".go", name, "is a host program that this binary does not contain; in the Go module that sets Options.Hosts, use `meshsim go run . …`")
		case !slices.Contains(c.Hosts.Names(), name):
			r.Add(table+".go", name, "is not a host program of this binary; allowed: %s", hostNames(c.Hosts))
		}
	}
	check("node_defaults", s.NodeDefaults.Go)
	for i, n := range s.Nodes {
		if n.Go != nil {
			check(schema.ElementPath("node", i), *n.Go)
		}
	}
	if _, err := r.Result(); err != nil {
		return err
	}
	_, err := c.Hosts.Runtime()
	return err
}

// noHostSelected is the error for a run that would pass without executing any of the user's programs.
func noHostSelected(h Hosts) error {
	names := h.Names()
	if len(names) == 0 {
		return errors.New("Options.Hosts contains no program")
	}
	return fmt.Errorf("no node runs a host program of this binary (%s); select one with go = %q under [node_defaults] or [[node]]", hostNames(h), names[0])
}

func hostNames(h Hosts) string {
	if names := h.Names(); len(names) > 0 {
		return strings.Join(names, ", ")
	}
	return "none"
}

// describeHosts names host programs and their runtime, for records. RuntimeChange parses it.
func describeHosts(h Hosts, programs []string) string {
	runtime, err := h.Runtime()
	if err != nil {
		runtime = "no overlay"
	}
	return fmt.Sprintf("hosts %s [%s]", strings.Join(programs, " "), runtime)
}

var hostRuntime = regexp.MustCompile(`\bhosts .* \[([^\]]*overlay[^\]]*)\]`)

// RuntimeChange compares two descriptions of code. It explains why the runs may differ if their
// hosts have different versions of Go or of the overlay, and otherwise returns "".
func RuntimeChange(recorded, now string) string {
	a, b := hostRuntime.FindStringSubmatch(recorded), hostRuntime.FindStringSubmatch(now)
	if a == nil || b == nil || a[1] == b[1] {
		return ""
	}
	return fmt.Sprintf("the run was recorded with %s, but this binary has %s; host programs may run differently with other versions", a[1], b[1])
}

// SharedStateHint is the likely cause when two runs of a scenario with hosts differ in one process.
const SharedStateHint = "the likely cause is package-level state, which all hosts and runs in a process share; create the state inside the host program instead"

// DifferenceHint returns the likely cause when two runs of a scenario with these hosts differ.
func DifferenceHint(h Hosts) string {
	if _, isolated := h.(isolatedHosts); isolated || h == nil { // commands have their own processes too
		return "the hosts probably depend on something outside the simulation, such as a real file or an address in memory"
	}
	return SharedStateHint
}

// nodeHost is a node's host program.
type nodeHost struct {
	program   string // "" if the node has none
	isCommand bool
	disk      string
	host      Host // nil until the node is created
}

// SelectHosts assigns host programs to nodes. CheckCode must have accepted the options.
func (b *Builder) SelectHosts() error {
	if b.Options.Hosts == nil && !cmdspec.Any(b.Scenario) {
		return nil
	}
	programOf, diskOf, commandOf := HostIndex(b.Scenario), diskKeys(b.Scenario), cmdspec.Index(b.Scenario)
	b.hosts, b.hostMTU = make([]nodeHost, len(b.Mesh.Nodes)), smallestMTU(b.Scenario, b.Mesh, session.MinMTU)
	for i, n := range b.Mesh.Nodes {
		b.hosts[i].program, _ = programOf(n.ID)
		b.hosts[i].disk, b.hosts[i].isCommand = diskOf(n.ID), commandOf(n.ID) != nil
	}
	if b.Options.Hosts != nil && len(b.hostPrograms()) == 0 {
		return noHostSelected(b.Options.Hosts)
	}
	return nil
}

// StartHosts prepares the hosts that SelectHosts has assigned. The caller must close the builder.
func (b *Builder) StartHosts() (err error) {
	b.runHosts = b.Options.Hosts
	if isolated, ok := b.Options.Hosts.(isolatedHosts); ok {
		b.runHosts, err = isolated.ForRun(b)
	}
	return err
}

// FinishHosts ends the hosts of this run, and returns an error that only they could see.
func (b *Builder) FinishHosts(complete bool, invariants []trace.Invariant) error {
	if h, ok := b.runHosts.(finishingHosts); ok {
		return h.Finish(complete, invariants)
	}
	return nil
}

// hostPeers implements HostRun.Peers.
type hostPeers struct{ b *Builder }

func (p hostPeers) Nudge(to sim.NodeID) {
	for id := range sim.NodeID(len(p.b.hosts)) {
		if p.b.isHost(id) && !p.b.hosts[id].isCommand && (to == id || to == sim.Everyone) {
			p.b.World.Nudge(id)
		}
	}
}

func (p hostPeers) StallOf(id sim.NodeID) (world.Stall, clock.Time) { return p.b.World.StallOf(id) }
func (p hostPeers) Stalled(id sim.NodeID)                           { p.b.World.Stalled(id) }

// Shared returns a variable that the hosts of the run have in common.
func (p hostPeers) Shared() *any { return &p.b.hostsShare }

// FindFinishedReporters has the hosts find out which reports have ended with their goroutines. That is a step of each machine,
// so it must not depend on the expectations, which a copy of the run in another process lacks.
func (b *Builder) FindFinishedReporters() {
	for _, h := range b.hosts {
		if reporter, ok := h.host.(Reporter); ok {
			reporter.FindFinishedReporters()
		}
	}
}

// ListBlocked passes the goroutines of all hosts to Options.OnBlocked, if that is set.
func (b *Builder) ListBlocked() {
	for _, h := range b.hosts {
		if inspected, ok := h.host.(inspectedHost); ok && b.Options.OnBlocked != nil {
			for _, g := range inspected.Blocked() {
				b.Options.OnBlocked(g)
			}
		}
	}
}

// hostPrograms returns the names of the programs in Options.Hosts that nodes run, sorted.
func (b *Builder) hostPrograms() (names []string) {
	for _, h := range b.hosts {
		if h.program != "" && !h.isCommand && !slices.Contains(names, h.program) {
			names = append(names, h.program)
		}
	}
	slices.Sort(names)
	return names
}

func (b *Builder) isHost(id sim.NodeID) bool { return b.hosts != nil && b.hosts[id].program != "" }

// keepsKey reports whether a node that loses its identity loses only its disk. IP packets have no signature, so a new key
// would cut a host off for a reason that its program can neither see nor repair.
func (b *Builder) keepsKey(id sim.NodeID) bool {
	return b.isHost(id) && !b.Meets()
}

// hostOf returns the host of a node that has a program. The host outlives the node's crashes.
func (b *Builder) hostOf(env world.NodeEnv) Host {
	h := &b.hosts[env.Self]
	if h.host == nil {
		s := b.Scenario
		run := HostRun{
			Scenario: s.Name, Seed: s.Seed, Epoch: hostEpoch(s, env), MTU: b.hostMTU, Peers: hostPeers{b}, Disks: hostPeers{b},
			PrivateDisk: isPrivate(h.disk), Ext4: h.disk == "ext4", Strict: s.NodeDefaults.Strict || h.isCommand,
			EnforceTTL: effective.EnforcesTTL(s),
		}
		switch {
		case h.isCommand:
			h.host = b.NewCommand(env, run)
		case b.runHosts != nil:
			h.host = b.runHosts.NewHost(h.program, env, run)
		default:
			h.host = b.Options.Hosts.NewHost(h.program, env, run)
		}
	}
	return h.host
}

// hostEpoch returns the date at which a host's clock begins. With equal clocks, programs that seed their
// random numbers with the time would act in lockstep.
func hostEpoch(s *schema.Scenario, env world.NodeEnv) time.Time {
	const purpose = 100 // the host's machine numbers its own draws from 0
	spread := uint64(max(effective.ClockSpread(s), 1))
	return s.Epoch.Add(time.Duration(env.Draws.Draw(sim.Key{}, purpose) % spread))
}

// nodeDown ends the program or the host program of a node that crashed.
func (b *Builder) nodeDown(id sim.NodeID) {
	if b.Programs != nil {
		b.Programs.Crash(id)
	}
	if b.hosts != nil && b.hosts[id].host != nil {
		b.hosts[id].host.Kill()
	}
}

// Close ends the programs and the host programs of all nodes.
func (b *Builder) Close() {
	if hosts, ok := b.runHosts.(interface{ Release() }); ok {
		defer hosts.Release()
	}
	b.Programs.Close()
	if closer, ok := b.runHosts.(io.Closer); ok {
		closer.Close()
	}
	for _, h := range b.hosts {
		if h.host != nil {
			h.host.Kill()
		}
		if closer, ok := h.host.(io.Closer); ok {
			closer.Close()
		}
	}
}

// HostTypes returns the message types of the hosts' packets.
func (b *Builder) HostTypes() []string {
	for _, h := range b.hosts {
		if h.host != nil {
			return h.host.Types()
		}
	}
	return nil
}

// HostNotes returns the notes that are known only at the end of a run with hosts, since a host
// program may read its params at any time.
func (b *Builder) HostNotes() []diagnostic.Diagnostic {
	if b.hosts == nil {
		return nil
	}
	return b.unreadParams()
}
