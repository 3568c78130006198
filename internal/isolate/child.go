package isolate

import (
	"encoding/gob"
	"os"
	"os/signal"
	"slices"
	"syscall"

	"meshsim/internal/hostrun"
	"meshsim/scenarios"
	"meshsim/scenarios/build"
	"meshsim/scenarios/world"
	"meshsim/sim"
)

// InChild reports whether this process was started for the hosts of a run. It should then skip all other work.
func InChild() bool { return wanted != "" }

// Serve runs the hosts of one run and exits, if this process was started with the key. Otherwise it returns
// at once. failed, unless it is nil, reports whether the hosts have failed a test in which they run. In that
// case Serve returns after the run, so that the test can print its log.
func Serve(key string, o build.Options, failed func() bool) {
	if key != wanted {
		return
	}
	signal.Ignore(os.Interrupt, syscall.SIGTERM, syscall.SIGHUP) // the parent decides when to stop
	requests := gob.NewDecoder(os.NewFile(requestFD, "requests"))
	r := &recorder{Hosts: o.Hosts, failed: failed, messages: gob.NewEncoder(os.NewFile(messageFD, "messages")), answers: make(chan bool)}
	var run request
	if requests.Decode(&run) != nil {
		os.Exit(1)
	}
	go func() {
		for omit := false; requests.Decode(&omit) == nil; {
			r.answers <- omit
		}
		os.Exit(1) // the parent has ended
	}()
	if err := r.run(run, o); err != nil {
		r.send(message{Error: err.Error()})
	}
	if !r.testFailed {
		os.Exit(0)
	}
}

// recorder wraps the real hosts, and sends their actions to the parent.
type recorder struct {
	build.Hosts
	failed     func() bool
	testFailed bool

	messages *gob.Encoder
	answers  chan bool
	steps    []step // not yet sent
	size     int    // of their packets
}

func (r *recorder) run(run request, own build.Options) error {
	o := build.Options{Hosts: r, WithoutFaults: run.WithoutFaults, OutcomeOnly: true, NoDigest: true, OnNote: func(string) {}}
	if run.NewPolicy {
		o.NewPolicy = own.NewPolicy
	}
	if run.NewProtocols {
		o.NewProtocols = own.NewProtocols
	}
	if run.NewNode {
		o.NewNode = own.NewNode
	}
	if run.Omits {
		o.Omit = r.omit
	}
	s, err := scenarios.LoadBytes(run.Scenario, "run.toml", scenarios.WithNodes(o))
	if err != nil {
		return err
	}
	r.send(message{})
	_, err = s.Run(o)
	r.flush()
	return err
}

func (r *recorder) omit(m build.Message) bool {
	r.flush()
	r.send(message{Omit: &m})
	return <-r.answers
}

func (r *recorder) send(m message) {
	if r.messages.Encode(m) != nil {
		os.Exit(1) // the parent has ended
	}
}

func (r *recorder) flush() {
	if len(r.steps) > 0 {
		r.send(message{Steps: r.steps})
		r.steps, r.size = r.steps[:0], 0
	}
}

// NewHost implements build.Hosts.
func (r *recorder) NewHost(program string, env world.NodeEnv, run build.HostRun) build.Host {
	h := r.Hosts.NewHost(program, env, run).(*hostrun.Host)
	h.Machine = recording{h.Machine, r, env.Self}
	return h
}

type recording struct {
	hostrun.Machine
	recorder *recorder
	node     sim.NodeID
}

// Steps are sent in batches, so that the parent wakes rarely.
const batchSteps, batchBytes = 256, 32 << 10

func (m recording) Handle(in hostrun.Input) []hostrun.Action {
	r := m.recorder
	actions := slices.Clone(m.Machine.Handle(in))
	if r.failed != nil && !r.testFailed && in.Kind != hostrun.PowerOff && r.failed() {
		r.testFailed = true
		actions = append(actions, hostrun.Action{Kind: hostrun.Fail, Text: "the program failed its test; the test's log is printed separately"})
	}
	for _, a := range actions {
		r.size += len(a.Data) + len(a.Text)
	}
	if r.steps = append(r.steps, step{summarize(m.node, in), actions}); len(r.steps) == batchSteps || r.size > batchBytes {
		r.flush()
	}
	return actions
}
