//go:build full

package main

import (
	"flag"
	"fmt"
	"runtime"
	"strings"
	"testing"

	"meshsim/meshtest"
	"meshsim/scenarios"
)

// recorder is a test that only records its failure.
type recorder struct {
	*testing.T
	failure string
}

func (*recorder) FailNow()                            { runtime.Goexit() }
func (r *recorder) Failed() bool                      { return r.failure != "" }
func (r *recorder) Errorf(format string, args ...any) { r.failure += fmt.Sprintf(format, args...) }

// The fourth mistake only delays messages, so it needs the tighter deadline of a scenario.
func TestCheckRoutingFindsTheLoops(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, value := range map[string]string{"rapid.seed": "1", "rapid.shrinktime": "0s"} {
		defer flag.Set(name, flag.Lookup(name).Value.String())
		if err := flag.Set(name, value); err != nil {
			t.Fatal(err)
		}
	}
	for _, m := range []mistake{rebootForgets, noIncrement, rerrCopies} {
		t.Run(string(m), func(t *testing.T) {
			r, done := &recorder{T: t}, make(chan struct{})
			go func() {
				defer close(done)
				meshtest.CheckRouting(r, options, meshtest.Promise{Configure: func(s *scenarios.Scenario) {
					s.NodeDefaults.Params = map[string]any{"mistake": string(m)}
				}})
			}()
			<-done
			if !strings.Contains(r.failure, "loop_free") {
				t.Errorf("got the failure %q, want a loop", r.failure)
			}
		})
	}
}
