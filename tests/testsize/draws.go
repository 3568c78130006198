package testsize

import (
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"runtime/debug"
	"strconv"
	"strings"
	"testing"

	"meshsim/internal/testcache"
)

// The number of examples that a property is checked on, unless somebody says otherwise.
const (
	quickDraws = 10
	fullDraws  = 100
)

// Main runs the tests of a package with long properties or many runs. It collects garbage
// less often, and draws the same examples each time, as many as the size asks for, unless GOGC,
// RAPID_CHECKS, RAPID_SEED or the flags of rapid say otherwise. A change to one of rapid's variables
// invalidates Go's cached result. Call Main from TestMain, with os.LookupEnv.
func Main(m *testing.M, env func(string) (string, bool)) { os.Exit(Run(m, env)) }

// Run is Main for a TestMain that must clean up. It returns the exit status.
func Run(m *testing.M, env func(string) (string, bool)) int {
	flag.Parse()
	given := map[string]bool{}
	flag.Visit(func(f *flag.Flag) { given[f.Name] = true })
	if _, ok := env("GOGC"); !ok {
		debug.SetGCPercent(400)
	}
	if _, ok := env("RAPID_CHECKS"); !ok && !given["rapid.checks"] {
		set("rapid.checks", strconv.Itoa(Pick(quickDraws, fullDraws)))
	}
	if seed := flag.Lookup("rapid.seed"); seed != nil && seed.Value.String() == "0" {
		set(seed.Name, "1") // here, since tests that run side by side read it
	}
	status := runWithLog(m)
	if err := recordRapidVariables(); err != nil {
		fmt.Fprintln(os.Stderr, "testsize:", err)
		return 1
	}
	return status
}

// recordRapidVariables adds rapid's variables to the log of inputs on which Go's cached result depends.
// Reading them would have no effect, because that log is open only during m.Run.
func recordRapidVariables() error {
	log, err := os.OpenFile(flag.Lookup("test.testlogfile").Value.String(), os.O_WRONLY|os.O_APPEND, 0)
	if errors.Is(err, fs.ErrNotExist) { // Go won't cache this result
		return nil
	}
	if err != nil {
		return err
	}
	var lines strings.Builder
	for _, name := range testcache.RapidVariables() {
		fmt.Fprintln(&lines, "getenv", name)
	}
	_, err = log.WriteString(lines.String())
	return errors.Join(err, log.Close())
}

// set sets a flag, if the package has it.
func set(name, value string) {
	if f := flag.Lookup(name); f != nil {
		if err := f.Value.Set(value); err != nil {
			panic(err)
		}
	}
}

// OfDraws scales a bound that holds for a hundred drawn examples to the number that this
// run draws. Use it for guards that count how often something came up.
func OfDraws(bound int) int { return bound * draws() / fullDraws }

// FewDraws reports whether this run draws too few examples to expect rare things of them.
func FewDraws() bool { return draws() < fullDraws }

func draws() int {
	checks, err := strconv.Atoi(flag.Lookup("rapid.checks").Value.String())
	if err != nil {
		panic(err)
	}
	return checks
}
