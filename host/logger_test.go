package host

import (
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/scenarios/hosting/hostrun"
	"meshsim/trace"
)

func TestLoggerLines(t *testing.T) {
	var got []trace.LogLine
	log := newLogger(func(l trace.LogLine) { got = append(got, l) })
	log.Debug("started")
	log.With("term", 3).WithGroup("peer").Warn(`no "vote" level=x`, "name", "n 1", "time", time.Second)
	log.Log(t.Context(), slog.LevelError+2, "", "msg", "x")
	log.Info(fmt.Sprintf("at %p", &got), "pointer", new(int), "mask", "0xffff", "hash", "0x0123456789abcdef")
	log.Info(strings.Repeat("x", hostrun.MaxLogBytes+1))
	require.Equal(t, []trace.LogLine{
		{Level: "DEBUG", Message: "started"},
		{Level: "WARN", Message: `no "vote" level=x`, Attrs: `term=3 peer.name="n 1" peer.time=1s`},
		{Level: "ERROR+2", Attrs: "msg=x"},
		{Level: "INFO", Message: "at 0x…", Attrs: "pointer=0x… mask=0xffff hash=0x0123456789abcdef"},
		{Level: "INFO", Message: strings.Repeat("x", hostrun.MaxLogBytes) + "…"},
	}, got)
}

func TestLoggerKeepsAnyMessage(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		message := rapid.OneOf(rapid.String(), rapid.StringOf(rapid.RuneFrom([]rune("a \"'`=\\\n")))).Draw(t, "message")
		var got trace.LogLine
		newLogger(func(l trace.LogLine) { got = l }).Info(message, "k", "v")
		require.Equal(t, trace.LogLine{Level: "INFO", Message: message, Attrs: "k=v"}, got)
	})
}
