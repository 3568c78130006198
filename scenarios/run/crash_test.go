package run_test

import (
	"testing"

	"meshsim/scenarios/run"

	"github.com/stretchr/testify/assert"
)

// The function that crashed is the user's last one before meshsim's or Go's. One that had
// returned is none.
func TestCrashInOwnCode(t *testing.T) {
	const (
		begin = "goroutine 1 [running]:\nruntime/debug.Stack()\n\tstack.go:26 +0x5e\npanic({0x1, 0x2})\n\tpanic.go:860 +0x13a\n"
		end   = "meshsim/scenarios/world.(*World).step(0x1)\n\tstep.go:80 +0x1\nmain.main()\n\t/home/me/main.go:9 +0x1\n"
		mine  = "main.(*node).Tell(0x1, 0x2)\n\t/home/me/node.go:63 +0x44\n"
	)
	for stack, want := range map[string]string{
		begin + mine + end: "main.(*node).Tell, /home/me/node.go:63",
		begin + "runtime.mapassign(0x1)\n\tmap.go:1 +0x1\nmeshsim/mesh.(*Outbox).Report(0x1)\n\tcustom.go:26 +0x1\n" + mine + end: "main.(*node).Tell, /home/me/node.go:63",
		begin + end: "",
		"":          "",
	} {
		assert.Equal(t, want, (&run.Crash{Stack: []byte(stack)}).Own(), stack)
	}
}
