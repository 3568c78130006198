package mobility

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/clock"
	"meshsim/sim"
)

const second = clock.Time(time.Second)

// track returns a track from triples of seconds and metres.
func track(numbers ...float64) (tr Track) {
	for p := range slices.Chunk(numbers, 3) {
		tr = append(tr, Point{clock.Time(p[0] * 1e9), int64(p[1] * Metre), int64(p[2] * Metre)})
	}
	return tr
}

// solve returns the contacts of a field without limits, by link and then time.
func solve(t require.TestingT, f Field) []Contact {
	f.MaxLinks, f.MaxContacts = math.MaxInt, math.MaxInt
	contacts, err := f.Contacts()
	require.NoError(t, err)
	slices.SortStableFunc(contacts, func(a, b Contact) int { return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.To, b.To)) })
	return contacts
}

func walkers(n int, side int64, end clock.Time) []Track {
	model := RandomWaypoint{Area{side, side}, 1800 * Metre, 5400 * Metre, 0, 2 * time.Minute}
	tracks := make([]Track, n)
	for i := range tracks {
		seed := sim.Seed(i)
		tracks[i], _ = model.Track(model.Place(seed.Stream("pos")), seed.Stream("move"), end, math.MaxInt)
	}
	return tracks
}

func TestAt(t *testing.T) {
	tr := track(10, 0, 0, 20, 10, -20, 20, 50, 50, 30, 50, 50)
	for at, want := range map[clock.Time][2]int64{0: {0, 0}, 10: {0, 0}, 15: {5, -10}, 20: {50, 50}, 99: {50, 50}} {
		x, y := tr.At(at * second)
		require.Equal(t, [2]int64{want[0] * Metre, want[1] * Metre}, [2]int64{x, y}, "at %d s", at)
	}
}

func TestContactsOfAPair(t *testing.T) {
	const never = clock.Never
	origin := track(0, 0, 0)
	for _, c := range []struct {
		name string
		a, b Track
		want []clock.Time // start, end, start, …; the range is 100 m, and the end at 100 s
	}{
		{"at rest, exactly in range", origin, track(0, 60, 80), []clock.Time{0, never}},
		{"at rest, 1 µm too far", origin, Track{{X: 100*Metre + 1}}, nil},
		{"a pass within one leg", origin, track(0, -200, 60, 40, 200, 60), []clock.Time{12 * second, 28 * second}},
		{"a tangent", origin, track(0, -200, 100, 40, 200, 100), nil},
		{"head on", track(0, -200, 0, 40, 200, 0), track(0, 200, 0, 40, -200, 0), []clock.Time{15 * second, 25 * second}},
		{"turning back in range", origin, track(0, 200, 0, 15, 50, 0, 30, 200, 0), []clock.Time{10 * second, 20 * second}},
		{"turning back before", origin, track(0, 200, 0, 9, 110, 0, 18, 200, 0), nil},
		{"a waypoint on the circle", origin, track(0, 0, 0, 10, 100, 0, 20, 0, 0), []clock.Time{0, never}},
		{"a pause on the circle", origin, track(0, 200, 0, 10, 100, 0, 20, 100, 0, 30, 200, 0), []clock.Time{10 * second, 20 * second}},
		{"a convoy exactly in range", track(0, 0, 0, 90, 90, 0), track(0, 100, 0, 7, 107, 0, 61, 161, 0, 90, 190, 0), []clock.Time{0, never}},
		{"jumps", origin, track(0, 500, 0, 10, 500, 0, 10, 0, 0, 20, 0, 0, 20, 0, 500), []clock.Time{10 * second, 20 * second}},
		{"a late first point", origin, track(50, 0, 0, 70, 200, 0), []clock.Time{0, 60 * second}},
		{"leaving at the end", origin, track(0, 0, 0, 200, 200, 0), []clock.Time{0, 100 * second}},
		{"leaving after the end", origin, track(0, 0, 0, 201, 200, 0), []clock.Time{0, never}},
		{"arriving at the end", origin, track(0, 200, 0, 200, 0, 0), []clock.Time{100 * second, never}},
		{"arriving after the end", origin, track(0, 200, 0, 201, 0, 0), nil},
		{"a pass from far away", origin, track(0, -1e6, 60, 100, 1e6, 60), []clock.Time{49_996e6, 50_004e6}},
	} {
		t.Run(c.name, func(t *testing.T) {
			var got [2][]clock.Time
			for _, contact := range solve(t, Field{Tracks: []Track{c.a, c.b}, End: 100 * second, MaxRange: 100 * Metre}) {
				got[contact.From] = append(got[contact.From], contact.Start, contact.End)
			}
			require.Equal(t, [2][]clock.Time{c.want, c.want}, got)
		})
	}
}

// sampledPosition is the reference model of a track. It shares no code with Track.At.
func sampledPosition(tr Track, t clock.Time) (x, y float64) {
	x, y = float64(tr[0].X), float64(tr[0].Y)
	for i := 1; i < len(tr) && t >= tr[i-1].T; i++ {
		done := 1.0
		if t < tr[i].T {
			done = float64(t-tr[i-1].T) / float64(tr[i].T-tr[i-1].T)
		}
		x, y = x+done*float64(tr[i].X-tr[i-1].X), y+done*float64(tr[i].Y-tr[i-1].Y)
	}
	return x, y
}

func drawTrack(t *rapid.T) (tr Track) {
	at := clock.Time(0)
	for range rapid.IntRange(1, 8).Draw(t, "points") {
		at += clock.Time(rapid.IntRange(0, 30).Draw(t, "seconds")) * second
		tr = append(tr, Point{at, rapid.Int64Range(-300, 300).Draw(t, "x") * Metre, rapid.Int64Range(-300, 300).Draw(t, "y") * Metre})
	}
	return tr
}

