package programtest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/explain"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/program"
	"meshsim/scenarios/program/internal/timeouts"
	"meshsim/scenarios/rerun"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/tests/testsize"
	"meshsim/trace"
	"meshsim/trace/analysis"
)

// withProgram returns a line n0 … n3 that sends 3 messages from n0 to n3, with a program
// at one node. more is added to the end.
func withProgram(t *testing.T, node, mode, behaviour, more string) *schema.Scenario {
	self, err := os.Executable()
	require.NoError(t, err)
	text := fmt.Sprintf(`version = 5
name = "program"
duration = "10s"
[topology]
kind = "line"
nodes = 4
[link]
latency = "10ms"
[[node]]
id = %q
exec = [%q, %q, %q]
mode = %q
[[traffic]]
from = "n0"
to = "n3"
arrivals = "periodic"
interval = "1s"
start = "1s"
count = 3
%s`, node, self, asProgram, behaviour, mode, more)
	s, err := load.Bytes([]byte(text), filepath.Join(t.TempDir(), "program.toml"))
	require.NoError(t, err)
	return s
}

func mustRun(t *testing.T, s *schema.Scenario, o scenarios.Options) *scenarios.Result {
	r, err := run.Run(s, o)
	require.NoError(t, err)
	return r
}

func TestProgramAboveTheBuiltInNode(t *testing.T) {
	s := withProgram(t, "n3", "app", "echo", `
[[action]]
at = "5s"
kind = "tell"
node = "n3"
message = "hello"
[[expect]]
stays = "program('n3').pings <= 3"
[[expect]]
at_end = "all(programs, program(#).pings == 3)"
`)
	var told []string
	r := mustRun(t, s, scenarios.Options{Sinks: []trace.Sink{sink(func(e *trace.Event) {
		if e.Kind == trace.ProgramEvent {
			told = append(told, e.What+" "+e.Detail)
		}
	})}})
	assert.Equal(t, "passed", r.Verdict, r.Failure())
	assert.Equal(t, []string{`told "hello"`}, told)
	assert.Equal(t, map[string]map[string]float64{"n3": {"pings": 3, "lives": 1, "remembered": 0}}, r.Metrics.Programs)
	assert.EqualValues(t, 6, r.Metrics.Traffic.Delivered, "3 messages and 3 replies, which have a class")
	assert.Equal(t, r.Digest, mustRun(t, s, scenarios.Options{}).Digest)

	replayed := mustRun(t, s, scenarios.Options{Answers: r.Answers()})
	assert.Equal(t, r.Digest, replayed.Digest)
}

func TestProgramSendsThroughSessions(t *testing.T) {
	r := mustRun(t, withProgram(t, "n3", "app", "echo", "[session]\nenabled = true\n"), scenarios.Options{})
	assert.Equal(t, "passed", r.Verdict, r.Failure())
	assert.EqualValues(t, 6, r.Metrics.Traffic.Delivered, "3 messages and 3 replies")
}

type sink func(*trace.Event)

func (s sink) Emit(e *trace.Event) { s(e) }

func TestProgramThatIsTheNode(t *testing.T) {
	for _, behaviour := range []string{"flood", "later"} {
		r := mustRun(t, withProgram(t, "n1", "node", behaviour, ""), scenarios.Options{})
		assert.EqualValues(t, 3, r.Metrics.Traffic.Delivered, behaviour)
		for _, i := range r.Invariants {
			assert.Equal(t, "passed", i.Verdict, "%s: %s", behaviour, i.Detail)
		}
	}
}

func TestCrashEndsTheLifeOfAProgram(t *testing.T) {
	for lose, remembered := range map[string]float64{"nothing": 2, "state": 0} {
		s := withProgram(t, "n3", "app", "echo", `
[[fault]]
kind = "crash"
nodes = ["n3"]
at = "2500ms"
until = "2700ms"
lose = "`+lose+`"`)
		r := mustRun(t, s, scenarios.Options{})
		assert.Equal(t, map[string]float64{"pings": remembered + 1, "lives": 2, "remembered": remembered}, r.Metrics.Programs["n3"], lose)
	}
}

