package outagemeter

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/clock"
	"meshsim/internal/protocol/forwarding"
)

// historyOf returns the states of two nodes, one for each second: s for a steady path, w for a weak one,
// n for none, p for a partition, and d while the receiver is down.
func historyOf(seconds string) (history []*state) {
	apart := forwarding.New(forwarding.Config{Nodes: 2}).Reach(nil)
	joined := forwarding.New(forwarding.Config{Nodes: 2, Links: []forwarding.Link{{From: 0, To: 1}}}).Reach(nil)
	for i, letter := range seconds {
		if i > 0 && letter == rune(seconds[i-1]) {
			continue
		}
		s := &state{since: clock.Time(time.Duration(i) * time.Second), absent: []bool{false, letter == 'd'}, steady: apart, weak: apart, unsplit: apart}
		switch letter {
		case 's':
			s.steady, s.weak = joined, joined
		case 'w':
			s.weak = joined
		case 'p':
			s.unsplit = joined
		}
		history = append(history, s)
	}
	return history
}

func TestMeasure(t *testing.T) {
	for seconds, want := range map[string][measures]time.Duration{
		"ssss":    {upper: 4, calm: 4},
		"sswws":   {upper: 5, calm: 2},
		"ssdddss": {upper: 4, calm: 2, excused: 7},
		"snsnsns": {upper: 4, calm: 1, cutOff: 7}, // flapping must not hide a dead route
		"sppps":   {upper: 2, calm: 1, excused: 5},
		"dddd":    {excused: 4},
	} {
		end := clock.Time(time.Duration(len(seconds)) * time.Second)
		m := &Meter{paths: &paths{history: historyOf(seconds)}}
		got, _ := m.measure(&gap{ends: ends{0, 1}, entry: &entry{}, window: Window{Stop: end}, until: end})
		for by := range got {
			got[by] /= time.Second
		}
		assert.Equal(t, want, got, seconds)
	}
}
