//go:build full

package testsize

import "testing"

// If the tag were missing from the build information, all long tests would be skipped unnoticed.
func TestTagIsFound(t *testing.T) {
	if !Full || hasTag("ful") {
		t.Errorf("Full is %v, and hasTag(\"ful\") is %v", Full, hasTag("ful"))
	}
}
