// Command plants prints a table of how the fuzzer handles each bug of package planted. A row has the number of
// scenarios that `meshsim fuzz` needs to find the bug, the size of the shrunk failure, and its explanation.
//
//	go run ./tests/planted/plants                                  # all bugs; takes minutes
//	go run ./tests/planted/plants --only hop_limit,mtu --runs 50
//
// Exit status: 0 if every bug that can be found was found, otherwise 1.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"meshsim/explain"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/load"
	"meshsim/scenarios/topology"
	"meshsim/tests/planted/bugs"
	"meshsim/verdict/failure"
)

const commandTimeout = 10 * time.Minute // for one command

// reach is the scenario for the bugs in needReach. A search of generated scenarios for one of those would time out.
const reach = "tests/testdata/rare/reach.toml"

var needReach = []string{"one_lie_convicts", "forgiven_convicts", "equivocation_ignored", "hearsay_cited"}

const header = `| bug | description | found by | runs to find | runs to shrink | nodes | faults | explanation |
|---|---|---|---|---|---|---|---|`

func main() {
	only := flag.String("only", "", "look only for these bugs, `NAMES` separated by commas")
	runs := flag.Int("runs", 2000, "generate at most `N` scenarios per bug")
	attempts := flag.Int("attempts", 2000, "make at most `N` attempts to shrink a failure")
	flag.Parse()
	if err := plants(*only, *runs, *attempts); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func plants(only string, runs, attempts int) error {
	rows, err := selectedBugs(only)
	if err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "meshsim-plants-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	h := &runner{program: filepath.Join(dir, "meshsim"), dir: dir, runs: runs, attempts: attempts}
	build := exec.Command("go", "run", "./tests/planted", "build", "-o", h.program, "./cmd/meshsim")
	if text, err := build.CombinedOutput(); err != nil {
		return fmt.Errorf("%s%w", text, err)
	}
	fmt.Println(header)
	var missed []string
	for _, row := range rows {
		line, found, err := h.line(row)
		if err != nil { // report it in the table, and go on with the other bugs
			line, found = fmt.Sprintf("| %s | %s | – | – | – | – | – | %s |", row.Name, row.Doc, oneLine(err.Error())), false
		}
		if !found && row.Hidden == "" {
			missed = append(missed, row.Name)
		}
		fmt.Println(line)
	}
	if len(missed) > 0 {
		return fmt.Errorf("not found in %d runs: %s", runs, strings.Join(missed, " "))
	}
	return nil
}

// selectedBugs returns the bugs with the given names, or all.
func selectedBugs(only string) ([]bugs.Row, error) {
	if only == "" {
		return bugs.Rows(), nil
	}
	names := strings.Split(only, ",")
	for _, name := range names {
		if !slices.Contains(bugs.Names(), name) {
			return nil, fmt.Errorf("--only %s: no such bug; allowed: %s", name, strings.Join(bugs.Names(), " "))
		}
	}
	return slices.DeleteFunc(slices.Clone(bugs.Rows()), func(r bugs.Row) bool { return !slices.Contains(names, r.Name) }), nil
}

// runner runs meshsim with planted bugs.
type runner struct {
	program, dir   string
	runs, attempts int
}

// line returns the row of the table for a bug.
func (h *runner) line(row bugs.Row) (text string, found bool, err error) {
	begins := fmt.Sprintf("| %s | %s |", row.Name, row.Doc)
	if row.Hidden != "" {
		return fmt.Sprintf("%s – | – | – | – | – | %s |", begins, row.Hidden), false, nil
	}
	out := filepath.Join(h.dir, row.Name)
	search, where := []string{"fuzz", "--runs", fmt.Sprint(h.runs), "--fail-fast"}, ""
	if slices.Contains(needReach, row.Name) {
		search = []string{"fuzz", reach, "--set", "fuzz.sample_oracles=false", "--runs", "1"}
		where = " of " + filepath.Base(reach)
	}
	var report campaign.Report
	if err := h.run(row, &report, append(search, "--seed", "1", "--attempts", "1", "--out", out)...); err != nil {
		return "", false, err
	}
	if len(report.Signatures) == 0 {
		return fmt.Sprintf("%s – | – | – | – | – | not found in %d runs |", begins, h.runs), false, nil
	}
	first := report.Signatures[0]
	begins += fmt.Sprintf(" %s | %d%s |", first.Signature, first.Seeds[0], where)
	var shrunk struct {
		File, TOML string
		Attempts   int
	}
	if err := h.run(row, &shrunk, "shrink", first.File, "--attempts", fmt.Sprint(h.attempts), "--out", out); err != nil {
		return "", false, err
	}
	small, err := load.Bytes([]byte(shrunk.TOML), shrunk.File)
	if err != nil {
		return "", false, err
	}
	mesh, err := topology.New(small)
	if err != nil {
		return "", false, err
	}
	var why struct {
		explain.Explanation
		Errors []struct{ Message string } // only for a crash
	}
	if err := h.run(row, &why, "explain", shrunk.File); err != nil && strings.Contains(err.Error(), explain.ErrNothingFailed.Error()) {
		why.Question, why.Answer = "no explanation", []string{"the shrunk scenario passes in a new process"} // the bug is not deterministic
	} else if err != nil {
		return "", false, err
	}
	if len(why.Errors) > 0 {
		why.Question, why.Answer = "it crashes", []string{strings.SplitN(why.Errors[0].Message, "\n", 2)[0]}
	}
	says := why.Question + ": " + why.Answer[0]
	if len(why.Answer) > 1 && !strings.HasPrefix(string(first.Signature), string(failure.Oracle)+" ") {
		says += "; " + why.Answer[1] // for an oracle, this is only its rule
	}
	return fmt.Sprintf("%s %d | %d | %d | %s |", begins, shrunk.Attempts, len(mesh.Nodes), len(small.Faults), oneLine(says)), true, nil
}

// oneLine returns text for a cell of the table.
func oneLine(text string) string { return strings.NewReplacer("|", "¦", "\n", " ").Replace(text) }

// run runs a command of meshsim with a planted bug, and reads the JSON document that it
// prints.
func (h *runner) run(row bugs.Row, document any, args ...string) error {
	ctx, cancel := context.WithTimeout(context.Background(), commandTimeout)
	defer cancel()
	cmd := exec.CommandContext(ctx, h.program, append(args, "--json")...)
	cmd.Env = append(os.Environ(), bugs.Variable+"="+row.Name)
	stdout, err := cmd.Output()
	var exit *exec.ExitError
	if err != nil && !errors.As(err, &exit) || ctx.Err() != nil {
		return errors.Join(err, ctx.Err())
	}
	if cmd.ProcessState.ExitCode() == 2 {
		return fmt.Errorf("meshsim %s: %s", strings.Join(args, " "), stdout)
	}
	return json.Unmarshal(stdout, document)
}
