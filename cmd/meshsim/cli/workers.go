package cli

import (
	"fmt"

	"github.com/spf13/cobra"
)

// maxWorkers is well above the cores of any one machine. Each worker holds a run in memory.
const maxWorkers = 4096

// registerWorkers adds --workers to a command. Its default, 0, stands for GOMAXPROCS, which
// unlike the number of CPUs respects a container's limit.
func registerWorkers(cmd *cobra.Command, workers *int) {
	const usage = "process `N` scenarios, seeds or reruns in parallel, at most %d (default: the number of usable CPUs)"
	cmd.Flags().IntVar(workers, "workers", 0, fmt.Sprintf(usage, maxWorkers))
}

func checkWorkers(workers int) error {
	switch {
	case workers < 0:
		return fmt.Errorf("--workers %d: must be at least 1", workers)
	case workers > maxWorkers:
		return fmt.Errorf("--workers %d: must be at most %d", workers, maxWorkers)
	}
	return nil
}
