package cli

// ballastBytes are allocated at the start and never touched, so they use no memory. The
// garbage collector runs when the heap has doubled: with the ballast first at 128 MB,
// instead of every few MB, where the heap of most runs stays.
const ballastBytes = 64 << 20

// prepareHeap returns the ballast, which the caller keeps alive.
func prepareHeap() []byte { return make([]byte, ballastBytes) }
