package selfcheck

import (
	"time"

	"meshsim/trace"
)

var _ = doctored(`duration = "4s"
topology = { kind = "line", nodes = 4 }
traffic = [{ from = "n0", to = "n3", rate = "100/s" }]
adversary = [
  { nodes = ["n1"], behaviour = "blackhole", at = "500ms", until = "1s", every = "2s" },
  { nodes = ["n2"], behaviour = "tamper", share = "50%" },
  { nodes = ["n1"], behaviour = "delay", by = "10ms", at = "1500ms" },
]`,
	breach{"A1", "misdeeds", tooLittle, ranWith("adversary[0].at=600ms")},
	breach{"A1", "misdeeds", tooLittle, ranWith("adversary[1].share=5%")},
	breach{"A1", "misdeeds", tooLittle, remove("envelope_forwarded misdeed=delayed")},
	breach{"A1", "misdeeds", tooMuch, ranWith("adversary[0].at=400ms")},
	breach{"A1", "misdeeds", tooMuch, ranWith("adversary[1].share=95%")},
	breach{"A3", "misdeeds", tooLittle, ranWith("adversary[0].every=2200ms")},
	breach{"A3", "misdeeds", tooMuch, ranWith("adversary[0].every=1800ms")},
	breach{"E3", "misdeeds", tooMuch, change("envelope_dropped reason=bad_signature", func(e *trace.Event) { e.Kind, e.Reason = trace.EnvelopeDelivered, trace.NoReason })},
)

var _ = doctored(`duration = "1s"
topology = { kind = "line", nodes = 3 }
traffic = [{ from = "n0", to = "n2", rate = "20/s" }]
adversary = [{ nodes = ["n1"], behaviour = "tamper", share = "50%" }, { nodes = ["n1"], behaviour = "delay", by = "10ms" }]`,
	breach{"A5", "misdeeds", tooLittle, ranWith("adversary[1].by=5ms")},
	breach{"A5", "misdeeds", tooMuch, change("envelope_forwarded misdeed=altered", func(e *trace.Event) { e.Kept = time.Millisecond })},
)

var _ = doctored(`duration = "4s"
topology = { kind = "line", nodes = 4 }
handshake.auto = "all"
adversary = [
  { nodes = ["n1"], behaviour = "replay" },
  { nodes = ["n3"], behaviour = "flood", rate = "3/s", at = "1s", until = "2s", every = "2s" },
]
fault = [{ kind = "crash", nodes = ["n3"], at = "1200ms", until = "1500ms" }]`,
	breach{"A12", "misdeeds", tooLittle, ranWith("adversary[1].rate=2/s")},
	breach{"A12", "misdeeds", tooLittle, remove("envelope_sent type=FLOOD from_time=3s")},
	breach{"A12", "misdeeds", tooMuch, ranWith("adversary[1].rate=4/s")},
	breach{"A13", "misdeeds", tooLittle, remove("envelope_sent node=n1 type=HELLO from_time=1s")},
	breach{"A13", "misdeeds", tooMuch, repeat("envelope_sent node=n1 type=HELLO from_time=1s", time.Second)},
)

var _ = doctored(`duration = "3s"
topology = { kind = "line", nodes = 3 }
adversary = [{ nodes = ["n1"], behaviour = "blackhole", rejoin_after = "1s" }]`,
	breach{"A11", "rejoins", tooLittle, remove("node_up node=n1+r1")},
	breach{"A11", "rejoins", tooLittle, shift("node_down node=n1", -time.Millisecond)},
	breach{"A11", "rejoins", tooMuch, removeOnly("node_down node=n1")},
	breach{"A11", "rejoins", tooMuch, ranWith("adversary[0].rejoin_after=900ms")},
)
