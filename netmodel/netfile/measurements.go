package netfile

import (
	"cmp"

	"meshsim/internal/diagnostic"
	"meshsim/internal/text/shell"
	"meshsim/sim"
)

// This file averages the rows of a table of links that has a time column.

// timeTitles returns the headers of the time and date columns.
func timeTitles(header []string, assume *Assumptions) (titles []string) {
	found, _ := places([]Column{{Name: "time", Also: TimeNames}, DateColumn}, header, assume)
	for _, place := range found {
		if place >= 0 {
			titles = append(titles, header[place])
		}
	}
	return titles
}

// timed reports whether repeated rows are measurements of one link.
func (b *builder) timed() bool { return len(b.timeTitles) > 0 }

// noteTimeColumn warns even if no row repeats, because the user may have meant a schedule or a latency.
func (b *builder) noteTimeColumn(a attribute) {
	const message = "only marks repeated rows as measurements to average; links don't change over time"
	b.notes.Add("time column", 0, diagnostic.Diagnostic{Mistake: "time_column", Line: a.line, Key: a.name, Message: message})
}

// runningMean uses floats, because the sum of a long log could overflow an integer.
type runningMean struct{ sum, count float64 }

// add counts a value if it was measured, and returns the mean so far.
func (m *runningMean) add(value int64, measured bool) int64 {
	if measured {
		m.sum += float64(value)
		m.count++
	}
	return int64(m.sum / max(m.count, 1))
}

// linkMeans holds the measurements of one direction.
type linkMeans struct{ latency, loss, bandwidth runningMean }

// add counts a row, and stores the new means in link.
func (m *linkMeans) add(row, link *Link) {
	link.Latency = m.latency.add(row.Latency, row.Known&HasLatency != 0)
	link.Loss = sim.Ratio(m.loss.add(int64(row.Loss), row.Known&HasLoss != 0))
	link.Bandwidth = m.bandwidth.add(row.Bandwidth, row.Known&HasBandwidth != 0)
	link.Known |= row.Known
	link.Own = cmp.Or(link.Own, row.Own)
}

// average merges a further measurement into a direction.
func (b *builder) average(index int32, row *Link) {
	link := &b.network.Links[index]
	means, started := b.means[index]
	if !started {
		means.add(link, link)
	}
	means.add(row, link)
	b.means[index] = means
	if !b.borrowed[index] && link.Known&^hasLevel != 0 {
		message := "repeats a link in a table with a time column; using the mean of each value ("
		for _, title := range b.timeTitles {
			message += "--assume " + shell.Quote(title+"=comment") + " "
		}
		b.note(diagnostic.Diagnostic{Mistake: "repeated_measurements", Line: row.Line, Message: message + "reads parallel links instead)"})
	}
}

func (l *Link) hasDistribution() bool { return l.Own != nil && l.Own.Latency != "" }
