//go:build meshsim_host && linux && amd64

package probes

import (
	"cmp"
	"encoding/json"
	"flag"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/scenarios/campaign"
)

var measure = flag.Bool("measure", false, "repeat each search with fresh seeds, and give correct programs 100 seeds")

const (
	freshSearches = 9
	maxMedian     = 10 // of the seeds that a search needs

	rarely = 4987 * time.Millisecond // not a round number, at which faults might fall anyway
)

var programs = map[string]program{
	"lostupdate":  repeated(lostUpdate),
	"lockorder":   repeated(lockOrder),
	"pool":        repeated(dirtyBuffer),
	"maporder":    repeated(mapOrder),
	"picktwo":     repeated(pickTwo),
	"globallock":  repeated(globalLock),
	"mapped":      repeated(mappedAddress),
	"oneread":     oneRead(1000),
	"onereadbig":  oneRead(4000),
	"rewrite":     savesState(10*time.Millisecond, rewrite),
	"rename":      savesState(period, renameUnsynced),
	"window":      savesState(rarely, rewriteSynced),
	"windowevent": savesState(rarely, rewriteAnnounced),
	"syncerror":   syncError,
	"msync":       wrongRange,
	"compact":     compact,
	"random":      randomID,
	"inodes":      inodes,
	"old":         oldKey,
	"reports":     stopsReporting,
}

// These programs get a new process for each run. The first keeps package-level state, and the others show that
// crash points, disk faults and the hashes of files reach across processes.
var separated = []string{"inodes", "msync", "syncerror", "random"}

type bug struct {
	program    string
	faults     string // "" for the default kinds
	symptom    string
	safeOnExt4 bool
}

var bugs = []bug{
	{program: "lostupdate", symptom: "of 80"},
	{program: "lockorder", symptom: "work goes on"},
	{program: "pool", symptom: "annbob"},
	{program: "maporder", symptom: "don't line up"},
	{program: "mapped", symptom: "unknown peer"},
	{program: "oneread", symptom: "read only"},
	{program: "onereadbig", symptom: "read only"},
	{program: "rewrite", symptom: "state is empty"},
	{program: "rewrite", faults: "crash_kill", symptom: "state is empty"},
	{program: "window", symptom: "state is empty"},
	{program: "windowevent", symptom: "state is empty"},
	{program: "msync", symptom: "header is ahead"},
	{program: "syncerror", faults: "disk", symptom: "unhandled error"},
	{program: "rename", symptom: "state is empty", safeOnExt4: true},
	{program: "compact", symptom: "truncation survived", safeOnExt4: true},
}

func (b bug) name() string { return strings.TrimSpace(b.program + " " + b.faults) }

// searchOf returns the arguments of a search.
func searchOf(program, faults string) string {
	return "testdata/probe.toml --set node_defaults.go=" + program + " --faults=" + cmp.Or(faults, "default")
}

// pick returns the value for the kind of test run.
func pick(quick, measuring int) int {
	if *measure {
		return measuring
	}
	return quick
}

func firstSeed() int { return pick(1, rand.N(1<<40)) }

// find searches for the bug, checks its failure file, and returns the number of seeds that it took.
func (b bug) find(t *testing.T) int {
	w, first := newWorkspace(t, b.program), firstSeed()
	out := w.run(1, "fuzz %s --seed %d --runs %d --attempts %d --fail-fast --workers 1 --json",
		searchOf(b.program, b.faults), first, pick(30, 200), pick(1, 20))
	var report campaign.Report
	require.NoError(t, json.Unmarshal([]byte(out), &report))
	found := report.Signatures[0]
	require.Contains(t, found.Detail, b.symptom)
	require.Equal(t, "same\n", w.run(0, "replay %s", found.File))
	require.Equal(t, b.safeOnExt4, found.SafeOnExt4)
	return int(found.Seeds[0]) - first + 1
}

func TestSearchFindsBugs(t *testing.T) {
	for _, b := range bugs {
		t.Run(b.name(), func(t *testing.T) {
			t.Parallel()
			seeds := make([]int, pick(1, freshSearches))
			for i := range seeds {
				seeds[i] = b.find(t)
			}
			slices.Sort(seeds)
			median := seeds[len(seeds)/2]
			t.Logf("%s: a median of %d seeds, among %v", b.name(), median, seeds)
			if *measure {
				require.LessOrEqual(t, median, maxMedian)
			}
		})
	}
}

func TestCorrectProgramsPass(t *testing.T) {
	searches := map[string]string{"old": "testdata/old.toml"}
	for _, name := range []string{"inodes", "globallock", "picktwo", "random" + fixedSuffix} {
		searches[name] = searchOf(name, "")
	}
	for _, b := range bugs {
		searches[b.name()] = searchOf(b.program+fixedSuffix, b.faults)
	}
	for name, search := range searches {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			newWorkspace(t, name).run(0, "fuzz %s --seed %d --runs %d --fail-fast --attempts 1", search, firstSeed(), pick(1, 100))
		})
	}
}

func TestCheckComparesDisks(t *testing.T) {
	const check = "check testdata/probe.toml --set node_defaults.go=random"
	w := newWorkspace(t, "random")
	require.Contains(t, w.run(3, check), `the file n1:"/data/id"`)
	w.run(0, check+fixedSuffix)
}
