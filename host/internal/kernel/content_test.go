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
			if random.IntN(6) == 0 {
				c.writers = 1 - c.writers
				if c.writers > 0 {
					c.descriptor()
					c.saveAll()
				}
			}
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
				if c.writers > 0 && random.IntN(4) > 0 {
					c.put(memory[from:to], from) // a store through the mapping
				} else {
					c.write(memory[from:to], from)
				}
			}
		}
		f := (&inode{content: c}).drawOutcome(random)
		f.newSize, f.shrinks, f.lost = c.checkpoints[0].size, false, []span{wholeFile}
		f.apply()
		got := make([]byte, c.size)
		c.read(got, 0)
		c.close()
		if !bytes.Equal(got, disk) {
			t.Fatalf("seed %d: the disk's %d bytes differ from the model's %d", seed, len(got), len(disk))
		}
	}
}

func TestHolesOfAMappedFileAreNotCopied(t *testing.T) {
	c := newContent()
	defer c.close()
	c.truncate(128<<20, stamp{})
	c.write([]byte("x"), 64<<20)
	c.descriptor()
	c.writers++
	c.endSync(c.beginSync(wholeFile))
	if n := len(c.checkpoints[0].pages); n != 1 {
		t.Errorf("a sync copied %d pages, want 1", n)
	}
}
