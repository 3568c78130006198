package expect

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/trace"
)

func TestDropReasonsAreOptionalByTheirSubject(t *testing.T) {
	for _, r := range trace.Reasons() {
		assert.Contains(t, []Subject{"", Stores, Radios, MuteNodes, CheckedPaths}, Subject(r.Subject()), r)
	}
	table := NewTable(nil)
	always := len(table.Names)
	table.Include(func(_ string, of Subject) bool { return of == MuteNodes })
	assert.Subset(t, table.Names[always:], []string{"drops.mute", "traffic.lost_by.mute", "traffic.honest.lost_by.mute"})
	assert.NotContains(t, table.Names, "drops.collision")
	assert.Contains(t, table.Names, "drops.rate_limited")
}
