package selfcheck

import "meshsim/trace"

var _ = doctored(`duration = "5s"
topology = { kind = "line", nodes = 2 }
node_defaults = { clock_drift_ppm = 100 }
traffic = [{ from = "n0", rate = "5/s", arrivals = "periodic" }]
fault = [
  { kind = "clock_skew", nodes = "n0", offset = "1s", drift_ppm = 50, at = "1s", until = "4s" },
  { kind = "clock_skew", nodes = "n0", offset = "2s", at = "2s", until = "3s" },
]`,
	breach{"N18", "clocks", tooLittle, ranWith("fault[0].drift_ppm=0")},
	breach{"N18", "clocks", tooLittle, change("envelope_sent from_time=3500ms", func(e *trace.Event) { e.Skew = 0 })},
	breach{"N18", "clocks", tooMuch, ranWith("node_defaults.clock_drift_ppm=101")},
)
