package schema

// trafficKinds is the table of traffic.
var trafficKinds = tableOf([]rowOf[TrafficKind]{
	{"messages", "application messages", Messages{}},
	{"handshakes", "handshakes that a node initiates; size is ignored", Handshakes{}},
	{"reflections", "records that a node creates and broadcasts, regardless of to. The size is that of the record's content, capped at 1 MiB. In a mesh with external nodes the cap is 1 KiB lower, because they accept messages of up to 1 MiB", Reflections{}},
	{"facts", "facts that a node proposes to its peers, one per arrival. The node cycles through the facts of the domain that it knows first-hand, in order of id; size is ignored", Facts{}},
	{"claims", "claims that a node sends to its peers, about the same facts as with kind = \"facts\"; size is ignored", Claims{}},
	{"requests", "messages to which the receiver's application sends one reply each. The reply has the request's type with _REPLY appended, and the request's name and number. It counts in the metrics like any other message", Requests{}},
})

// Messages are plain application messages.
type Messages struct {
	Type string `toml:"type" default:"MESSAGE" doc:"message type"`
}

// Handshakes are handshakes that nodes start.
type Handshakes struct{}

// Reflections are records of the shared memory.
type Reflections struct{}

// Facts are facts that nodes propose to peers.
type Facts struct {
	Domain string `toml:"domain" doc:"domain of the facts; default: all domains"`
}

// Claims are claims that nodes make to peers.
type Claims struct {
	Domain string `toml:"domain" doc:"domain of the claimed facts; default: all domains"`
	Source string `toml:"source" doc:"URI of the source to cite, whether or not that source confirms the fact; default: none"`
}

// Requests are application messages that the receiver answers.
type Requests struct {
	Type      string `toml:"type" default:"REQUEST" doc:"message type"`
	ReplySize int64  `toml:"reply_size" unit:"bytes" default:"200" min:"0" max:"1073741824" doc:"size of the reply in bytes"`
}