func TestContactsAgreeWithSampledDistances(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		tracks := rapid.SliceOfN(rapid.Custom(drawTrack), 2, 7).Draw(t, "tracks")
		ranges := rapid.SliceOfN(rapid.Int64Range(-10, 200), len(tracks), len(tracks)).Draw(t, "ranges")
		f := Field{Tracks: tracks, End: 100 * second, MaxRange: 200 * Metre, Range: func(from, _ int) int64 { return ranges[from] * Metre }}
		contacts := solve(t, f)
		for from := range tracks {
			for to := range tracks {
				own := slices.DeleteFunc(slices.Clone(contacts), func(c Contact) bool { return int(c.From) != from || int(c.To) != to })
				if from == to {
					require.Empty(t, own)
				} else {
					checkLink(t, &f, from, to, own)
				}
			}
		}
	})
}

// checkLink compares a link's contacts with the distance at regular times and around each change.
func checkLink(t *rapid.T, f *Field, from, to int, contacts []Contact) {
	var times []clock.Time
	for at := clock.Time(0); at <= f.End; at += second / 2 {
		times = append(times, at)
	}
	for i, c := range contacts {
		if c.Start >= c.End || i > 0 && contacts[i-1].End >= c.Start {
			t.Fatalf("contacts are empty, touch or overlap: %v", contacts)
		}
		times = append(times, c.Start-1000, c.Start+1000, min(c.End, f.End)-1000, min(c.End, f.End)+1000)
	}
	for _, at := range times {
		ax, ay := sampledPosition(f.Tracks[from], at)
		bx, by := sampledPosition(f.Tracks[to], at)
		beyond := math.Hypot(ax-bx, ay-by) - float64(f.Range(from, to))
		up := slices.ContainsFunc(contacts, func(c Contact) bool { return c.Start <= at && at < c.End })
		if at >= 0 && at <= f.End && math.Abs(beyond) > 2 && up != (beyond < 0) {
			t.Fatalf("%d->%d at %d: up is %t, but the distance is %g µm beyond the range", from, to, at, up, beyond)
		}
	}
}

// The grid must lose no pair: each pair alone has the same contacts as in the crowd.
func TestOtherNodesChangeNoContact(t *testing.T) {
	f := Field{Tracks: walkers(40, 1000*Metre, 3600*second), End: 3600 * second, MaxRange: 50 * Metre}
	for _, tr := range walkers(60, 300*Metre, 0)[40:] {
		f.Tracks = append(f.Tracks, tr[:1])
	}
	var want []Contact
	for a := range f.Tracks {
		for b := range f.Tracks {
			for _, c := range solve(t, Field{Tracks: []Track{f.Tracks[a], f.Tracks[b]}, End: f.End, MaxRange: f.MaxRange}) {
				if a != b && c.From == 0 {
					want = append(want, Contact{int32(a), int32(b), c.Start, c.End})
				}
			}
		}
	}
	require.Greater(t, len(want), 1000)
	require.Equal(t, want, solve(t, f))
}

func TestALongerRunKeepsEarlierContacts(t *testing.T) {
	const end = 1000 * second
	var want []Contact
	for _, c := range solve(t, Field{Tracks: walkers(30, 500*Metre, 3*end), End: 3 * end, MaxRange: 50 * Metre}) {
		if c.End > end {
			c.End = clock.Never
		}
		if c.Start <= end {
			want = append(want, c)
		}
	}
	require.Equal(t, want, solve(t, Field{Tracks: walkers(30, 500*Metre, end), End: end, MaxRange: 50 * Metre}))
}

func TestLimits(t *testing.T) {
	shuttle := track(0, 0, 0, 10, 500, 0, 20, 0, 0, 30, 500, 0, 40, 0, 0)
	for _, c := range []struct {
		links, contacts int
		want            error
	}{{6, 14, nil}, {5, 14, ErrLinks}, {1, 14, ErrLinks}, {6, 13, ErrContacts}} {
		f := Field{Tracks: []Track{track(0, 0, 0), track(0, 1, 0), shuttle}, End: 100 * second, MaxRange: 100 * Metre, MaxLinks: c.links, MaxContacts: c.contacts}
		_, err := f.Contacts()
		require.Equal(t, c.want, err, "%+v", c)
	}
}

func BenchmarkContacts(b *testing.B) {
	for _, c := range []struct{ nodes, hours int }{{50, 1}, {500, 1}, {5000, 1}, {500, 10}} {
		end := clock.Time(c.hours) * 3600 * second
		f := Field{Tracks: walkers(c.nodes, int64(math.Sqrt(float64(c.nodes)/50)*1000*Metre), end), End: end, MaxRange: 50 * Metre, MaxLinks: math.MaxInt, MaxContacts: math.MaxInt}
		b.Run(fmt.Sprintf("%dx%dh", c.nodes, c.hours), func(b *testing.B) {
			for b.Loop() {
				_, err := f.Contacts()
				require.NoError(b, err)
			}
		})
	}
}

func TestCrowdExceedsTheLimitBeforeItsMovementIsExamined(t *testing.T) {
	f := Field{End: 1000 * second, MaxRange: 100 * Metre, MaxLinks: 4, MaxContacts: math.MaxInt}
	for range 3 {
		var tr Track
		for i := range 1001 {
			tr = append(tr, Point{T: clock.Time(i) * second, X: int64(i % 2)})
		}
		f.Tracks = append(f.Tracks, tr)
	}
	s := &search{Field: &f, latest: map[[2]int32][2]int32{}}
	s.follow([]int{0, 1, 2}, 3)
	require.Equal(t, ErrLinks, s.err())
	for _, c := range s.contacts {
		require.Equal(t, second, c.End, "only the first of 1,000 legs")
	}
}
