//go:build unix

package programtest

import (
	"fmt"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/program/starter"
	"meshsim/scenarios/run"
)

// BenchmarkQuestion measures what one question to a program in Python costs, in a run in
// which it gets a message every millisecond: the difference between a run with 20,001 and
// one with 1 message. cpu-µs is the time of both processes, wall-µs that of a clock.
// docs/code/use-other-languages.md has the results.
func BenchmarkQuestion(b *testing.B) {
	const questions = 20_000
	dir := b.TempDir()
	for _, f := range starter.Example("echo") {
		require.NoError(b, os.WriteFile(filepath.Join(dir, f.Name), []byte(f.Text), 0o666))
	}
	texts := map[string]string{
		"silent.py": "from meshnode import Node, run\nrun(Node)\n",
		"aio.py":    "import asyncio\nfrom meshaio import mesh\nasync def main():\n    while True:\n        await mesh.receive()\nasyncio.run(main())\n",
		"aioecho.py": "import asyncio\nfrom meshaio import mesh\nasync def main():\n    while True:\n        m = await mesh.receive()\n" +
			"        mesh.send(m.origin, 'ECHO', m.payload)\nasyncio.run(main())\n",
		"ws.py": "import asyncio, websockets\nasync def echo(c):\n    async for text in c:\n        await c.send(text)\n" +
			"async def main():\n    async with websockets.serve(echo, '', 80) as server:\n        await server.serve_forever()\nasyncio.run(main())\n",
	}
	for name, text := range texts {
		require.NoError(b, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666))
	}
	for _, c := range []struct{ name, exec string }{
		{"meshnode", `"python3", "silent.py"`},
		{"meshnode-reply", `"python3", "echo.py"`},
		{"meshaio", `"python3", "meshaio.py", "aio.py"`},
		{"meshaio-reply", `"python3", "meshaio.py", "aioecho.py"`},
		{"meshws-reply", `"python3", "meshaio.py", "ws.py"`},
	} {
		b.Run(c.name, func(b *testing.B) {
			var cpu, wall time.Duration
			for range b.N {
				cpu1, wall1 := cost(b, dir, c.exec, 1)
				cpu2, wall2 := cost(b, dir, c.exec, questions+1)
				if d := cpu2 - cpu1; cpu == 0 || d < cpu {
					cpu = d
				}
				if d := wall2 - wall1; wall == 0 || d < wall {
					wall = d
				}
			}
			b.ReportMetric(float64(cpu.Microseconds())/questions, "cpu-µs")
			b.ReportMetric(float64(wall.Microseconds())/questions, "wall-µs")
		})
	}
}

// cost returns what a run costs in which a program gets so many messages.
func cost(b *testing.B, dir, exec string, messages int) (cpu, wall time.Duration) {
	s, err := load.Bytes([]byte(fmt.Sprintf(`version = 5
name = "cost"
duration = "30s"
[topology]
kind = "line"
nodes = 2
[link]
latency = "1ms"
[[node]]
id = "n1"
exec = [%s]
mode = "app"
[[traffic]]
from = "n0"
to = "n1"
arrivals = "periodic"
interval = "1ms"
count = %d
`, exec, messages)), filepath.Join(dir, "cost.toml"))
	require.NoError(b, err)
	before, started := cpuTime(b), time.Now()
	r, err := run.Run(s, scenarios.Options{})
	require.NoError(b, err)
	require.Empty(b, r.Program)
	require.GreaterOrEqual(b, r.Metrics.Traffic.Delivered, int64(messages))
	return cpuTime(b) - before, time.Since(started)
}

// cpuTime returns the time that this process and the ended programs have used.
func cpuTime(b *testing.B) (sum time.Duration) {
	for _, who := range []int{syscall.RUSAGE_SELF, syscall.RUSAGE_CHILDREN} {
		var u syscall.Rusage
		require.NoError(b, syscall.Getrusage(who, &u))
		sum += time.Duration(u.Utime.Nano() + u.Stime.Nano())
	}
	return sum
}
