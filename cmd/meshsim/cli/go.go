package cli

import (
	"github.com/spf13/cobra"

	"meshsim/scenarios/hosting/overlay"
)

func (a *app) goCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "go run|test|build|install|vet|env [ARG...]",
		Short: "Run the go command with the runtime that simulated hosts need",
		Long: `Run the go command with an overlay that makes the scheduling, timers and sockets
of simulated hosts deterministic. Never ship a binary built with it: its hash
seeds are fixed.

With build or install, an unmodified main package becomes a Go daemon that a
node can run with the key command. Set GOBIN for install, so that it doesn't
replace an ordinary binary.

meshsim go env prints shell commands after which a plain go command uses the
overlay, for example in an IDE or a Makefile.

All arguments go to the go command, and meshsim returns its exit status.`,
		Example:            "  meshsim go test ./...\n  meshsim go run . fuzz web.toml\n  eval \"$(meshsim go env)\"",
		DisableFlagParsing: true,
		Annotations:        map[string]string{forwardsSignals: "true"},
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			if len(args) == 1 && (args[0] == "--help" || args[0] == "-h") {
				return cmd.Help()
			}
			a.status, err = overlay.Run(args)
			if a.interrupted() {
				a.status = exitInterrupted // setStatus can rank only the statuses of meshsim
			}
			return err
		},
	}
}
