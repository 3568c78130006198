// Command idleserf has a function that does what "serf agent -join" does, so that .ci/daemons can compare their CPU time.
package main

import (
	"log/slog"
	"os"
	"time"

	"github.com/hashicorp/serf/serf"

	"meshsim/cmd/meshsim/cli"
	"meshsim/host"
	"meshsim/scenarios"
)

func agent(h *host.Host) error {
	config := serf.DefaultConfig()
	config.MemberlistConfig.BindAddr = h.Addr(h.Name).String()
	config.Logger, config.LogOutput = slog.NewLogLogger(h.Logger().Handler(), slog.LevelInfo), nil
	config.MemberlistConfig.Logger = config.Logger
	s, err := serf.Create(config)
	if err != nil {
		return err
	}
	if _, err := s.Join(h.Nodes[:1], true); err != nil {
		return err
	}
	for {
		time.Sleep(10 * time.Second)
		h.Report("members", float64(s.NumNodes()))
	}
}

func main() {
	os.Exit(cli.MainWith(scenarios.Options{Hosts: host.Programs{"serf": agent}, Processes: scenarios.SeparateProcesses}))
}
