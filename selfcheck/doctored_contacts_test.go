package selfcheck

import "meshsim/scenarios/schema"

// n0 is with n1 until 2s, and with n2 from 3s on.
var twoContacts = `version = 5
duration = "6s"
topology = { kind = "contacts", path = "plan.csv" }
files."plan.csv" = "` + schema.Pack([]byte("from,to,start,end\nn0,n1,0s,2s\nn0,n2,3s,6s\n")) + `"
files."early.csv" = "` + schema.Pack([]byte("from,to,start,end\nn0,n1,0s,2s\nn0,n2,0s,6s\n")) + `"
link.latency = "10ms"
`

// withFutureContacts makes n0 treat n2 as a neighbour before their contact.
var withFutureContacts = ranWith("topology.path=early.csv")

var _ = doctored(twoContacts+`routing.strategy = "flood"
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "1s" }]`,
	breach{"R2", "forwarding", tooMuch, withFutureContacts},
)

var _ = doctored(twoContacts+`routing.strategy = "flood"
registry.start = "neighbours"
traffic = [{ from = "n0", to = "n2", arrivals = "periodic", interval = "1s" }]`,
	breach{"P1", "registry", tooMuch, withFutureContacts},
	breach{"P1", "registry", tooLittle, ranWith("registry.start=none")},
)

var _ = doctored(twoContacts+`handshake.auto = "neighbours"`,
	breach{"H19", "handshakes", tooMuch, withFutureContacts},
	breach{"H19", "handshakes", tooLittle, removeOnly("handshake_started node=n0 peer=n2")},
)

var _ = doctored(twoContacts+`routing = { strategy = "link_state", hello_interval = "500ms", dead_interval = "2s", silent_breaks = true }`,
	breach{"N1", "outages", tooMuch, ranWith("routing.silent_breaks=false")},
	breach{"R13", "routes", tooMuch, ranWith("routing.silent_breaks=false")},
)
