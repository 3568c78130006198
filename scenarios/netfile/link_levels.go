package netfile

import (
	"math"
	"strconv"
	"strings"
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

// mergeLevels combines two rows for one direction of a radio link. A row applies to the opposite
// direction only if that has none of its own. Repeated measurements are averaged.
func (b *builder) mergeLevels(index int32, l *Link) {
	switch old := &b.network.Links[index]; {
	case l.Known&hasLevel == 0, l.Mirrored && !old.Mirrored && old.Known&hasLevel != 0:
	case old.Known&hasLevel != l.Known&hasLevel, old.Mirrored && !l.Mirrored:
		*old = *l
		delete(b.levels, index)
	default:
		s := b.levels[index]
		if s.count == 0 {
			s = levelSum{old.Level, 1}
		}
		s = levelSum{s.sum + l.Level, s.count + 1}
		b.levels[index], old.Level = s, s.sum/s.count
		if !l.Mirrored {
			b.notes.Add("levels", 1, Problem{Line: l.Line, Message: "repeats a link that has a level; using the mean, in dB"})
		}
	}
}
