package report

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"meshsim/internal/text/human"
	"meshsim/internal/text/scale"
	"meshsim/sim"
	"meshsim/trace"
)

// table is rows that a reader with scripts can sort. The worst come first.
type table struct {
	ID      string
	Caption string
	Columns []column
	Rows    []row
	First   int // rows that are shown before somebody asks for all; 0: all
}

type column struct {
	Title string
	Sorts bool // by number; the first column by name
}

type row struct {
	Name  string
	Label string // what people call it
	Aside string // what makes it special
	Cells []cell
}

// cell is a text, a number to sort by with its text, or a sparkline.
type cell struct {
	Text  string
	Value *float64
	Spark *plot
}

func number(n int64) cell { return valued(float64(n), human.Count(n)) }

func share(part, of int64) cell { return valued(float64(part)/max(float64(of), 1), percent(part, of)) }

func span(ns int64) cell {
	if ns == 0 {
		return valued(0, "–")
	}
	return valued(float64(ns), lasting(ns))
}

func percentileCell(s trace.LatencySummary, percent, ns int64) cell {
	if s.Count+s.Censored == 0 {
		return span(0)
	}
	return valued(float64(ns), percentileText(s, percent, ns))
}

func valued(v float64, text string) cell { return cell{Text: text, Value: &v} }

const (
	mostRows  = 200 // of a table
	firstRows = 12
)

// newTable cuts the rows to what can be read, and says so.
func newTable(id, caption string, titles []string, rows []row) *table {
	t := &table{ID: id, Caption: caption, Rows: rows}
	if len(rows) == 0 {
		return nil
	}
	if left := len(rows) - mostRows; left > 0 {
		t.Caption += "; " + human.Count(int64(left)) + " more rows omitted"
		t.Rows = rows[:mostRows]
	}
	if len(t.Rows) > firstRows+2 {
		t.First = firstRows
	}
	for i, title := range titles {
		t.Columns = append(t.Columns, column{title, i == 0 || rows[0].Cells[i-1].Value != nil})
	}
	return t
}

// without drops the columns, but for the first few, in which nothing has a value.
func (t *table) without(kept int) *table {
	if t == nil {
		return nil
	}
	for i := len(t.Columns) - 2; i >= kept; i-- {
		empty := !slices.ContainsFunc(t.Rows, func(r row) bool {
			c := r.Cells[i]
			return c.Spark != nil || c.Value != nil && *c.Value != 0 || c.Value == nil && c.Text != ""
		})
		if empty {
			t.Columns = slices.Delete(t.Columns, i+1, i+2)
			for k := range t.Rows {
				t.Rows[k].Cells = slices.Delete(t.Rows[k].Cells, i, i+1)
			}
		}
	}
	return t
}

// sorted lists 0 … n−1 by a comparison.
func sorted[I ~int | ~int32](n int, compare func(a, b I) int) []I {
	all := make([]I, n)
	for i := range all {
		all[i] = I(i)
	}
	slices.SortStableFunc(all, compare)
	return all
}

func (r *Run) flowTable() *table {
	if len(r.messages.order) < 2 {
		return nil
	}
	var rows []row
	for _, f := range r.messages.order {
		s := r.trafficOf(f)
		rows = append(rows, row{Name: f.name, Cells: []cell{
			number(decided(s)), share(s.Delivered, decided(s)), number(s.InFlight - s.Undecided),
			percentileCell(s.LatencyNS, 50, s.LatencyNS.P50), percentileCell(s.LatencyNS, 95, s.LatencyNS.P95),
			{Spark: sparkline(f.got, f.due.minus(f.got))},
		}})
	}
	slices.SortStableFunc(rows, func(a, b row) int { return cmp.Compare(*a.Cells[1].Value, *b.Cells[1].Value) })
	titles := []string{"Flow", "Expected", "Delivered", "Overdue", "p50 latency", "p95 latency", "Over time"}
	return newTable("flows", "Messages by traffic entry, lowest delivery ratio first; lost messages have no latency", titles, rows).without(2)
}

// byLoss lists the links, those that lost most first.
func (r *Run) byLoss() []int {
	l := r.links.all
	return sorted(len(l), func(a, b int) int {
		return cmp.Or(cmp.Compare(l[b].lost, l[a].lost), cmp.Compare(l[b].carried, l[a].carried))
	})
}

