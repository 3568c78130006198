package cli

import (
	"cmp"
	"io"

	"meshsim/internal/outfile"
	"meshsim/internal/text/termtext"
	"meshsim/scenarios"
)

// Main runs the command line of this process and returns its exit status. See MainWith for
// the handling of signals.
func Main() int { return MainWith(scenarios.Options{}) }

// defaultProgram is the name of the command in help texts and suggestions.
const defaultProgram = "meshsim"

// execute runs one command line and returns its exit status.
func (a *app) execute(args []string, colour bool) int {
	defer outfile.Guard()()
	a.colour = colour
	a.rawErr, a.err = a.err, termtext.Writer{W: a.err}
	if a.program == "" {
		a.program = defaultProgram
	}
	root := a.root()
	a.rename(root)
	a.json = wantsJSON(args)                        // the parser stops at a bad flag, perhaps before --json
	a.args = append([]string{}, joinPairs(args)...) // given nil, cobra would read os.Args
	root.SetArgs(a.args)
	root.SetIn(a.in)
	root.SetOut(a.out)
	root.SetErr(a.err)
	err := recoverPanics(root.Execute)
	a.noteInterrupt(err)
	cmd, _, _ := root.Find(args) // an unknown command is already in err
	err = a.writeCIReports(cmd, args, err)
	a.noteRenamedFiles()
	return a.finish(err)
}

// noteRenamedFiles says where earlier results have gone; see package failfile.
func (a *app) noteRenamedFiles() {
	for _, r := range outfile.TakeRenamed() {
		if !a.quiet {
			a.stderrLine("note: %s held an earlier result, which is now %s", r.From, r.To)
		}
	}
}

// printData gives write the standard output for data such as CSV or TOML. Control characters
// are escaped only on a terminal, so that a pipe or a file gets the exact data.
func (a *app) printData(write func(io.Writer) error) error {
	if !a.colour {
		return write(a.out)
	}
	w := &termtext.LineWriter{W: a.out}
	err := write(w)
	return cmp.Or(err, w.Close())
}
