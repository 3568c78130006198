// Command mutations measures how many mistakes `meshsim fuzz` finds that nobody planted
// for it. It draws small changes of the protocol code, keeps those that build and change
// the digest of a drawn run, and lets a campaign look for each. Mutations that crash are
// counted separately, since finding them takes no oracle.
//
//	go run ./.ci/mutations                                # 40 of each package
//	go run ./.ci/mutations --seed 7 --count 5 mesh rtt
//	go run ./.ci/mutations --files 'dtn/|claims' mesh
//	go run ./.ci/mutations --only rtt/ack.go:89,rtt/send.go:119:5d0c3a
//
// The files of the module stay as they are: mutations are built with go build -overlay.
// Exit status: 0, whatever is found; 1 if something could not be built or run.
package main

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"hash/fnv"
	"math"
	"math/rand/v2"
	"os"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"
)

// packagesByDefault are those whose code decides what happens in a run.
var packagesByDefault = []string{"mesh", "trust", "rtt", "netmodel"}

// parts are the packages on the run path that are measured with another one.
var parts = map[string][]string{
	"mesh": {
		"mesh/adaptive", "mesh/consent", "mesh/dtn", "mesh/managed", "mesh/memory", "mesh/ratelimit", "mesh/routing", "mesh/session",
		"mesh/internal/payload", "mesh/internal/recent",
	},
	"rtt":      {"internal/protocol/congestion"},
	"netmodel": {"netmodel/earliest", "netmodel/mobility", "netmodel/radio"},
}

func main() {
	b := &benchmark{}
	flag.Uint64Var(&b.seed, "seed", 1, "draw the mutations, and the scenarios of the campaigns, by `N`")
	flag.IntVar(&b.count, "count", 40, "look for `N` mutations of each package that don't crash")
	flag.IntVar(&b.runs, "runs", 100, "give each campaign `N` runs")
	flag.DurationVar(&b.cpu, "cpu", 90*time.Second, "end a campaign early after so much CPU `TIME`")
	flag.IntVar(&b.workers, "workers", runtime.GOMAXPROCS(0), "try `N` mutations at a time")
	flag.StringVar(&b.jsonFile, "json", "", "write one line of JSON per mutation to `FILE`")
	flag.Func("files", "mutate only files whose path matches `REGEXP`", func(s string) (err error) {
		b.files, err = regexp.Compile(s)
		return err
	})
	flag.Func("only", "try just these mutations, whatever --count says: `FILE:LINE[:HASH],…`", func(s string) error {
		b.only = append(b.only, strings.Split(s, ",")...)
		return nil
	})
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
	seed                 uint64
	count, runs, workers int
	cpu                  time.Duration
	jsonFile             string
	files                *regexp.Regexp
	only                 []string

	root, dir string // of the module; for the judge and mutated files
	records   *json.Encoder
	matched   map[string]bool // entries of only
}

func (b *benchmark) run(names []string) (err error) {
	if b.seed == 0 || b.count < 1 || b.runs < 1 || b.workers < 1 { // seed 0 would fuzz the runs that chose the mutations
		return errors.New("--seed, --count, --runs and --workers must be at least 1")
	}
	if b.only != nil {
		b.count, b.matched = math.MaxInt, map[string]bool{}
	}
	if b.root, err = os.Getwd(); err != nil {
		return err
	}
	if b.dir, err = os.MkdirTemp("", "meshsim-mutations-"); err != nil {
		return err
	}
	defer os.RemoveAll(b.dir)
	if b.jsonFile != "" {
		f, err := os.Create(b.jsonFile)
		if err != nil {
			return err
		}
		defer f.Close()
		b.records = json.NewEncoder(f)
		b.records.SetEscapeHTML(false)
	}
	for _, name := range names {
		if err := b.measure(name); err != nil {
			return err
		}
	}
	for _, entry := range b.only {
		if !b.matched[entry] {
			return fmt.Errorf("--only: there is no mutation %s", entry)
		}
	}
	return nil
}

// wanted reports whether --files and --only allow a mutation.
func (b *benchmark) wanted(m *mutation) bool {
	if b.files != nil && !b.files.MatchString(m.file) {
		return false
	}
	wanted := b.only == nil
	for _, entry := range b.only {
		if strings.HasPrefix(m.id()+":", entry+":") {
			b.matched[entry], wanted = true, true
		}
	}
	return wanted
}

// measure looks for mutations of one package, until enough of them made a difference without a crash.
func (b *benchmark) measure(name string) error {
	all, err := mutationsOf(b.root, append([]string{name}, parts[name]...))
	if err != nil {
		return err
	}
	if all = slices.DeleteFunc(all, func(m *mutation) bool { return !b.wanted(m) }); len(all) == 0 {
		if b.only == nil {
			fmt.Printf("%s: no mutations\n", name)
		}
		return nil
	}
	h := fnv.New64()
	h.Write([]byte(name))
	supply := newPool(all, rand.New(rand.NewPCG(b.seed, h.Sum64())))
	s := &score{name: name, count: map[verdict]int{}, cpu: map[verdict]time.Duration{}}
	for s.looked() < b.count {
		batch := supply.batch()
		if len(batch) == 0 {
			break
		}
		j, err := b.newJudge(batch)
		if err != nil {
			return err
		}
		if b.only == nil {
			batch = supply.order(batch, j.reaches)
		}
		if err := b.tryAll(j, batch, s); err != nil {
			return err
		}
	}
	fmt.Println(s)
	if b.only == nil && s.looked() < b.count {
		fmt.Printf("%s: there are only %d eligible mutations that don't crash, not %d\n", name, s.looked(), b.count)
	}
	return nil
}

// tryAll tries mutations until there are enough. It reports them in the order of the list, so the
// number of workers changes nothing.
func (b *benchmark) tryAll(j *judge, list []*mutation, s *score) (err error) {
	var mu sync.Mutex
	var workers sync.WaitGroup
	results := make([]*result, len(list))
	taken, reported, looked := 0, 0, s.looked()
	for range b.workers {
		workers.Go(func() {
			mu.Lock()
			defer mu.Unlock()
			for taken < len(list) && looked < b.count && err == nil {
				i := taken
				taken++
				mu.Unlock()
				r := b.try(j, list[i])
				mu.Lock()
				if results[i] = r; r.Verdict == found || r.Verdict == missed {
					looked++
				}
				for ; reported < taken && results[reported] != nil && s.looked() < b.count; reported++ {
					err = errors.Join(err, b.report(results[reported], s))
				}
			}
		})
	}
	workers.Wait()
	return err
}

func (b *benchmark) report(r *result, s *score) error {
	s.count[r.Verdict]++
	s.cpu[r.Verdict] += r.cpu
	if r.Verdict == noEffect && b.only == nil {
		return nil
	}
	fmt.Println(r)
	if b.records == nil {
		return nil
	}
	r.Package = s.name
	return b.records.Encode(r)
}
