package overlay

import _ "embed"

var (
	//go:embed shared.go.txt
	sharedSource string
	//go:embed shared_queue.go.txt
	sharedQueueSource string
)

// sharedEdits make package initializers repeatable, and let hosts use the goroutines and timers that they
// start. shared.go.txt explains how.
var sharedEdits = []edit{
	{"runtime/runtime2.go", 1, "\tbubble  *synctestBubble\n",
		"$0simShared, simFixedMaps bool\nsimRandom uint64\nsimSince int64\nsimLocks int32\nsimSender *SimProcess\n"},
	{"runtime/proc.go", 1, "\tlast := lastmoduledatap ", "simBeginInit()\n$0"},
	{"runtime/proc.go", 1, "\tinittrace.active = false\n", "simEndInit()\n$0"},
	{"runtime/proc.go", 1, "\t\tnewg.bubble = callergp.bubble\n", "$0simInherit(newg, callergp)\n"},
	{"runtime/proc.go", 1, "\t\tif mainStarted {\n\t\t\twakep()\n\t\t}\n\t})\n", "$0if gp == simInit.main.ptr() { simSettle() }\n"},

	// Times that an initializer stores can be compared with those of hosts, and with those of main.
	{"runtime/time.go", 1, "\treturn time_now()\n", "sec, nsec, mono = time_now()\nreturn sec, nsec, mono + simInit.shift\n"},
	{"time/time.go", 2, "&& !runtimeIsBubbled() {", "&& false {"},

	// A shared timer waits in a heap that survives its host.
	{"runtime/time.go", 1, "type timer struct {", "$0\nsimShared bool"},
	{"runtime/time.go", 1, "type timers struct {", "$0\nsim *SimProcess"},
	{"runtime/time.go", 2, "t.isFake = true\n", "$0simMarkTimer(&t.simShared)\n"},
	{"runtime/time.go", 1, "\t\tts = &bubble.timers\n", "ts = simHeapFor(t, bubble)\n"},
	{"runtime/time.go", 2, "\t\tbubble := getg().bubble\n", "bubble := simBubbleFor(t)\n"},
	{"runtime/time.go", 1, "now = getg().bubble.now", "now = simBubbleFor(t).now"},
	{"runtime/time.go", 2, "t.isFake && getg().bubble == nil", "$0 && !t.simShared"},
	{"runtime/time.go", 1, "\t\tgp.bubble = bubble\n", "$0gp.simShared = t.simShared\n"},
	{"runtime/time.go", 1, "\t\t\tt.ts.updateMinWhenModified(when)\n", "$0simDisturb(t.ts.sim)\n"},
	{"runtime/time.go", 1, "\t\tt.state &^= timerZombie\n\t\tt.ts.zombies.Add(-1)\n", "$0simDisturb(t.ts.sim)\n"},

	// A shared worker follows the sender of a queued job.
	{"runtime/chan.go", 1, "type hchan struct {", "$0\nsimSenders *simSenders"},
	{"runtime/chan.go", 1, "\tc.dataqsiz = uint(size)\n", "$0simNewChan(c)\n"},
	{"runtime/chan.go", 1, "c.sendx++", "simSent(c)\n$0"},
	{"runtime/select.go", 1, "c.sendx++", "simSent(c)\n$0"},
	{"runtime/chan.go", 1, "\t\ttypedmemclr(c.elemtype, qp)\n", "$0simTaken(c)\n"},
	{"runtime/select.go", 1, "c.recvx++", "simTaken(c)\n$0"},
	{"runtime/chan.go", 1, "\tif c.dataqsiz == 0 {\n\t\tif raceenabled {\n\t\t\tracesync(c, sg)\n\t\t}\n\t\tif ep != nil",
		"simTakenWhileWaiting(c, sg.g)\n$0"},
	{"runtime/chan.go", 2, "chanrecv(c, elem, true)\n", "$0simSynced()\n"},
	{"runtime/chan.go", 2, "\treturn chanrecv(c, elem, ", "defer simFollowSender()\n$0"},
	{"runtime/select.go", 1, "\treturn casi, recvOK", "simSynced()\n$0"},

	// Channels, condition variables and wait groups may connect hosts with shared goroutines and each other.
	{"runtime/chan.go", 5, "getg().bubble != c.bubble", "simApart(c.bubble)"},
	{"runtime/select.go", 1, "getg().bubble != cas.c.bubble", "simApart(cas.c.bubble)"},
	{"runtime/sema.go", 2, "getg().bubble != s.g.bubble", "simApart(s.g.bubble)"},
	{"runtime/time.go", 1, "getg().bubble != c.bubble", "simApart(c.bubble)"},
	{"runtime/time.go", 1, "c.bubble != getg().bubble", "simApart(c.bubble)"},
	{"runtime/synctest.go", 1, "func synctest_isInBubble() bool {", "$0\nif simOwns(getg().bubble) { return false }"},
}
