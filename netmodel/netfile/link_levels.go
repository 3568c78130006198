package netfile

import (
	"math"
	"strconv"
	"strings"

	"meshsim/internal/diagnostic"
)

// This file reads the path losses and measured levels of radio links.

var (
	lossQuantity  = quantity{`a positive number of dB`, unitIn(map[string]int64{"db": 1})}
	levelQuantity = quantity{`a negative number of dBm`, unitIn(map[string]int64{"dbm": 1, "db": 1})}
)

// hasLevel is either of the values in Link.Level.
const hasLevel = HasPathLoss | HasRSSI

func (b *builder) level(a attribute, m meaning) (v values, ok bool) {
	q, sign, known := lossQuantity, 1.0, HasPathLoss
	if m.key == rssi {
		q, sign, known = levelQuantity, -1, HasRSSI
	}
	number, unit := cutUnit(b.decimal.plain(ascii(a)))
	level, _ := strconv.ParseFloat(number, 64)
	const most = 1000
	if _, inDB := q.unit(unit); !isNumber(number) || unit != "" && !inDB || sign*level <= 0 || sign*level > most {
		b.leaveOut(a, "is not a valid "+m.key.String()+"; allowed: "+q.want)
		return v, false
	}
	return values{known: known, level: int64(math.Round(level * 1000))}, true
}

// cutUnit splits a number from the unit after it.
func cutUnit(text string) (number, unit string) {
	end := strings.LastIndexAny(text, "0123456789.") + 1
	return strings.TrimSpace(text[:end]), strings.TrimSpace(text[end:])
}

// levelSum adds up the measurements of one direction.
type levelSum struct{ sum, count int64 }

// mergeLevels gives l the level that follows from it and an earlier row for the same direction. A row applies to
// the opposite direction only if that has no row of its own. Repeated measurements are averaged.
func (b *builder) mergeLevels(index int32, l *Link) {
	old := &b.network.Links[index]
	was, is := old.Known&hasLevel, l.Known&hasLevel
	switch {
	case l.Mirrored && !old.Mirrored, l.Mirrored == old.Mirrored && is == 0:
		l.setLevel(old)
	case old.Mirrored && !l.Mirrored, was != is:
		delete(b.levels, index)
	default:
		s := b.levels[index]
		if s.count == 0 {
			s = levelSum{old.Level, 1}
		}
		s = levelSum{s.sum + l.Level, s.count + 1}
		b.levels[index], l.Level = s, s.sum/s.count
		if !l.Mirrored {
			b.notes.Add("levels", 1, diagnostic.Diagnostic{Mistake: "repeated_level", Line: l.Line, Message: "repeats a link that has a level; using the mean, in dB"})
		}
	}
}

func (l *Link) setLevel(from *Link) {
	l.Known, l.Level, l.Mirrored = l.Known&^hasLevel|from.Known&hasLevel, from.Level, from.Mirrored
}
