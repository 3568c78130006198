// Command judge is built with a mutation in the code. It says whether any drawn run
// differs from that of the code as it is, and whether a campaign finds the mutation.
//
//	judge digests N          prints the digests of the first N drawn runs
//	judge differs FILE       prints "true" if a run has another digest than FILE says
//	judge passes SEED        ends with status 0 if a campaign of this one seed finds nothing
//	judge fuzz CPU SEED      runs a campaign from SEED on, until a failure or for so much CPU time
package main

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"
	"syscall"
	"time"

	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/sim"
)

// Verdict is what a campaign found.
type Verdict struct {
	Signature string        `json:"signature"` // "": nothing
	Detail    string        `json:"detail"`
	Seed      uint64        `json:"seed"`
	Runs      int           `json:"runs"`
	CPU       time.Duration `json:"cpu_ns"`
}

func main() {
	if err := judge(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func judge(args []string) error {
	switch {
	case len(args) == 2 && args[0] == "digests":
		n, err := strconv.Atoi(args[1])
		for seed := range n {
			fmt.Println(digest(sim.Seed(seed + 1)))
		}
		return err
	case len(args) == 2 && args[0] == "differs":
		return differs(args[1])
	case len(args) == 2 && args[0] == "passes":
		return passes(args[1])
	case len(args) == 3 && args[0] == "fuzz":
		limit, err := time.ParseDuration(args[1])
		if err != nil {
			return err
		}
		seed, err := strconv.ParseUint(args[2], 10, 64)
		if err != nil {
			return err
		}
		return fuzz(limit, sim.Seed(seed))
	}
	return fmt.Errorf("usage: judge digests N, judge differs FILE, judge passes SEED, or judge fuzz CPU SEED")
}

// digest returns that of a drawn run: of a close-up, for three seeds in four. A run that
// fails has none that a run of the code as it is could have.
func digest(seed sim.Seed) (d string) {
	defer func() {
		if p := recover(); p != nil {
			d = "crash"
		}
	}()
	s := campaign.CloseUp(seed, 0)
	if seed%4 == 0 {
		s = campaign.Draw(seed)
	}
	r, err := s.Run(scenarios.Options{})
	if err != nil {
		return "error"
	}
	return r.Digest
}

func differs(file string) error {
	f, err := os.Open(file)
	if err != nil {
		return err
	}
	defer f.Close()
	lines := bufio.NewScanner(f)
	for seed := sim.Seed(1); lines.Scan(); seed++ {
		if digest(seed) != lines.Text() {
			fmt.Println(true)
			return nil
		}
	}
	fmt.Println(false)
	return lines.Err()
}

func passes(text string) error {
	seed, err := strconv.ParseUint(text, 10, 64)
	if err != nil {
		return err
	}
	r, err := (&campaign.Campaign{Seed: sim.Seed(seed), Runs: 1}).Run()
	if err == nil && r.Failed > 0 {
		return errors.New(r.Signatures[0].Detail)
	}
	return err
}

func fuzz(limit time.Duration, seed sim.Seed) error {
	c := &campaign.Campaign{Seed: seed, Workers: 1, FailFast: true, Stop: func() bool { return cpu() > limit }}
	r, err := c.Run()
	if err != nil {
		return err
	}
	v := Verdict{Runs: r.Runs, CPU: cpu()}
	if len(r.Signatures) > 0 {
		f := &r.Signatures[0]
		v.Signature, v.Seed = string(f.Signature), f.Seeds[0]
		v.Detail, _, _ = strings.Cut(f.Detail, "\n")
	}
	return json.NewEncoder(os.Stdout).Encode(v)
}

// cpu returns the CPU time that the process has used.
func cpu() time.Duration {
	var used syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &used); err != nil {
		panic(err)
	}
	return time.Duration(used.Utime.Nano() + used.Stime.Nano())
}
