package cli

import "time"

// ballastBytes are allocated at the start and never touched, so they use no memory. The
// garbage collector runs when the heap has doubled: with the ballast first at 128 MB,
// instead of every few MB, where the heap of most runs stays.
const ballastBytes = 64 << 20

// shortCommand is the time within which most commands end. They would gain less by huge pages
// than it takes to get them.
const shortCommand = 20 * time.Millisecond

// prepareHeap makes the heap of this process suit runs. The caller keeps the ballast alive.
func prepareHeap() (ballast []byte) {
	ballast = make([]byte, ballastBytes)
	time.AfterFunc(shortCommand, askForHugePages)
	return ballast
}
