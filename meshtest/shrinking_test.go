package meshtest_test

import (
	"errors"
	"fmt"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/meshtest"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

const savedLine = "testdata/recorded/line.fail.toml"

func drawLine(t *rapid.T) *scenarios.Scenario {
	line := schema.Line{Nodes: rapid.Int64Range(2, 40).Draw(t, "nodes")}
	return &scenarios.Scenario{Name: "line", Duration: time.Second, Topology: schema.Topology{Kind: line}}
}

func ofLength(check func(nodes int64) error) meshtest.Property {
	return func(s *scenarios.Scenario) ([]trace.Sink, func(*scenarios.Result) error) {
		return nil, func(*scenarios.Result) error { return check(s.Topology.Kind.(schema.Line).Nodes) }
	}
}

func TestShrinkingKeepsTheFirstFailureAndSavesItFirst(t *testing.T) {
	testsize.FullOnly(t)
	for want, fail := range map[string]func(int64) error{
		"property: 5 is too long": func(nodes int64) error { return fmt.Errorf("%d is too long", nodes) },
		"property: panic: 5":      func(nodes int64) error { panic(nodes) },
	} {
		failed := false
		r := try(t, func(r *recorder) {
			meshtest.CheckProperty(r, scenarios.Options{}, drawLine, ofLength(func(nodes int64) error {
				if failed {
					assert.FileExists(t, savedLine)
				}
				switch {
				case nodes >= 5:
					failed = true
					return fail(nodes)
				case failed:
					return errors.New("another bug")
				}
				return nil
			}))
		})
		assert.Contains(t, r.log.String(), "the shrunk scenario fails: "+want)
		s, err := scenarios.Load(nil, savedLine)
		require.NoError(t, err)
		assert.Equal(t, want, s.Record.Failure)
		assert.Equal(t, time.Second, s.Duration, "only the draws shrink")
	}
}

// overdue is a test whose deadline passes with its first run.
type overdue struct {
	*recorder
	runs *int
}

func (t overdue) Deadline() (time.Time, bool) { return time.Unix(1, 0), *t.runs > 0 }

func TestShrinkingEndsAtTheDeadline(t *testing.T) {
	runs := 0
	r := try(t, func(r *recorder) {
		meshtest.Check(overdue{r, &runs}, scenarios.Options{}, drawLine, func(*scenarios.Result) error {
			runs++
			return errors.New("never true")
		})
	})
	assert.Equal(t, 1, runs)
	assert.FileExists(t, savedLine)
	assert.Contains(t, r.log.String(), "shrinking stopped early")
	assert.NotContains(t, r.log.String(), "flaky")
}

type oddlyNamed struct{ *recorder }

func (oddlyNamed) Name() string { return "T/a->b;c" }

func TestFolderCanBeUploaded(t *testing.T) {
	check := func(r *recorder) {
		meshtest.CheckProperty(oddlyNamed{r}, scenarios.Options{}, drawLine, ofLength(func(int64) error { return errors.New("no") }))
	}
	assert.Contains(t, try(t, check).log.String(), "meshsim keep 'testdata/T/a-%3Eb;c/line.fail.toml'")
	r := try(t, func(r *recorder) {
		require.NoError(r, os.MkdirAll("testdata/T/a->b;c", 0o777))
		require.NoError(r, os.WriteFile("testdata/T/a->b;c/old.kept.toml", []byte(twoHops), 0o666))
		check(r)
	})
	assert.Contains(t, r.log.String(), "old.kept.toml fails")
}
