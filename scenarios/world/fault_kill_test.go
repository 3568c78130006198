package world

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
)

func TestGracefulUpgrade(t *testing.T) {
	node := []sim.NodeID{1}
	term, crash := Kill{node, 5 * time.Millisecond}, Crash{node, trace.LoseNothing}
	words := map[mesh.CommandKind]string{mesh.TermProgram: "term", mesh.KillProgram: "kill", mesh.RestartProgram: "restart"}
	for _, test := range []struct {
		outages []Outage // the first is the upgrade
		want    string
	}{
		{[]Outage{span(10, 20, term)}, "10 term, 15 kill, 20 kill new, 20 restart new"},
		{[]Outage{span(10, 12, term)}, "10 term, 12 kill new, 12 restart new"},
		{[]Outage{span(10, 20, term), span(5, 30, crash)}, "30 boot new"},
		{[]Outage{span(10, 20, term), span(11, 17, crash)}, "10 term, 17 kill, 20 kill new, 20 restart new"},
		{[]Outage{span(10, 12, term), span(5, 30, Pause{node})}, "30 term new, 30 kill new, 30 restart new"},
		{[]Outage{span(10, 12, term), span(11, 30, Kill{Nodes: node})}, "10 term, 11 kill, 12 kill new, 30 restart new"},
		{[]Outage{span(10, 20, crash), span(2, 4, crash), span(30, 40, crash)}, "4 boot, 20 boot new, 40 boot new"},
	} {
		var w *World
		var got []string
		record := func(now clock.Time, in *mesh.Input, _ *mesh.Outbox) {
			what := "boot"
			if in.Command != nil {
				what = words[in.Command.Kind]
			}
			if now > 0 {
				got = append(got, strings.Join(append([]string{fmt.Sprint(int64(now / msec(1))), what}, w.CommandOf(1)...), " "))
			}
		}
		c, _ := line(2, time.Millisecond, map[int]func(NodeEnv) stepper{1: func(NodeEnv) stepper { return record }})
		all := faults(test.outages...)
		all[0].Command = []string{"new"}
		c.Sources = []Source{all}
		w = build(t, c)
		w.Run(msec(50))
		assert.Equal(t, test.want, strings.Join(got, ", "))
	}
}
