package command

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"meshsim/clock"
	"meshsim/scenarios/hosting/wire"
	"meshsim/scenarios/world"
)

type reply = []wire.Action

func out(text string) wire.Action {
	return wire.Action{Kind: wire.Output, Tag: stdout, Data: []byte(text)}
}
func errOut(text string) wire.Action {
	return wire.Action{Kind: wire.Output, Tag: stderr, Data: []byte(text)}
}
func exit(status uint64) wire.Action { return wire.Action{Kind: wire.Exit, Tag: status} }

var (
	panics = wire.Action{Kind: wire.Exit, Tag: 2, Text: "panic: boom"}
	re     = regexp.MustCompile
)

// fakeChild gives its next reply to each start and signal. After the last one, the program hangs.
type fakeChild struct {
	replies []reply
	calls   []string
}

func (*fakeChild) close() {}

func (f *fakeChild) ask(in wire.Input) (r reply, err error) {
	names := map[wire.InputKind]string{
		wire.Boot: "boot", wire.BootIdle: "idle", wire.PowerOff: "off",
		wire.KillProgram: "kill", wire.RestartProgram: "start", wire.Signal: "term", wire.Timer: "timer",
	}
	f.calls = append(f.calls, fmt.Sprint(names[in.Kind], "@", in.TrueTime.Seconds()))
	if len(f.replies) > 0 && (in.Kind == wire.Boot || in.Kind == wire.RestartProgram || in.Kind == wire.Signal) {
		r, f.replies = f.replies[0], f.replies[1:]
	}
	return r, nil
}

type faults map[time.Duration]wire.InputKind // by second

type outcome struct {
	*Host
	calls, failure string
	notes          string
	log, history   []string
}

// simulate runs a node for ten seconds.
func simulate(c Config, replies []reply, plan faults) (o outcome) {
	const end = 10 * time.Second
	c.Program = func(int) wire.Program { return wire.Program{} }
	c.Upgrade = func() string { return "" }
	c.FaultBegins = func(_, _ time.Duration) bool { return false }
	fake := &fakeChild{replies: replies}
	env := world.NodeEnv{Names: []string{"n0"}, Now: func() clock.Time { return clock.Time(end) }}
	o.Host = &Host{supervisor: newSupervisor(c, fake), env: env}
	due := map[time.Duration][]wire.Input{0: {{Kind: wire.Boot}}}
	for second, kind := range plan {
		due[second*time.Second] = []wire.Input{{Kind: kind}}
	}
	var now time.Duration
	o.supervisor.now = func() time.Duration { return now }
	for ; now < end && o.failure == ""; now += time.Second {
		for _, in := range due[now] {
			in.TrueTime = now
			for _, a := range o.supervisor.Handle(in) {
				switch a.Kind {
				case wire.Wake:
					due[now+a.Wait] = append(due[now+a.Wait], wire.Input{Kind: wire.Timer, Tag: a.Tag})
				case wire.Log:
					o.log = append(o.log, a.Text)
				case wire.Note:
					o.notes += a.Text
				case wire.Event:
					o.history = append(o.history, a.Text)
				case wire.Fail:
					o.failure = a.Text
				}
			}
		}
	}
	o.calls = strings.Join(fake.calls, " ")
	return o
}

func wantText(t *testing.T, what, got, part string) {
	t.Helper()
	if !strings.Contains(got, part) || part == "" && got != "" {
		t.Errorf("%s: got %.300q, want %q", what, got, part)
	}
}

func errorText(err error) string {
	if err == nil {
		return ""
	}
	return err.Error()
}

