//go:build linux && amd64

package kernel

import (
	"bytes"
	"math/rand/v2"
	"testing"
)

// The model keeps two whole copies of a file: the one in memory and the one on the disk.
func TestRangeSyncsAgreeWithAModel(t *testing.T) {
	resized := func(b []byte, size int64) []byte { return append(bytes.Clone(b), make([]byte, size)...)[:size] }
	for seed := range uint64(500) {
		random, c := rand.New(rand.NewPCG(seed, 0)), newContent()
		var memory, disk []byte
		var truncations []int64
		for step := range byte(12) {
			from := random.Int64N(4 * pageSize)
			to := from + 1 + random.Int64N(pageSize)
			switch random.IntN(4) {
			case 0:
				c.truncate(from, stamp{})
				c.declareSize()
				memory, truncations = resized(memory, from), append(truncations, from)
			case 1:
				c.endSync(c.beginSync(span{from, to}))
				for ; len(truncations) > 0; truncations = truncations[1:] {
					disk = resized(disk, truncations[0])
				}
				if from, to = from/pageSize*pageSize, min(roundToPages(to), c.size); from < to {
					disk = resized(disk, max(to, int64(len(disk))))
					copy(disk[from:], memory[from:to])
				}
			default:
				c.truncate(max(c.size, to), stamp{})
				memory = resized(memory, c.size)
				copy(memory[from:], bytes.Repeat([]byte{step + 1}, int(to-from)))
				c.write(memory[from:to], from)
			}
		}
		fileOutcome{inode: &inode{content: c}, newSize: c.checkpoints[0].size, lost: []span{wholeFile}}.apply()
		got := make([]byte, c.size)
		c.read(got, 0)
		c.close()
		if !bytes.Equal(got, disk) {
			t.Fatalf("seed %d: the disk's %d bytes differ from the model's %d", seed, len(got), len(disk))
		}
	}
}
