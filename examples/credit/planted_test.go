package main

import (
	"errors"
	"fmt"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"meshsim/meshtest"
	"meshsim/scenarios"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trust"
)

// buggy is credit with a bug in how it passes evidence on.
type buggy struct {
	credit
	bug func(credit, *trust.Evidence)
}

func (b buggy) Judge(e trust.Evidence) trust.Level {
	b.bug(b.credit, &e)
	return b.credit.Judge(e)
}

func TestLawsFindPlantedBugs(t *testing.T) {
	for want, bug := range map[string]func(credit, *trust.Evidence){
		"repeated truth":                    func(_ credit, e *trust.Evidence) { e.Repeated = e.Repeated && e.Kind != trust.Verified },
		"override":                          func(_ credit, e *trust.Evidence) { e.Repeated = e.Repeated || e.Kind == trust.Override },
		"about n|quorum|challenges|warning": func(_ credit, e *trust.Evidence) { e.Peer %= 10 }, // a voter or warner can collide too
		`\+ +handshake`: func(c credit, e *trust.Evidence) {
			if e.Kind == trust.Handshake {
				delete(c.balance, e.Peer)
			}
		},
	} {
		planted := scenarios.Options{NewTrust: func(world.NodeEnv) (trust.Model, error) {
			return buggy{credit{balance: map[sim.NodeID]int{}}, bug}, nil
		}}
		if report := failureOf(t, planted, rule); !regexp.MustCompile(want).MatchString(report) {
			t.Errorf("the report lacks %q:\n%s", want, report)
		}
	}
}

// Truths can pay for any number of lies.
func TestLawsFindTheWeaknessOfCredit(t *testing.T) {
	boastful := rule
	boastful.Promise = func(r meshtest.TrustRecord) error {
		if r.Lies >= 3 && r.Level != trust.Blocked {
			return errors.New("three lies block anyone")
		}
		return nil
	}
	if report := failureOf(t, options, boastful); !strings.Contains(report, "three lies block anyone") {
		t.Errorf("the promise isn't broken:\n%s", report)
	}
}

// recorder is a test that only records its failure.
type recorder struct {
	*testing.T
	text strings.Builder
}

func (r *recorder) Name() string                      { return "" }
func (r *recorder) Logf(format string, args ...any)   { fmt.Fprintf(&r.text, format, args...) }
func (r *recorder) Errorf(format string, args ...any) { r.Logf(format, args...) }
func (r *recorder) Fatal(args ...any)                 { r.Logf("%v", args); r.FailNow() }
func (r *recorder) FailNow()                          { runtime.Goexit() }
func (r *recorder) Failed() bool                      { return false }

func failureOf(t *testing.T, o scenarios.Options, rule meshtest.TrustRule) string {
	t.Chdir(t.TempDir()) // rapid saves failures
	r, done := &recorder{T: t}, make(chan struct{})
	go func() {
		defer close(done)
		meshtest.CheckTrust(r, o, rule)
	}()
	<-done
	return r.text.String()
}
