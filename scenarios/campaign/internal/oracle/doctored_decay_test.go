package oracle

import "time"

var _ = doctored(`duration = "10s"
topology = { kind = "line", nodes = 2 }
handshake = { auto = "all" }
trust = { decay = "2s" }
knowledge = { facts = [{ id = "f1", known_by = "*" }] }
traffic = [{ kind = "facts", from = "n0", to = "n1", start = "1s", rate = "5/s", count = 1 }]
fault = [{ kind = "crash", nodes = ["n1"], at = "2500ms", until = "2600ms", lose = "nothing" }]`,
	breach{"T7", "decay", tooLittle, remove("trust_updated node=n1 event=decay")},
	breach{"T7", "decay", tooLittle, ranWith("trust.decay=3s")},
	breach{"T7", "decay", tooMuch, shift("trust_updated node=n1 event=decay", -time.Millisecond)},
)
