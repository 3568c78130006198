// Command mutations measures how many mistakes `meshsim fuzz` finds that nobody planted
// for it. It draws small changes of the protocol code, keeps those that build and change
// the digest of a drawn run, and lets a campaign look for each.
//
//	go run ./.ci/mutations                                # 20 of each package
//	go run ./.ci/mutations --seed 7 --count 5 mesh rtt
//
// The files of the module stay as they are: mutations are built with go build -overlay.
// Exit status: 0, whatever is found; 1 if something could not be built or run.
package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"hash/fnv"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// packagesByDefault are those whose code decides what happens in a run.
var packagesByDefault = []string{"mesh", "trust", "rtt", "netmodel"}

const (
	drawnRuns    = 100 // of a mutation, which are compared with those of the code as it is
	judgePackage = "./.ci/mutations/judge"
	candidates   = 4 // times as many mutations are built as are looked for, since not all make a difference
)

func main() {
	b := &benchmark{}
	flag.Uint64Var(&b.seed, "seed", 1, "draw the mutations, and the scenarios of the campaigns, by `N`")
	flag.IntVar(&b.count, "count", 20, "look for `N` mutations of each package")
	flag.DurationVar(&b.cpu, "cpu", 90*time.Second, "give each campaign so much CPU `TIME`")
	flag.Parse()
	names := flag.Args()
	if len(names) == 0 {
		names = packagesByDefault
	}
	if err := b.run(names); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// benchmark is one run of the command.
type benchmark struct {
	seed  uint64
	count int
	cpu   time.Duration

	root, dir string // of the module; for the program and mutated files
	executed  map[sourceLine]bool
}

func (b *benchmark) run(names []string) (err error) {
	if b.root, err = os.Getwd(); err != nil {
		return err
	}
	if b.dir, err = os.MkdirTemp("", "meshsim-mutations-"); err != nil {
		return err
	}
	defer os.RemoveAll(b.dir)
	if err := b.baseline(names); err != nil {
		return err
	}
	for _, name := range names {
		if err := b.measure(name); err != nil {
			return err
		}
	}
	return nil
}

// measure looks for mutations of one package, until enough of them made a difference.
func (b *benchmark) measure(name string) error {
	pkg, err := load(b.root, name)
	if err != nil {
		return err
	}
	all, err := mutationsOf(pkg)
	if err != nil {
		return err
	}
	h := fnv.New64()
	h.Write([]byte(name))
	random := rand.New(rand.NewPCG(b.seed, h.Sum64()))
	for kind, list := range all {
		all[kind] = slices.DeleteFunc(list, func(m mutation) bool { return !b.executed[sourceLine{m.file, m.line}] })
	}
	var s score
	for s.looked < b.count {
		drawn := draw(pkg, all, random, candidates*b.count)
		if len(drawn) == 0 {
			break
		}
		if err := b.build(pkg.Name, name, drawn); err != nil {
			return err
		}
		b.lookFor(drawn, b.effective(len(drawn), b.count-s.looked), &s)
	}
	fmt.Printf("%s: found %d of %d mutations, %d of them by a crash\n", name, s.found, s.looked, s.crashes)
	return nil
}

type score struct{ looked, found, crashes int }

// effective returns the numbers of the first mutations that change a digest. One that makes
// a run endless has no digest.
func (b *benchmark) effective(built, wanted int) (numbers []int) {
	differs := make([]bool, built)
	var have atomic.Int64
	inParallel(built, func(i int) bool {
		answer, err := b.judge(i+1, 20*time.Second, "differs", b.digests())
		if differs[i] = err == nil && string(answer) == "true\n"; differs[i] {
			have.Add(1)
		}
		return have.Load() < int64(wanted)
	})
	for i := range differs {
		if differs[i] && len(numbers) < wanted {
			numbers = append(numbers, i+1)
		}
	}
	return numbers
}

// lookFor runs a campaign for each of some mutations, and prints what it says.
func (b *benchmark) lookFor(drawn []mutation, numbers []int, s *score) {
	verdicts := make([]verdict, len(numbers))
	inParallel(len(numbers), func(i int) bool {
		verdicts[i] = b.fuzz(numbers[i])
		return true
	})
	for i, v := range verdicts {
		word := "missed"
		if s.looked++; v.Signature != "" {
			s.found++
			word = "found "
		}
		if strings.HasPrefix(v.Signature, "crash") {
			s.crashes++
		}
		fmt.Printf("%s %2d  %s\n           %s after %d runs, %.0f s: %s\n", word, s.looked, drawn[numbers[i]-1].describe(b.root), v.Signature, v.Runs, v.CPU.Seconds(), v.Detail)
	}
}

// inParallel calls do for 0 … n − 1 in order, on all cores, as long as it returns true.
func inParallel(n int, do func(i int) bool) {
	var next atomic.Int64
	var all sync.WaitGroup
	for range runtime.GOMAXPROCS(0) {
		all.Go(func() {
			for {
				if i := int(next.Add(1) - 1); i >= n || !do(i) {
					return
				}
			}
		})
	}
	all.Wait()
}

func (b *benchmark) program() string { return filepath.Join(b.dir, "judge") }
func (b *benchmark) digests() string { return filepath.Join(b.dir, "digests") }

// build builds the judge with mutations of a package, each behind its number.
func (b *benchmark) build(pkg, name string, with []mutation) error {
	replaced, number := map[string]string{}, 0
	put := func(file, text string) error {
		number++
		path := filepath.Join(b.dir, fmt.Sprintf("%s-%d.go", pkg, number))
		replaced[file] = path
		return os.WriteFile(path, []byte(text), 0o666)
	}
	folder := filepath.Join(b.root, name)
	if err := put(filepath.Join(folder, "mutation_switches.go"), fmt.Sprintf(switches, pkg)); err != nil {
		return err
	}
	if err := put(filepath.Join(folder, "mutation_on.go"), fmt.Sprintf(switchedByUser, pkg)); err != nil {
		return err
	}
	for _, m := range with {
		if replaced[m.file] != "" {
			continue
		}
		text, err := os.ReadFile(m.file)
		if err != nil {
			return err
		}
		if err := put(m.file, mutated(string(text), m.file, with)); err != nil {
			return err
		}
	}
	list, err := json.Marshal(map[string]any{"Replace": replaced})
	if err != nil {
		return err
	}
	overlay := filepath.Join(b.dir, "overlay.json")
	if err := os.WriteFile(overlay, list, 0o666); err != nil {
		return err
	}
	return goTool("build", "-overlay", overlay, "-o", b.program(), judgePackage)
}

// verdict is what a campaign found.
type verdict struct {
	Signature, Detail string
	Runs              int
	Seed              uint64
	CPU               time.Duration `json:"cpu_ns"`
}

// fuzz looks for a mutation. A campaign that does not end has found nothing, and neither
// has one whose failure needs no mutation.
func (b *benchmark) fuzz(mutation int) (v verdict) {
	text, err := b.judge(mutation, b.cpu+30*time.Second, "fuzz", b.cpu.String(), fmt.Sprint(1_000_000*b.seed))
	if err != nil || json.Unmarshal(text, &v) != nil {
		return verdict{Detail: "the campaign did not end by itself"}
	}
	if v.Signature != "" {
		if _, err := b.judge(0, time.Minute, "passes", fmt.Sprint(v.Seed)); err != nil {
			v.Signature, v.Detail = "", fmt.Sprintf("seed %d also fails without the mutation: %s", v.Seed, v.Detail)
		}
	}
	return v
}

// judge runs the judge with a mutation, 0 for none, on one core, with limits for its CPU
// time and its memory.
func (b *benchmark) judge(mutation int, limit time.Duration, args ...string) ([]byte, error) {
	shell := fmt.Sprintf(`ulimit -t %d && ulimit -v %d && exec "$0" "$@"`, int(limit.Seconds()), 8<<20)
	c := exec.Command("sh", slices.Concat([]string{"-c", shell, b.program()}, args)...)
	c.Env = append(os.Environ(), "GOMAXPROCS=1", "GOCOVERDIR="+b.dir, fmt.Sprint("MUTATION=", mutation))
	return c.Output()
}
