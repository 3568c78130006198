package topology

import (
	"meshsim/clock"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/sim"
)

var flowColumns = []column{
	{Name: "source", Also: []string{"src", "from"}, Required: true}, {Name: "destination", Also: []string{"target", "dst", "dest", "to"}, Required: true},
	{Name: "start"}, {Name: "interval"}, {Name: "size"}, {Name: "count"},
}

// Flows reads the flow file of traffic entry i: one flow a row. It returns nil
// for an entry without a file.
func Flows(s *schema.Scenario, m *Mesh, i int) ([]world.Flow, error) {
	r := s.NewReport()
	flows := ReadFlows(s.WithDefaults(), r, m, i)
	_, err := r.Result()
	return flows, err
}

func ReadFlows(s *schema.Scenario, r *schema.Report, m *Mesh, i int) (flows []world.Flow) {
	file := s.Traffic[i].File
	if file == "" {
		return nil
	}
	key := schema.ElementPath("traffic", i) + ".file"
	size := schema.UsualSize()
	late, before := 0, r.ErrorCount()
	eachRow(s, r, key, file, flowColumns, func(row *csvRow) {
		flow := world.Flow{Source: row.node("source", m), Size: size}
		if row.text("destination") == schema.Everyone {
			flow.Destination = sim.Everyone
		} else {
			flow.Destination = row.node("destination", m)
		}
		var start, interval schema.Duration
		count := int64(1)
		row.duration("start", &start)
		row.duration("interval", &interval)
		row.integer("size", &flow.Size, 0, schema.MaxSize)
		row.integer("count", &count, 1, 1<<53)
		switch {
		case row.bad:
			return
		case flow.Source == flow.Destination:
			row.problem("destination", "is the same as the source")
		case count > 1 && interval == 0:
			row.problem("interval", "is required if count is above 1")
		}
		flow.Start, flow.Interval, flow.Count = clock.Time(start), interval, uint64(count)
		if start > s.Duration {
			late++
		}
		flows = append(flows, flow)
	})
	if len(flows) == 0 && r.ErrorCount() == before && !m.NodesOpen && !r.Touches("files") {
		r.Warn(key, file, "has no rows, so nothing is sent")
	}
	if late > 0 && !r.Touches("duration") {
		r.Warn(key, file, "%d of %d flows start after the end of the run (%s)", late, len(flows), schema.FormatDuration(s.Duration))
	}
	return flows
}

// node reads the id of a node of the mesh.
func (row *csvRow) node(column string, m *Mesh) sim.NodeID {
	id := row.id(column)
	n, ok := m.Lookup(id)
	if !ok { // a scenario may give a node a number as its id
		n, ok = m.Lookup(row.text(column))
	}
	switch {
	case ok || CheckID(id) != "":
	case m.NodesOpen:
		row.bad = true // it can't be told
	default:
		row.problem(column, "is not a node%s", m.Suggest(id))
	}
	return n
}
