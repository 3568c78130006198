// Command judge is built with mutations in the code, of which $MUTATION turns one on. It says
// whether a drawn run differs from that of the unchanged code, and whether a campaign finds the
// mutation. It reads a protocol.Request from standard input and prints a protocol.Answer.
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"runtime/debug"
	"strings"
	"syscall"
	"time"

	"meshsim/.ci/mutations/protocol"
	"meshsim/.ci/mutations/toggle"
	"meshsim/fuzz/swarm"
	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/selfcheck"
	"meshsim/sim"
)

func main() {
	debug.SetGCPercent(400)
	if err := judge(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func judge() (err error) {
	var r protocol.Request
	if err := json.NewDecoder(os.Stdin).Decode(&r); err != nil {
		return err
	}
	var a protocol.Answer
	switch {
	case r.Record > 0:
		a.Recorded = record(r.Record)
	case r.Compare != nil:
		a = compare(r.Compare)
	default:
		if a, err = fuzz(r); err != nil {
			return err
		}
	}
	a.CPU = cpu()
	return json.NewEncoder(os.Stdout).Encode(a)
}

func record(n int) (runs []protocol.Run) {
	atInit := toggle.Reached() // may affect any run
	for seed := uint64(1); seed <= uint64(n); seed++ {
		d, _ := digest(sim.Seed(seed))
		runs = append(runs, protocol.Run{Seed: seed, Digest: d, Reached: append(toggle.Reached(), atInit...)})
	}
	return runs
}

// compare stops at the first run that differs.
func compare(runs []protocol.Run) protocol.Answer {
	for _, r := range runs {
		d, crash := digest(sim.Seed(r.Seed))
		switch {
		case d == r.Digest:
		case crash != "":
			return protocol.Answer{Differs: true, Signature: "crash", Detail: crash, Seed: r.Seed}
		default:
			return protocol.Answer{Differs: true}
		}
	}
	return protocol.Answer{}
}

// digest returns that of a drawn run: of a close-up, for three seeds in four. A run that fails has none.
func digest(seed sim.Seed) (d, crash string) {
	defer func() {
		if p := recover(); p != nil {
			d, crash = "", fmt.Sprint("panic: ", p)
		}
	}()
	var s *schema.Scenario
	if seed%4 == 0 {
		s = swarm.Draw(seed)
	} else {
		s = swarm.CloseUp(seed, 0)
	}
	r, err := run.Run(s, scenarios.Options{})
	if c, ok := errors.AsType[*scenarios.Crash](err); ok {
		return "", fmt.Sprintf("in %s: %s", c.Where(), c.Cause)
	} else if err != nil {
		return "", ""
	}
	return r.Digest, ""
}

func fuzz(r protocol.Request) (protocol.Answer, error) {
	c := &campaign.Campaign{Seed: sim.Seed(r.Seed), Runs: r.Runs, Workers: 1, FailFast: true, Stop: func() bool { return cpu() > r.CPU }}
	c.AllOracles = selfcheck.Oracles()
	report, err := c.Run()
	if err != nil {
		return protocol.Answer{}, err
	}
	a := protocol.Answer{Runs: report.Runs}
	if len(report.Signatures) > 0 {
		f := &report.Signatures[0]
		a.Signature, a.Seed = string(f.Signature), f.Seeds[0]
		a.Detail, _, _ = strings.Cut(f.Detail, "\ngoroutine ") // without the stack
	} else if report.Runs < r.Runs {
		a.Detail = "the campaign reached its CPU limit"
	}
	return a, nil
}

// cpu returns the CPU time that the process has used.
func cpu() time.Duration {
	var used syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &used); err != nil {
		panic(err)
	}
	return time.Duration(used.Utime.Nano() + used.Stime.Nano())
}
