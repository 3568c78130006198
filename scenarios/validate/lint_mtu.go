package validate

import (
	"fmt"
	"slices"

	"meshsim/mesh/session"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
	"meshsim/sim"
)

// lintSizes warns about messages that are larger than the mtu of every link of their
// source.
func lintSizes(b *assemble.Builder, r *schema.Report, demands []assemble.Demand) {
	if isIntended(b.Scenario, "drops.mtu") {
		return
	}
	most := largestMTU(b.Mesh)
	if !slices.ContainsFunc(most, func(m int64) bool { return m > 0 }) {
		return
	}
	segment := assemble.SessionMTU(b.Scenario, b.Mesh)
	for i := range b.Scenario.Traffic {
		lintMTU(b, r, i, demands, most, segment)
	}
}

// lintMTU warns about an entry whose smallest messages are larger than the mtu of every
// outgoing link of some of their senders, unless sessions split them into segments that fit.
func lintMTU(b *assemble.Builder, r *schema.Report, entry int, demands []assemble.Demand, most []int64, segment int64) {
	t := &b.Scenario.Traffic[entry]
	least, flows, stuck, largest := leastSize(b, entry), 0, 0, int64(0)
	of, size, hint := "senders", int64(0), ""
	count := func(d *assemble.Demand, bytes int64, from sim.NodeID) {
		flows++
		limit, inSession := most[from], b.Scenario.Session.Enabled && d.To != nil
		if limit > 0 && bytes > limit && (!inSession || segment == 0 || segment > limit) {
			if inSession {
				hint = fmt.Sprintf("; sessions fragment messages only for links with an mtu of at least %d",
					max(b.Scenario.Session.MTU, session.MinMTU))
			}
			stuck++
			largest, size = max(largest, limit), max(size, bytes)
		}
	}
	for i := range demands {
		d := &demands[i]
		switch {
		case d.Entry != entry:
		case t.File != "":
			of = "flows"
			count(d, int64(d.Size), d.From[0])
		default:
			for _, s := range d.From {
				count(d, least, s)
			}
		}
	}
	if stuck == 0 {
		return
	}
	key, value, what := schema.ElementPath("traffic", entry)+".size", any(t.Size), fmt.Sprintf("messages of at least %d bytes", size)
	if t.File != "" {
		key, value, what = schema.ElementPath("traffic", entry)+".file", t.File, fmt.Sprintf("messages of up to %d bytes", size)
	}
	r.Lint("exceeds_mtu", key, value, "for %d of the %d %s of traffic %s, %s exceed the mtu of every outgoing link of the source, which is at most %d%s %s",
		stuck, flows, of, schema.Quote(t.Name), what, largest, hint, intendedHint("drops.mtu"))
}

// largestMTU returns for each node the largest mtu of its outgoing links; 0 if one of
// them has no limit, or if there are none.
func largestMTU(m *topology.Mesh) []int64 {
	most, any := make([]int64, len(m.Nodes)), make([]bool, len(m.Nodes))
	for i := range m.Links {
		l := &m.Links[i]
		most[l.From] = max(most[l.From], l.MTU)
		any[l.From] = any[l.From] || l.MTU == 0
	}
	for i := range most {
		if any[i] {
			most[i] = 0
		}
	}
	return most
}

// leastSize returns the smallest size that the messages of an entry can have.
func leastSize(b *assemble.Builder, i int) int64 {
	switch k := b.Scenario.Traffic[i].Size.Kind.(type) {
	case schema.FixedSize:
		return k.Bytes
	case schema.UniformSize:
		return k.Min
	case schema.EmpiricalSize:
		if drawn, ok := topology.MessageSize(b.Scenario, b.Scenario.NewReport(), i).(*world.EmpiricalSize); ok && drawn != nil {
			least := int64(schema.MaxSize)
			for _, size := range drawn.Values {
				least = min(least, size)
			}
			return least
		}
	}
	return 0
}

// narrowestLink returns the link with the smallest mtu, or nil if none has one.
func narrowestLink(m *topology.Mesh) (narrowest *topology.MeshLink) {
	for i := range m.Links {
		if l := &m.Links[i]; l.MTU > 0 && (narrowest == nil || l.MTU < narrowest.MTU) {
			narrowest = l
		}
	}
	return narrowest
}

// The most bytes that a chunk of memory adds to its records, and a record to its text and author.
const chunkOverhead, recordOverhead = 100, 68

// lintChunks warns about a link that drops the chunks with which shared memory catches up.
func lintChunks(b *assemble.Builder, r *schema.Report, demands []assemble.Demand) {
	s, link := b.Scenario, narrowestLink(b.Mesh)
	if link == nil || !schema.HasTraffic[schema.Reflections](s) || isIntended(s, "drops.mtu") {
		return
	}
	var record int64 // bytes of the largest
	for _, d := range demands {
		if _, writes := s.Traffic[d.Entry].Kind.(schema.Reflections); !writes {
			continue
		}
		text := int64(largestSize(b, &d))
		for _, author := range d.From {
			record = max(record, text+recordOverhead+int64(len(b.Mesh.Nodes[author].ID)))
		}
	}
	memory := s.SharedMemory()
	chunk := chunkOverhead + record // a chunk has only as many records as fit, but at least one
	if record == 0 || chunk <= link.MTU {
		return
	}
	r.Lint("large_chunks", "memory.chunk_size", memory.ChunkSize,
		"allows chunks of about %d bytes, but link %s has an mtu of %d, so missed records may never arrive; raise the mtu to %d %s",
		chunk, b.Mesh.LinkName(link), link.MTU, chunk, intendedHint("drops.mtu"))
}
