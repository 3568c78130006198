package observe

import (
	"encoding/binary"
	"reflect"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/sim"
	"meshsim/trace"
)

func TestCopySetAgainstMap(t *testing.T) {
	// Few home slots, at both ends of every table, and many hashes for each.
	hash := rapid.Custom(func(t *rapid.T) uint64 {
		return rapid.SampledFrom([]uint64{0, 1, 2, 1<<20 - 2, 1<<20 - 1}).Draw(t, "home") | rapid.Uint64Range(0, 15).Draw(t, "other")<<20
	})
	rapid.Check(t, func(t *rapid.T) {
		set, model := newCopySet(), map[uint64]int32{}
		for range rapid.IntRange(0, 300).Draw(t, "steps") {
			h := hash.Draw(t, "hash")
			if rapid.Bool().Draw(t, "add") {
				n := rapid.Int32Range(1, 3).Draw(t, "n")
				set.add(h, n)
				model[h] += n
				continue
			}
			if h%2 == 0 {
				require.Equal(t, model[h] > 0, set.has(h))
			}
			require.Equal(t, model[h] > 0, set.remove(h))
			model[h] = max(model[h]-1, 0)
		}
		for h, n := range model {
			for range n {
				require.True(t, set.remove(h))
			}
			require.False(t, set.remove(h))
		}
		require.Zero(t, set.table.used)
	})
}

// collidingIDs returns pairs of ids with the same hash in the index, and others: some
// whose home slots are at the ends of a small table, and one whose hash is 0.
func collidingIDs() (same, others []trace.EnvelopeID) {
	const smallTable = 64
	others = make([]trace.EnvelopeID, 1)
	binary.LittleEndian.PutUint64(others[0][:], 0xa0761d6478bd642f) // cancels the hash's salt
	byHash := map[uint32]trace.EnvelopeID{}
	twins, ends := 0, 0
	for n := uint64(1); twins < 4 || ends < 40; n++ {
		var id trace.EnvelopeID
		binary.LittleEndian.PutUint64(id[4:], n*0x9e3779b97f4a7c15) // scattered
		hash := uint32(id.Hash())
		if first, ok := byHash[hash]; ok && twins < 4 {
			same, twins = append(same, first, id), twins+1
		}
		byHash[hash] = id
		if home := hash % smallTable; ends < 40 && (home <= 1 || home == smallTable-1) {
			others, ends = append(others, id), ends+1
		}
	}
	return same, others
}

func TestRecordTableAgainstMap(t *testing.T) {
	same, others := collidingIDs()
	require.Zero(t, others[0].Hash())
	all := slices.Concat(same, others)
	rapid.Check(t, func(t *rapid.T) {
		ids := rapid.SampledFrom([][]trace.EnvelopeID{same[:4], all}).Draw(t, "ids")
		keep := rapid.IntRange(1, len(ids)).Draw(t, "keep")
		table := newRecordTable(4, keep)
		known, closed := map[trace.EnvelopeID]int32{}, []trace.EnvelopeID{}
		stored := map[trace.EnvelopeID]uint64{} // a value kept in the account of each id
		for range rapid.IntRange(0, 200).Draw(t, "steps") {
			id := rapid.SampledFrom(ids).Draw(t, "id")
			isOpen, wasKnown := known[id]
			i, found := rapid.Int32Range(-1, 5).Draw(t, "hint"), true
			if table.hinted(&id, i) == nil {
				i, found = table.find(&id)
			}
			r := &table.records[i]
			require.Equal(t, wasKnown, found)
			require.Equal(t, id, r.id)
			require.Equal(t, isOpen, r.open)
			if wasKnown {
				require.Equal(t, stored[id], r.consumed)
			}

			r.consumed = rapid.Uint64().Draw(t, "taken")
			stored[id] = r.consumed
			r.open = rapid.Int32Range(0, 1).Draw(t, "open")
			table.relocate(i)
			known[id] = r.open
			if i := slices.Index(closed, id); i >= 0 && r.open > 0 {
				closed = slices.Delete(closed, i, i+1)
			} else if i < 0 && r.open == 0 {
				closed = append(closed, id)
			}
			if len(closed) > keep {
				delete(known, closed[0])
				closed = closed[1:]
			}
			require.Equal(t, len(known), int(table.places)-len(table.freePlaces))
			require.Equal(t, len(closed), table.pastCount)
		}
		table.reindex()
		require.Equal(t, int64(len(known)), reflect.ValueOf(table.known).FieldByName("used").Int(), "forgotten ids are not indexed again")
	})
}

