package main

import (
	"log/slog"
	"math/rand/v2"
	"time"

	"github.com/hashicorp/serf/serf"

	"meshsim/host"
)

// serfAgent runs serf, and reports the number of other members that it considers alive.
func serfAgent(h *host.Host) error {
	var p struct{ JoinOnce bool } // a mistake: it never tries again to reach members that have failed
	if err := h.Params.Decode(&p); err != nil {
		return err
	}
	config := serf.DefaultConfig() // the agent's name is the host name
	config.MemberlistConfig.BindAddr = h.Addr(h.Name).String()
	config.Logger, config.LogOutput = slog.NewLogLogger(h.Logger().Handler(), slog.LevelInfo), nil
	config.MemberlistConfig.Logger = config.Logger
	if p.JoinOnce {
		config.ReconnectInterval = 24 * time.Hour
	}
	agent, err := serf.Create(config)
	if err != nil {
		return err
	}
	go agent.Join(h.Nodes[:1], false)
	for ; ; time.Sleep(time.Second) {
		alive := 0
		for _, m := range agent.Members() {
			if m.Status == serf.StatusAlive {
				alive++
			}
		}
		h.Report("heard", float64(alive-1))
		if alive == 1 && !p.JoinOnce {
			go agent.Join([]string{h.Nodes[rand.N(len(h.Nodes))]}, false)
		}
	}
}
