package command

import (
	"testing"
	"time"

	"meshsim/scenarios/hosting/wire"
)

func TestRestartLoops(t *testing.T) {
	for name, c := range map[string]struct {
		exitsAfter []time.Duration
		survives   time.Duration
		failure    string
		faulty     bool
	}{
		"healthy":              {survives: 1},
		"only start":           {exitsAfter: []time.Duration{0}, failure: "every start"},
		"cut short by the end": {exitsAfter: []time.Duration{30, 30}, survives: 29, failure: "every start"},
		"irregular":            {exitsAfter: []time.Duration{30, 20}, survives: 25, failure: "every start"},
		"waits for a peer":     {exitsAfter: []time.Duration{30, 30}, survives: 31},
		"one late exit":        {exitsAfter: []time.Duration{50}, survives: 5, faulty: true},
		"slow loop":            {exitsAfter: []time.Duration{6}, survives: 3, failure: "every start"},
		"random delays":        {exitsAfter: []time.Duration{1, 20, 9}, survives: 25, failure: "every start"},
		"loop under faults":    {exitsAfter: []time.Duration{30, 30}, survives: 29, faulty: true, failure: "every start"},
		"recovers":             {exitsAfter: []time.Duration{50, 0, 0}, survives: 5, faulty: true},
	} {
		s := newSupervisor(Config{FaultBegins: func(_, _ time.Duration) bool { return c.faulty }}, nil)
		s.now = func() time.Duration { return 0 }
		for _, uptime := range c.exitsAfter {
			s.serving = &serverRun{since: -uptime}
			s.serverEnded(true)
		}
		s.serving = &serverRun{since: -c.survives}
		wantText(t, name, (&Host{supervisor: s}).StartsOf("").Failure(), c.failure)
	}
}

func TestServerWarnings(t *testing.T) {
	term := faults{1: wire.Signal, 5: wire.KillProgram, 6: wire.RestartProgram}
	for name, c := range map[string]struct {
		replies []reply
		faults  faults
		want    string
	}{
		"clean stop":  {[]reply{nil, {exit(0)}}, term, ""},
		"no handler":  {[]reply{nil, {exit(143)}}, term, ""},
		"plain kill":  {nil, faults{5: wire.KillProgram}, ""},
		"failed stop": {[]reply{nil, {errOut("no flush"), exit(1)}}, term, `status 1 after printing "no flush"`},
		"hung stop":   {nil, term, "still ran 4s after SIGTERM"},
		"handler":     {[]reply{{errOut("12:00 http: panic serving a: nil map\n")}}, nil, "nil map"},
	} {
		wantText(t, name, simulate(Config{}, c.replies, c.faults).notes, c.want)
	}
}

func TestLastWordsStayOutOfTheFirstLine(t *testing.T) {
	o := simulate(Config{}, []reply{{errOut("no key\x1b"), exit(1)}}, nil)
	wantText(t, "failure", o.failure, "client or restart\n"+`its last line was "no key\x1b"`)
}
