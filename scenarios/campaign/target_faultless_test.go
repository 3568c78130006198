package campaign

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
)

func TestAPassWithoutFaultsSaysNothingAboutTheRunWithThem(t *testing.T) {
	const cut = `fault = [{ kind = "link_down", links = "n1-n2", at = "0s" }]`
	s := must(load.Bytes([]byte(cachedLine+"\n"+cut), "line.toml"))
	const faultless = true
	target, _ := arrivalTarget(s)
	assert.Empty(t, target.failing(s.Clone(), faultless))
	assert.NotEmpty(t, target.failing(s.Clone(), !faultless))
	assert.Equal(t, scenarios.Failed, target.outcome(s.Clone()).Verdict)
}
