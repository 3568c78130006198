package schema

// Marker methods: each kind declares its interface here, so that the compiler accepts
// only the right kinds in a field. go/ast does the same for its nodes.

func (Blackhole) isAdversaryKind()      {}
func (Sinkhole) isAdversaryKind()       {}
func (Delay) isAdversaryKind()          {}
func (Equivocate) isAdversaryKind()     {}
func (Flood) isAdversaryKind()          {}
func (Grayhole) isAdversaryKind()       {}
func (IntroduceLiars) isAdversaryKind() {}
func (Lie) isAdversaryKind()            {}
func (Replay) isAdversaryKind()         {}
func (Slander) isAdversaryKind()        {}
func (SybilAttack) isAdversaryKind()    {}
func (Tamper) isAdversaryKind()         {}
func (ContactPlan) isTopologyKind()     {}
func (FieldTopology) isTopologyKind()   {}
func (Full) isTopologyKind()            {}
func (Geometric) isTopologyKind()       {}
func (Grid) isTopologyKind()            {}
func (Line) isTopologyKind()            {}
func (LinkFile) isTopologyKind()        {}
func (OwnLinks) isTopologyKind()        {}
func (Random) isTopologyKind()          {}
func (Ring) isTopologyKind()            {}
func (ScaleFree) isTopologyKind()       {}
func (SmallWorld) isTopologyKind()      {}
func (Star) isTopologyKind()            {}
func (Torus) isTopologyKind()           {}
func (Tree) isTopologyKind()            {}
func (EmpiricalSize) isSizeKind()       {}
func (ExponentialSize) isSizeKind()     {}
func (FixedSize) isSizeKind()           {}
func (UniformSize) isSizeKind()         {}
func (Claims) isTrafficKind()           {}
func (Facts) isTrafficKind()            {}
func (Handshakes) isTrafficKind()       {}
func (Messages) isTrafficKind()         {}
func (Reflections) isTrafficKind()      {}
func (Requests) isTrafficKind()         {}
func (Submit) isTrafficKind()           {}
func (Block) isActionKind()             {}
func (Claim) isActionKind()             {}
func (Disconnect) isActionKind()        {}
func (Introduce) isActionKind()         {}
func (Override) isActionKind()          {}
func (Reconnect) isActionKind()         {}
func (SetHuman) isActionKind()          {}
func (SetPresence) isActionKind()       {}
func (Submit) isActionKind()            {}
func (Tell) isActionKind()              {}
func (Warn) isActionKind()              {}