func TestLifecycle(t *testing.T) {
	restarts := Config{Restart: 2 * time.Second}
	once := Config{Client: &Client{}}
	repeats := Config{
		Client: &Client{Every: 4 * time.Second, Timeout: 3 * time.Second}, Count: map[string]*regexp.Regexp{"a": re("^a$")},
	}
	term := faults{1: wire.Signal, 5: wire.KillProgram, 6: wire.RestartProgram}
	power := faults{5: wire.PowerOff, 6: wire.Boot}
	for name, c := range map[string]struct {
		config                               Config
		replies                              []reply
		faults                               faults
		calls, failure, reports, unexercised string
	}{
		"server exits":     {replies: []reply{{exit(0)}}, failure: "exited unasked with status 0"},
		"server panics":    {replies: []reply{{panics}}, failure: "panic: boom"},
		"server restarts":  {config: restarts, replies: []reply{{exit(1)}, {panics}}, calls: "boot@0 start@2 start@4"},
		"term":             {config: restarts, replies: []reply{nil, {exit(1)}}, faults: term, calls: "boot@0 term@1 start@6"},
		"term is ignored":  {faults: term, calls: "boot@0 term@1 kill@5 start@6", reports: "runs:2 status:137"},
		"term while down":  {config: restarts, replies: []reply{{exit(1)}}, faults: term, calls: "boot@0 start@6"},
		"kill while down":  {config: restarts, replies: []reply{{exit(1)}}, faults: faults{1: wire.KillProgram}},
		"panic after term": {replies: []reply{nil, {panics}}, faults: term, calls: "boot@0 term@1", failure: "panic: boom"},
		"exit after an upgrade": {
			replies: []reply{nil, {exit(0)}, {exit(1)}}, faults: term, calls: "boot@0 term@1 start@6", failure: "unasked",
		},
		"superseded timer": {
			replies: []reply{{{Kind: wire.Wake, Wait: 2 * time.Second, Tag: 1}, {Kind: wire.Wake, Wait: time.Second, Tag: 2}}},
			calls:   "boot@0 timer@1",
		},
		"once":              {config: once, replies: []reply{{exit(0)}}, faults: power, calls: "boot@0 off@5 idle@6"},
		"once, interrupted": {config: once, replies: []reply{nil, {exit(0)}}, faults: power, calls: "boot@0 off@5 boot@6"},
		"once, fails":       {config: once, replies: []reply{{exit(3)}}, faults: term, unexercised: "status 3"},
		"client hangs":      {config: once, reports: "idle:10 ok:0 runs:1 status:-1", unexercised: "never finished"},
		"client stays down": {config: once, faults: faults{0: wire.BootIdle}, calls: "idle@0", unexercised: "never ran"},
		"client panics":     {config: once, replies: []reply{{panics}}, failure: "panic: boom", unexercised: "status 2"},
		"client gets term": {
			config: once, replies: []reply{nil, {exit(0)}}, faults: term, calls: "boot@0 term@1 start@6", unexercised: "status 0",
		},
		"until success": {
			config:  Config{Client: &Client{Every: time.Second, Timeout: 2 * time.Second, UntilSuccess: true}},
			replies: []reply{{exit(1)}, nil, {exit(0)}}, calls: "boot@0 start@1 kill@3 start@4", reports: "idle:6 ok:1 runs:3",
		},
		"repeats": {
			config: repeats, replies: []reply{{out("a\n"), exit(0)}, {out("a\nb\na"), exit(0)}},
			calls: "boot@0 start@4 start@8", reports: "a:2 idle:6 ok:2 runs:3 status:0 streak:2",
		},
		"times out": {
			config: repeats, replies: []reply{{out("a\n"), exit(0)}},
			calls: "boot@0 start@4 kill@7", reports: "a:0 idle:10 ok:1 runs:2 status:137 streak:0",
		},
		"loses power": {
			config: repeats, replies: []reply{{out("a\n"), exit(0)}}, faults: faults{5: wire.PowerOff},
			calls: "boot@0 start@4 off@5", reports: "a:0 idle:10 ok:1 runs:2 status:137 streak:0",
		},
	} {
		t.Run(name, func(t *testing.T) {
			o := simulate(c.config, c.replies, c.faults)
			if want := cmp.Or(c.calls, "boot@0"); o.calls != want {
				t.Errorf("the child got %q, want %q", o.calls, want)
			}
			wantText(t, "failure", o.failure, c.failure)
			wantText(t, "unexercised", o.Unexercised(), c.unexercised)
			wantText(t, "reports", fmt.Sprint(o.LiveReports()), cmp.Or(c.reports, "runs"))
		})
	}
}

func TestOperations(t *testing.T) {
	for name, c := range map[string]struct {
		op               string
		result           *regexp.Regexp
		reply            reply
		returns, failure string
	}{
		"put":                {op: "put", reply: reply{out("OK\n"), exit(0)}, returns: `{"id":1}`},
		"failed put":         {op: "put", reply: reply{out("not found\ndiffers\n"), exit(1)}},
		"get":                {op: "get", reply: reply{out(" v"), errOut("warning\n"), out("1\n"), exit(0)}, returns: `:"v1"`},
		"empty":              {op: "get", reply: reply{out("\n"), exit(0)}, returns: `{"id":1}`},
		"binary":             {op: "get", reply: reply{out("\xff"), exit(0)}, returns: `"/w=="`},
		"missing":            {op: "get", reply: reply{out("x"), errOut("not found"), exit(1)}, returns: `{"id":1}`},
		"missing, then hung": {op: "get", reply: reply{errOut("not found\n")}},
		"result":             {op: "get", result: re(`=(\w+)$`), reply: reply{out("k=v\n"), exit(0)}, returns: `:"v"`},
		"unreadable result":  {op: "get", result: re(`=(\w+)$`), reply: reply{out("?"), exit(0)}, failure: "client.result"},
		"cas":                {op: "cas", reply: reply{exit(0)}, returns: ":true"},
		"mismatch":           {op: "cas", reply: reply{out("differs\n"), exit(1)}, returns: ":false"},
	} {
		t.Run(name, func(t *testing.T) {
			o := simulate(Config{Client: &Client{
				Timeout: time.Second, Result: c.result, Missing: re("not found"), Mismatch: re("differs"),
				Op: func(n int) []string { return []string{c.op, fmt.Sprint("k", n)} },
			}}, []reply{c.reply}, nil)
			wantText(t, "call", o.history[0], `["k1"]`)
			wantText(t, "return", strings.Join(o.history[1:], ""), c.returns)
			wantText(t, "failure", o.failure, c.failure)
		})
	}
}

