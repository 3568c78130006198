package cli

import (
	"errors"
	"fmt"
	"math"
	"os"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"meshsim/sweep"
)

// sweepDiffFlags are the flags of diff that apply to sweep folders.
type sweepDiffFlags struct {
	metrics   []string
	tolerance string
	markdown  bool
}

func (f *sweepDiffFlags) register(cmd *cobra.Command) {
	cmd.Flags().StringArrayVar(&f.metrics, "metric", nil, "for sweeps: compare the metric `NAME` instead of the main ones; repeatable")
	cmd.Flags().StringVar(&f.tolerance, "tolerance", "1%",
		"for sweeps: the `PERCENT` of its earlier mean by which a metric may get worse; up to 1%, doubled losses fail too")
	cmd.Flags().BoolVar(&f.markdown, "markdown", false, "for sweeps: print Markdown, for the summary of a CI job")
	_ = cmd.RegisterFlagCompletionFunc("metric", completeMetric)
}

func namesFolder(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}

func (a *app) diffSweeps(before, after string, f sweepDiffFlags) error {
	if err := a.refuseOverrides("diff"); err != nil {
		return err
	}
	if f.markdown && a.json {
		return errors.New("--markdown and --json can't be combined")
	}
	tolerance, err := parseTolerance(f.tolerance)
	if err != nil {
		return err
	}
	d, err := sweep.DiffFolders(before, after, f.metrics, tolerance)
	if err != nil {
		return err
	}
	a.setStatus(statusOf(d.Verdict))
	if a.json {
		return a.printJSON(d)
	}
	p := a.printer()
	text := d.Text(a.verbose)
	if f.markdown {
		text = d.Markdown(a.verbose)
		p.Layout.Width = 0
	}
	if a.quiet {
		text, _, _ = strings.Cut(text, "\n")
	}
	p.Lines("", strings.TrimSuffix(text, "\n"))
	return p.Err
}

// parseTolerance returns a fraction. It requires the percent sign, because a bare 1 could mean 1 % or 100 %.
func parseTolerance(text string) (float64, error) {
	number, hasSign := strings.CutSuffix(text, "%")
	percent, err := strconv.ParseFloat(strings.TrimSpace(number), 64)
	inRange := err == nil && percent >= 0 && !math.IsInf(percent, 1)
	if !inRange || !hasSign && percent != 0 {
		return 0, fmt.Errorf("--tolerance %s: allowed: a percentage such as 5%%", text)
	}
	return percent / 100, nil
}
