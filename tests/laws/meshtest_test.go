//go:build full

package laws

import (
	"flag"
	"fmt"
	"os"
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/meshtest"
	"meshsim/scenarios"
	"meshsim/trace"
)

// TestMeshtestAgrees checks that a user's Go test fails unless its scenario passes. Warnings don't fail it.
func TestMeshtestAgrees(t *testing.T) {
	guides := printedJobs(t)
	t.Chdir(t.TempDir()) // meshtest saves failures there
	rapid.Check(t, func(attempt *rapid.T) {
		j := drawAnyJob(attempt, guides)
		s, file := j.scenario(attempt), newFolder(attempt, j).write(j)
		user := &userTest{TB: t}
		way := pick(attempt, "way", "Check", "Fuzz")
		if s.Fuzz != nil { // Fuzz would add faults
			way = "Check"
		}
		user.run(func() {
			if way == "Fuzz" {
				meshtest.Fuzz(user, file, 1, j.options())
				return
			}
			defer setFlag(t, "rapid.checks", "1")()
			meshtest.CheckProperty(user, j.options(), func(*rapid.T) *scenarios.Scenario { return (*scenarios.Scenario)(s) }, noProperty)
		})
		require.NoError(attempt, os.RemoveAll("testdata"))
		if want := j.outcome(attempt); user.Failed() != (want.verdict != scenarios.Passed) {
			violation{"meshtest." + way, j, j, want, fmt.Sprintf("a test with the errors %q", user.errors)}.report(attempt)
		}
	})
}

func noProperty(*scenarios.Scenario) ([]trace.Sink, func(*scenarios.Result) error) { return nil, nil }

// setFlag changes a flag, and returns the function that restores it.
func setFlag(t *testing.T, name, value string) (restore func()) {
	old := flag.Lookup(name).Value.String()
	require.NoError(t, flag.Set(name, value))
	return func() { require.NoError(t, flag.Set(name, old)) }
}

// userTest stands for a user's test. It records its errors, which don't fail the real test.
type userTest struct {
	testing.TB
	errors []string
}

// run calls the body in a goroutine of its own, which FailNow can end.
func (u *userTest) run(body func()) {
	done := make(chan struct{})
	go func() {
		defer close(done)
		body()
	}()
	<-done
}

func (u *userTest) Log(...any)                        {}
func (u *userTest) Logf(string, ...any)               {}
func (u *userTest) Failed() bool                      { return len(u.errors) > 0 }
func (u *userTest) Fail()                             { u.Error("failed") }
func (u *userTest) Error(args ...any)                 { u.errors = append(u.errors, fmt.Sprint(args...)) }
func (u *userTest) Errorf(format string, args ...any) { u.Error(fmt.Sprintf(format, args...)) }
func (u *userTest) Fatalf(format string, args ...any) { u.Fatal(fmt.Sprintf(format, args...)) }
func (u *userTest) FailNow()                          { u.Fatal("failed") }

func (u *userTest) Fatal(args ...any) {
	u.Error(args...)
	runtime.Goexit()
}
