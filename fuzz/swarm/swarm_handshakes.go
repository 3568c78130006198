package swarm

import (
	"time"
)

// handshakes generates the handshake, signature and replay settings. Only small meshes get
// handshakes between all pairs, because each takes seven messages.
func (w *swarm) handshakes() {
	h, d := &w.s.Handshake, w.drawsFor("handshake")
	if w.on("handshake", 40) {
		h.Auto = d.word(words("handshake.auto"))
		if h.Auto == "all" && len(w.mesh.Nodes) > 12 {
			h.Auto = "neighbours"
		}
	}
	if w.on("handshake times", 40) {
		h.Retry, h.Backoff, h.RetryAfter = d.duration(10*time.Millisecond, time.Second), d.duration(10*time.Millisecond, time.Second), d.duration(10*time.Millisecond, time.Second)
		h.Tries, h.Rounds, h.Jitter = int64(d.between(1, 6)), int64(d.between(1, 4)), d.share(0, 50)
	}
	if w.has("mesh.signatures=ed25519") {
		w.s.Wire.Signatures = "ed25519"
	}
	if w.on("trust", 40) {
		widest := time.Minute
		if d.chance(50) { // generated clocks are rarely far off
			widest = time.Second
		}
		w.s.Trust.Window = d.duration(100*time.Millisecond, widest)
	}
}