func TestMarkSetAgainstMap(t *testing.T) {
	const marks = 200
	rapid.Check(t, func(t *rapid.T) {
		pool := trace.NewSetPool(marks)
		var set markSet
		for range 3 { // bit sets are reused in the next round
			model := map[mark]bool{}
			last := rapid.SampledFrom([]int32{15, marks - 1}).Draw(t, "last")
			for _, draw := range rapid.SliceOfN(rapid.Int32Range(0, last), 30, 100).Draw(t, "marks") {
				m := mark(draw)
				if rapid.IntRange(0, 4).Draw(t, "remove") == 0 {
					set.remove(m, &pool)
					delete(model, m)
					continue
				}
				isNew := set.addFast(m) || set.add(m, &pool)
				require.Equal(t, !model[m], isNew)
				model[m] = true
			}
			set.clear(&pool)
		}
		require.Equal(t, new(trace.NewSetPool(marks)).Lend(), pool.Lend(), "the first set is free again, and no other was needed")
	})
}

func TestRecordTableHasRoomForAllMarks(t *testing.T) {
	for _, nodes := range []int{1, 32, 33, 64, 100} {
		table := newRecordTable(nodes, 1)
		var set markSet
		for node := range sim.NodeID(nodes) {
			assert.True(t, set.add(processedAt(node), &table.sets))
			assert.True(t, set.add(deliveredAt(node), &table.sets))
		}
	}
}

// TestRecordTableGrows fills more than one chunk of past records, and reopens some of
// them.
func TestRecordTableGrows(t *testing.T) {
	const ids = 3 * pastChunk
	table := newRecordTable(1, ids)
	id := func(n uint64) *trace.EnvelopeID {
		var id trace.EnvelopeID
		binary.LittleEndian.PutUint64(id[:], n)
		return &id
	}
	for n := range uint64(ids) {
		i, known := table.find(id(n))
		r := &table.records[i]
		assert.False(t, known)
		r.consumed = n
		table.relocate(i)
	}
	for n := range uint64(ids) {
		i, known := table.find(id(n))
		r := &table.records[i]
		assert.True(t, known)
		assert.Equal(t, n, r.consumed)
		r.open = int32(n % 2)
		table.relocate(i)
	}
	assert.Equal(t, ids/2, table.pastCount)
	assert.Equal(t, ids/2, table.opened)
	assert.EqualValues(t, ids, int(table.places)-len(table.freePlaces))
	assert.LessOrEqual(t, len(table.records), ids/2+1, "records are used again")
}

// TestBitSetsAreReused processes many envelopes in succession, each at more nodes than
// fit in the list.
func TestBitSetsAreReused(t *testing.T) {
	const nodes = 20
	table := newRecordTable(nodes, 1)
	for n := range byte(100) {
		i, _ := table.find(&trace.EnvelopeID{n})
		r := &table.records[i]
		for node := range sim.NodeID(nodes) {
			assert.True(t, r.marks.add(processedAt(node), &table.sets))
		}
		table.relocate(i)
	}
	assert.LessOrEqual(t, reflect.ValueOf(table.sets).FieldByName("sets").Len(), 3)
}

func TestCopyTableShrinksAfterABurst(t *testing.T) {
	const burst = 4 * cachedSlots
	table := newCopySet().table
	for i := range uint64(burst) {
		table.add(trace.HashCopy(i+1, 0, 0), 1)
	}
	for i := range uint64(burst) {
		require.True(t, table.remove(trace.HashCopy(i+1, 0, 0)), "copy %d", i)
	}
	require.LessOrEqual(t, len(table.slots), cachedSlots)
}
