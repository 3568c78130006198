package cli

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

const partitionedLine = `version = 5
duration = "20s"
topology = { kind = "line", nodes = 4 }
link.latency = "1.000001ms"
routing.strategy = "link_state"
fault = [{ kind = "partition", at = "5s", groups = [["n3"], ["*"]] }]`

func TestExplainWritesTimesForPeople(t *testing.T) {
	scenario(t, "s.toml", partitionedLine)
	const command, nanoseconds = "explain s.toml --route n0 n3 --at 19.000000001s", `\d\.\d{7,}s +#`
	text := outputOf(t, exitPassed, command)
	assert.Contains(t, text, "at 19.000000001s ")
	assert.NotRegexp(t, nanoseconds, text)
	assert.Regexp(t, `cause: at \S+, n\d transmits it to n\d: 1.001ms on the link, due at \S+ \(#\d+\)`, text)
	assert.Regexp(t, nanoseconds, outputOf(t, exitPassed, command+" -v"))
	assert.Regexp(t, `due at \d+\.\d{7,}s \(#\d+\)`, outputOf(t, exitPassed, command+" --json"))
}
