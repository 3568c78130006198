package cireport

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAnnotationsAreEscaped(t *testing.T) {
	var out strings.Builder
	Annotate(&out, []Outcome{{File: "a,b.toml", Verdict: "failed", Note: "50% of a"}, {File: "good.toml", Passed: true}})
	assert.Equal(t, "::error file=a%2Cb.toml,line=1,title=meshsim%3A failed::50%25 of a\n", out.String())
	assert.Equal(t, "50%25 of a%0Ab", commandText.Replace("50% of a\nb"))
}