func TestOutput(t *testing.T) {
	long := strings.Repeat(".", 5000)
	for name, c := range map[string]struct {
		reply        reply
		log          []string
		failure, err string
	}{
		"lines":              {reply: reply{out("a"), errOut("b\r\n\n"), out(" 0xc000012345\n")}, log: []string{"b", "a 0x…"}},
		"split match":        {reply: reply{errOut("B"), errOut("AD\nlater\n")}, log: []string{"BAD"}, failure: "never: BAD"},
		"no newline":         {reply: reply{out("BAD")}, failure: "never: BAD"},
		"the line goes on":   {reply: reply{out("error"), out("s: 0\n")}, log: []string{"errors: 0"}},
		"the line may go on": {reply: reply{out("error")}, err: "output.never"},
		"beyond the cut":     {reply: reply{out(long + "BAD\n")}, failure: "output.never"},
		"endless line":       {reply: slices.Repeat(reply{out(long)}, 1000), failure: "4 MiB", err: "4 MiB"},
	} {
		t.Run(name, func(t *testing.T) {
			o := simulate(Config{Never: re("BAD|^error$")}, []reply{c.reply}, nil)
			if c.log != nil && !slices.Equal(o.log, c.log) {
				t.Errorf("got the log %q, want %q", o.log, c.log)
			}
			wantText(t, "failure", o.failure, c.failure)
			wantText(t, "error", errorText(o.Err()), c.err)
		})
	}
}

func TestFullLogIsStillChecked(t *testing.T) {
	s := newSupervisor(Config{Never: re("BAD"), Count: map[string]*regexp.Regexp{"a": re("a")}}, nil)
	s.logged = maxLog
	s.output(stdout, []byte("a\na\na\nBAD\n"))
	var kinds []wire.ActionKind
	for _, a := range s.actions {
		kinds = append(kinds, a.Kind)
	}
	if !slices.Equal(kinds, []wire.ActionKind{wire.Note, wire.Log, wire.Fail}) || s.reports["a"] != 3 {
		t.Errorf("got the actions %v and the reports %v", s.actions, s.reports)
	}
}

var directives = []struct{ line, effect, failure string }{
	{line: "report lag 1.5", effect: "lag:1.5"},
	{line: `call 1 put "a b" 9007199254740993`, effect: `{"id":4294967297,"op":"put","args":["a b",9007199254740993]}`},
	{line: "return 1 [1, 2]", effect: `"result":[1,2]`},
	{line: "return 1", effect: `{"id":4294967297}`},
	{line: "fail 1", effect: `{"id":4294967297}`},
	{line: "report ok 1", failure: "another name"},
	{line: "report lag NaN", failure: "finite"},
	{line: "call 1 put k", failure: "JSON"},
	{line: "return 1 \"\xff\"", failure: "UTF-8"},
	{line: "call 1", failure: "allowed"},
	{line: "return 1 2 3", failure: "allowed"},
	{line: "fail 4294967296", failure: "allowed"},
}

func printDirective(line string) outcome {
	return simulate(Config{}, []reply{{out(directivePrefix + line + "\n")}}, nil)
}

func TestDirectives(t *testing.T) {
	for _, c := range directives {
		o := printDirective(c.line)
		wantText(t, c.line, o.failure, c.failure)
		wantText(t, c.line, fmt.Sprint(o.history, o.LiveReports()), cmp.Or(c.effect, "[] map[runs:1 status:-1]"))
	}
}

func TestCutDirectiveIsOnlyLogged(t *testing.T) {
	const cut = directivePrefix + "return 1 12"
	for _, plan := range []faults{{1: wire.KillProgram}, {1: wire.Signal}, {1: wire.PowerOff, 2: wire.BootIdle}} {
		o := simulate(Config{}, []reply{{out(cut)}, {exit(143)}}, plan)
		if o.history != nil || !slices.Contains(o.log, cut) {
			t.Errorf("%v: got the history %q and the log %q", plan, o.history, o.log)
		}
	}
}

func FuzzDirective(f *testing.F) {
	for _, c := range directives {
		f.Add(c.line)
	}
	f.Fuzz(func(t *testing.T, line string) {
		if o := printDirective(line); o.failure == "" && o.history == nil && len(o.LiveReports()) == 2 {
			t.Errorf("%q was silently ignored", line)
		}
	})
}