func (r *Run) linkTable() *table {
	var rows []row
	for _, i := range r.byLoss()[:min(len(r.links.all), mostRows+1)] {
		one := &r.links.all[i]
		busy, wait := r.details(i)
		cells := []cell{number(one.lost), share(one.lost, one.offered), number(one.carried), valued(float64(busy), "–"), span(wait), valued(0, "")}
		if r.channel != nil {
			cells[5] = r.weakestLevel(i)
		}
		if busy > 0 {
			cells[3].Text = percent(busy, int64(r.mesh.Duration-r.mesh.From))
		}
		if r.links.drawn {
			cells = append(cells, cell{Spark: sparkline(one.offer.minus(one.gone).halved(), one.gone.halved())})
		} else {
			cells = append(cells, cell{})
		}
		rows = append(rows, row{Name: r.linkName(i), Cells: cells})
	}
	caption := "Packets per link, most losses first"
	if len(r.links.all) > 0 && r.links.all[r.byLoss()[0]].lost == 0 {
		caption = "Packets per link, busiest first"
	}
	if len(r.links.all) > mostRows {
		caption += fmt.Sprintf("; %s links in total", human.Count(int64(len(r.links.all))))
		rows = rows[:mostRows]
	}
	return newTable("links", caption, []string{"Link", "Lost", "Loss ratio", "Carried", "Utilisation", "Max queueing delay", "Weakest level", "Over time"}, rows).without(3)
}

// details are how long a link was busy, in its busier direction, and its longest wait.
func (r *Run) details(i int) (busy, wait int64) {
	a, b := r.mesh.Names[r.mesh.Links[i][0]], r.mesh.Names[r.mesh.Links[i][1]]
	for _, name := range []string{a + "->" + b, b + "->" + a} {
		d := r.Metrics.Links.By[name]
		busy, wait = max(busy, d.BusyNS), max(wait, d.WaitMaxNS)
	}
	return busy, wait
}

func (r *Run) nodeTable() *table {
	trustedBy, blockedBy := r.judged()
	all := r.nodes.all
	asides := r.asides()
	order := sorted(len(all), func(a, b int) int {
		return cmp.Or(cmp.Compare(all[b].dropped, all[a].dropped), r.Compare(r.mesh.Names[a], r.mesh.Names[b]))
	})
	var rows []row
	for _, i := range order {
		one := &all[i]
		cells := []cell{number(one.dropped), number(one.sent), number(one.arrived), number(one.received), number(one.passedOn), number(trustedBy[i]), number(blockedBy[i]), {}}
		if r.nodes.drawn {
			cells[7].Spark = sparkline(one.busy.halved(), one.failed.halved())
		}
		rows = append(rows, row{Name: r.mesh.Names[i], Label: r.label(i), Aside: asides[sim.NodeID(i)], Cells: cells})
	}
	titles := []string{"Node", "Packets dropped", "Messages sent", "Sent and delivered", "Messages received", "Packets forwarded", "Trusted by", "Blocked by", "Over time"}
	return newTable("nodes", "Totals per node, most drops first", titles, rows).without(1)
}

// asides say of nodes what makes them special: that they misbehave, or were down.
func (r *Run) asides() map[sim.NodeID]string {
	out := map[sim.NodeID]string{}
	add := func(n sim.NodeID, text string) {
		if out[n] != "" {
			text = out[n] + ", " + text
		}
		out[n] = text
	}
	for _, a := range r.Adversaries {
		for _, n := range a.Nodes {
			add(n, a.Behaviour)
		}
	}
	for n, f := range r.outages.falls {
		if f.times > 1 {
			add(n, "down "+human.Count(int64(f.times))+" times")
		} else {
			add(n, "down "+scale.Moment(f.from)+" – "+scale.Moment(f.to))
		}
	}
	return out
}

func (r *Run) sessionTable() *table {
	const most = 60
	by := r.sessions.by
	all := slices.SortedFunc(maps.Keys(by), func(a, b pair) int {
		return cmp.Or(cmp.Compare(by[b].lost, by[a].lost), cmp.Compare(by[b].again, by[a].again), comparePairs(a, b))
	})
	caption := "Sessions per pair of nodes, most dropped messages first"
	if left := len(all) - most; left > 0 {
		caption += "; " + human.Count(int64(left)) + " more pairs omitted"
		all = all[:most]
	}
	var rows []row
	for _, p := range all {
		one, cells := by[p], []cell(nil)
		why := make([]string, len(one.closed))
		for i, w := range one.closed {
			why[i] = strings.ReplaceAll(w, "_", " ")
		}
		cells = []cell{number(one.messages), number(one.again), number(one.reconnects), number(one.lost), {Text: strings.Join(why, ", ")}, {}}
		if one.when != nil {
			cells[5].Spark = sparkline(make(series, r.axis.n), one.when)
		}
		rows = append(rows, row{Name: r.pairName(p, " – "), Cells: cells})
	}
	return newTable("sessions", caption, []string{"Pair", "Messages", "Retransmissions", "Reconnects", "Dropped", "Close reasons", "Retransmissions over time"}, rows)
}