// TestBadPrograms checks that each mistake ends the run with a message that names the node,
// the question and the mistake, and that the record shows the same without the program.
func TestBadPrograms(t *testing.T) {
	testsize.FullOnly(t)
	for _, c := range []struct{ mode, behaviour, want string }{
		{"app", "dies", "ended without an answer (exit status 3); its last words:\nfirst\nKeyError: 'n0'"},
		{"app", "orphans", "ended without an answer (exit status 3)"},
		{"app", "talks", "printed {} without being asked"},
		{"app", "prints", "answered here I am; allowed: one JSON object in a line"},
		{"app", "empty", "answered an empty line"},
		{"app", "list", "answered []; allowed"},
		{"app", "typo", `unknown field "sned"`},
		{"app", "two", "more than one JSON value in a line"},
		{"app", "nan", "invalid character 'N'"},
		{"app", "huge", "a line of more than 16 MiB"},
		{"app", "says", "says: the ledger is corrupt"},
		{"app", "nowhere", `sends to "mars"; there is no such node`},
		{"app", "badsurr", "invalid surrogate pair"},
		{"app", "reason", `drops an envelope with the reason "tired"`},
		{"app", "past", "timer 1 is to fire 5ns ago"},
		{"app", "when", "timer 1 has no after; allowed: ns, or null to cancel it"},
		{"app", "seconds", "timers.after can't be number 1.5; allowed: an integer"},
		{"app", "truth", "report.done can't be bool; allowed: a number"},
		{"app", "again", `has the field "send" twice`},
		{"app", "choosy", "names types; allowed: in the answer to start"},
		{"app", "drops", "drops or keeps an envelope, but the question has none"},
		{"node", "keeps", "drops or keeps an envelope, but the question has none"},
		{"app", "loops", "gave 10000 answers at one instant"},
		{"node", "far", `sends to "n3", which is no neighbour; allowed: n0 n2`},
		{"node", "forges", "which it does not hold"},
	} {
		t.Run(c.behaviour, func(t *testing.T) {
			t.Parallel()
			checkBadProgram(t, c.mode, c.behaviour, c.want)
		})
	}
}

func TestAnswerMayHaveWhiteSpace(t *testing.T) {
	t.Parallel()
	r := mustRun(t, withProgram(t, "n3", "app", "spaces", ""), scenarios.Options{})
	assert.Empty(t, r.Program)
	assert.EqualValues(t, 1, r.Metrics.Programs["n3"]["state"])
}

func TestBuiltInNodesCatchUpFromAProgram(t *testing.T) {
	t.Parallel()
	var all analysis.Recording
	mustRun(t, withProgram(t, "n3", "node", "archive", "[memory]\nsync_interval = \"1s\"\nchunk_size = 32\n"), scenarios.Options{Sinks: []trace.Sink{&all}})
	records, announced := 0, 0
	for _, e := range all.Events {
		if e.Kind == trace.MemoryUpdated && e.Node == 0 {
			records++
		}
		if e.Kind == trace.EnvelopeDelivered && e.Type == "ANNOUNCE" {
			announced++
		}
	}
	assert.Equal(t, 100, records, "more than one chunk")
	assert.Equal(t, 3, announced, "the other nodes understand it")
}

func TestProgramAboveANodeHearsAnnouncements(t *testing.T) {
	t.Parallel()
	announce := "[[action]]\nat = \"5s\"\nnode = \"n0\"\nkind = \"submit\"\npeer = \"n3\"\ntype = \"ANNOUNCE\"\n"
	r := mustRun(t, withProgram(t, "n3", "app", "echo", announce), scenarios.Options{})
	assert.EqualValues(t, 3+1, r.Metrics.Programs["n3"]["pings"])
}

func TestMissingFileOfARecordedProgramIsAnError(t *testing.T) {
	t.Parallel()
	text := "version = 5\nduration = \"1s\"\n[topology]\nkind = \"line\"\nnodes = 1\n[node_defaults]\nexec = [\"sh\", \"gone.sh\"]\n[record]\nprograms = { \"gone.sh\" = \"00\" }\n"
	s, err := load.Bytes([]byte(text), "a.fail.toml", schema.WithExec(true, t.TempDir()))
	require.NoError(t, err)
	_, err = run.Run(s, scenarios.Options{})
	assert.ErrorContains(t, err, "the recorded run used gone.sh")
}

func TestSilentProgram(t *testing.T) {
	testsize.FullOnly(t)
	defer func(old time.Duration) { timeouts.Answer = old }(timeouts.Answer)
	timeouts.Answer = 200 * time.Millisecond
	checkBadProgram(t, "app", "silent", "gave no answer within 200ms; unless it hangs, the likely cause is a missing newline or flush")
	checkBadProgram(t, "app", "no-newline", `the likely cause is a missing newline after {"state":1}`)
	checkFailure(t, withProgram(t, "n1", "app", "stops-reading", ""), "n1", "did not read its stdin within 200ms")
}

func TestNoLastWordsWithoutOutput(t *testing.T) {
	t.Parallel()
	r := mustRun(t, withProgram(t, "n3", "app", "dies-silently", ""), scenarios.Options{})
	assert.True(t, strings.HasSuffix(r.Program, "(exit status 3)"), r.Program)
}

func checkBadProgram(t *testing.T, mode, behaviour, want string) {
	node := map[string]string{"app": "n3", "node": "n1"}[mode]
	checkFailure(t, withProgram(t, node, mode, behaviour, ""), node, want)
}

