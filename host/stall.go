package host

import (
	"fmt"
	"math/rand/v2"
	"time"

	"meshsim/host/internal/kernel"
	"meshsim/internal/hosting/hostrun"
	"meshsim/internal/results/logline"
	"meshsim/sim"
)

// applyStall prepares the next step for the fault stall, if there is one.
func (n *node) applyStall() {
	n.stall, n.stallEnd = n.run.Peers.StallOf(n.env.Self)
	n.process.SetYields(n.stall.YieldOneIn)
	if n.stall.OneIn == 0 {
		n.process.OnSync(nil)
		return
	}
	if n.stallDraws == nil {
		n.stallDraws = rand.New(rand.NewPCG(n.env.Draws.Draw(sim.Key{}, drawStall), 0))
	}
	n.process.OnSync(n.maybeStall)
}

// maybeStall runs on a goroutine of the program, after a select or a receive.
func (n *node) maybeStall() {
	if n.stallDraws.IntN(n.stall.OneIn) != 0 {
		return
	}
	sleep := min(1+time.Duration(n.stallDraws.Int64N(int64(n.stall.Longest))), n.stallEnd.Sub(n.env.Now()))
	if sleep <= 0 {
		return
	}
	n.queue(hostrun.Action{Kind: hostrun.Stalled})
	n.queue(logAction(logline.Line{Level: logline.StallLevel, Message: fmt.Sprintf("%s sleeps for %v", kernel.Caller(), sleep)}))
	time.Sleep(sleep)
}
