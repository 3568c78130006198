package usercode

// Facts says what users' Go code does in a run. The zero value means that there is none.
type Facts struct {
	ChangesRoutes bool // it chooses next hops
	SendsMessages bool // it runs inside nodes, or replaces them
	ChangesTrust  bool // it has a trust model
	HasHosts      bool
	AddsChecks    bool

	HasPolicy    bool // it chooses next hops for a built-in node
	ChecksEvents bool // some of its checks read the events of the run
}

// Routes reports whether the code may choose next hops. oneHop says that the built-in nodes relay nothing,
// so that any code that sends messages may relay for itself.
func (f Facts) Routes(oneHop bool) bool { return f.ChangesRoutes || oneHop && f.ChangesProtocols() }

// ChangesProtocols reports whether the rules of the built-in protocols may not apply. A trust model keeps them.
func (f Facts) ChangesProtocols() bool { return f.SendsMessages || f.HasHosts }

// ChangesNodes reports whether the code does more than check the run.
func (f Facts) ChangesNodes() bool { return f.ChangesProtocols() || f.ChangesTrust }

// Any reports whether there is any code.
func (f Facts) Any() bool { return f != Facts{} }
