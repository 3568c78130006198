package history

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
)

// checkUntil checks 1,000 operations and then a last read. stop becomes true at the given poll,
// or never if that is 0.
func checkUntil(poll, lastRead int) (verdict, detail string, polls int) {
	var lines []string
	for i := range 500 {
		lines = append(lines, fmt.Sprintf(`call {"id":1,"op":"put","args":[%d]}`, i), `return {"id":1}`,
			`call {"id":1,"op":"get"}`, fmt.Sprintf(`return {"id":1,"result":%d}`, i))
	}
	lines = append(lines, `call {"id":1,"op":"get"}`, fmt.Sprintf(`return {"id":1,"result":%d}`, lastRead))
	c := newCheck(builtIn["register"], []string{"n0"})
	c.StopWhen(func() bool { polls++; return polls == poll })
	r := script(c, lines...)
	return r.Verdict, r.Detail, polls
}

func TestInterruptedCheckClaimsOnlyWhatItFound(t *testing.T) {
	const fresh, stale = 499, 7
	verdict, _, wholeSearch := checkUntil(0, fresh)
	assert.Equal(t, "passed", verdict)
	assert.Greater(t, wholeSearch, 1)

	for _, lastRead := range []int{fresh, stale} {
		verdict, detail, polls := checkUntil(1, lastRead)
		assert.Equal(t, "vacuous", verdict)
		assert.Equal(t, "undecided: the check was interrupted", detail)
		assert.Equal(t, 1, polls, "the search ends at once")
	}

	verdict, detail, polls := checkUntil(wholeSearch+2, stale) // during the bisection
	assert.Equal(t, "failed", verdict)
	assert.Contains(t, detail, "the search for the cause was interrupted")
	assert.Equal(t, wholeSearch+2, polls)
}