// checkFailure checks that the program of a node fails the run, and that a replay and explain agree.
func checkFailure(t *testing.T, s *schema.Scenario, node, want string) {
	r := mustRun(t, s, scenarios.Options{})
	assert.Equal(t, "failed", r.Verdict)
	assert.Contains(t, r.Program, want)
	assert.True(t, strings.HasPrefix(r.Program, node+": "), r.Program)
	assert.Contains(t, r.Program, ", asked ")

	path, err := run.SaveFailure(s, t.TempDir(), r)
	require.NoError(t, err)
	saved, err := load.File(nil, path)
	require.NoError(t, err)
	again := mustRun(t, saved, scenarios.Options{})
	assert.Equal(t, r.Program, again.Program)
	assert.Equal(t, r.Digest, again.Digest)

	recorded, err := explain.OfScenario(saved, scenarios.Options{})
	require.NoError(t, err)
	why, err := explain.ExplainFailure(recorded)
	require.NoError(t, err)
	assert.Regexp(t, "^why the program of "+node+` failed at \S+$`, why.Question, "explain -q prints this line, so it is frozen")
	assert.Equal(t, program.Readable(r.Program), node+": "+strings.Join(why.Answer, "\n"))
}

// TestNothingIsLeftBehind checks that children of programs end with the run, also of one
// that was interrupted while a program was thinking.
func TestNothingIsLeftBehind(t *testing.T) {
	testsize.FullOnly(t)
	r := mustRun(t, withProgram(t, "n3", "app", "children", ""), scenarios.Options{})
	child := int(r.Metrics.Programs["n3"]["child"])
	require.NotZero(t, child, r.Program)
	assert.Eventually(t, func() bool { return gone(child) }, 10*time.Second, 10*time.Millisecond)

	stop := make(chan struct{})
	time.AfterFunc(200*time.Millisecond, func() { close(stop) })
	r = mustRun(t, withProgram(t, "n3", "app", "mute", ""), scenarios.Options{Stop: func() bool {
		select {
		case <-stop:
			return true
		default:
			return false
		}
	}})
	assert.True(t, r.Interrupted)
	assert.NotEqual(t, "failed", r.Verdict)
}

// gone reports whether a process ended. One that nobody has waited for counts as ended.
func gone(pid int) bool {
	if p, err := os.FindProcess(pid); err != nil || p.Signal(syscall.Signal(0)) != nil {
		return true
	}
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	return err != nil || strings.Contains(string(status), ") Z ")
}

// TestChangedProgram checks that a recorded run warns if a program has changed since.
func TestChangedProgram(t *testing.T) {
	s := withProgram(t, "n3", "app", "says", "")
	dir := s.Origin().ExecDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "says"), []byte("1"), 0o666)) // the second argument
	path, err := run.SaveFailure(s, dir, mustRun(t, s, scenarios.Options{}))
	require.NoError(t, err)
	warnings := func(allow bool) []string {
		saved, err := load.File(nil, path, schema.WithExec(allow, ""))
		require.NoError(t, err)
		var all []string
		for _, w := range run.InputWarnings(saved) {
			all = append(all, w.Message)
		}
		return all
	}
	assert.Empty(t, warnings(true))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "says"), []byte("2"), 0o666))
	assert.Empty(t, warnings(false), "none starts")
	assert.Equal(t, []string{"has changed since this run was recorded"}, warnings(true))
}

func TestRecordedScenarioStartsNoProgram(t *testing.T) {
	s := withProgram(t, "n3", "app", "echo", "[[expect]]\nat_end = \"program('n3').pings == 4\"")
	r := mustRun(t, s, scenarios.Options{})
	path, err := run.SaveFailure(s, t.TempDir(), r)
	require.NoError(t, err)
	saved, err := load.File(nil, path, scenarios.WithSeed(2))
	require.NoError(t, err)
	other := mustRun(t, saved, scenarios.Options{})
	assert.Contains(t, other.Program, "this is not the recorded run")

	_, err = run.Run(saved, scenarios.Options{WithoutFaults: true}) // its answers are for another course
	assert.ErrorContains(t, err, "--allow-exec")
	allowed, err := load.File(nil, path, scenarios.WithSeed(2), schema.WithExec(true, ""))
	require.NoError(t, err)
	assert.Empty(t, mustRun(t, allowed, scenarios.Options{}).Program)
}

// TestReplayOfATrace checks that a trace of any level has what a replay needs.
func TestReplayOfATrace(t *testing.T) {
	s := withProgram(t, "n3", "app", "echo", "")
	for _, level := range []string{"all", "protocol", "summary"} {
		var b strings.Builder
		o := scenarios.Options{Trace: func(names []string) (*trace.Writer, error) {
			h, err := run.TraceHeader(s)
			require.NoError(t, err)
			f, err := run.TraceFilter(s, level, 0, 0, []string{"n1"})
			require.NoError(t, err)
			return trace.NewWriter(&b, names, h, f)
		}}
		mustRun(t, s, o)
		text := strings.ReplaceAll(b.String(), asProgram, "no-program")
		r, err := trace.NewReader(strings.NewReader(text))
		require.NoError(t, err)
		replayed, err := rerun.Trace(r, scenarios.Options{})
		require.NoError(t, err)
		assert.True(t, replayed.Same, "%s: %+v", level, replayed.FirstDifference)
	}
}
