package cli

import (
	"os"

	"github.com/spf13/cobra"
)

// Command returns the command line without running it, for programs that write its manual.
func Command() *cobra.Command {
	a := &app{in: os.Stdin, out: os.Stdout, err: os.Stderr, program: defaultProgram}
	return a.root()
}
