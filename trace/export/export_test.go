package export

import (
	"bytes"
	"errors"
	"io"
	"math"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
	"meshsim/trace"
)

func TestByEnding(t *testing.T) {
	for name, want := range map[string]string{
		"a.csv": "csv", "a.CSV": "csv", "a.csv.zst": "csv", "dir.csv/a.parquet": "parquet", "a.pcapng": "pcapng", "a.perfetto-trace": "perfetto",
		"a.gv": "dot", "a.svg": "lamport", "a": "", "a.txt": "", "csv": "", "a.zst": "",
	} {
		f, ok := ByEnding(name)
		if assert.Equal(t, want != "", ok, name) && ok {
			assert.Equal(t, want, f.Name, name)
		}
	}
	seen := map[string]bool{}
	for _, f := range Formats {
		for _, ending := range f.Endings {
			assert.False(t, seen[ending], "two formats claim %s", ending)
			seen[ending] = true
		}
	}
}

func TestUnknownTable(t *testing.T) {
	r := sample(sampleNames)
	r.Table = "event"
	_, err := NewWriter(io.Discard, &Formats[0], r)
	assert.EqualError(t, err, `unknown table "event"; allowed: events messages nodes links flows sessions seconds deliveries positions radios trust queues`)
}

// full is a disk that takes so many bytes.
type full int

var errFull = errors.New("no space left")

func (f *full) Write(b []byte) (int, error) {
	if *f -= full(len(b)); *f < 0 {
		return 0, errFull
	}
	return len(b), nil
}

// Whatever the format, a disk that is full is told, and nothing panics.
func TestFullDisk(t *testing.T) {
	testsize.FullOnly(t)
	for i := range Formats {
		for _, room := range []full{0, 100} {
			w, err := NewWriter(&room, &Formats[i], sample(sampleNames))
			require.NoError(t, err)
			for range 1000 {
				for _, e := range sampleRun() {
					w.Emit(&e)
				}
			}
			assert.ErrorIs(t, w.Close(), errFull, Formats[i].Name)
			assert.ErrorIs(t, w.Err(), errFull, Formats[i].Name)
		}
	}
}

// stream is a recorded run of n events that then ends with an error.
type stream struct {
	events []trace.Event
	n      int
	err    error
}

func (s *stream) Header() trace.Header { return trace.Header{} }

func (s *stream) Next() (*trace.Event, error) {
	if s.n == 0 {
		return nil, s.err
	}
	s.n--
	return &s.events[s.n%len(s.events)], nil
}

func TestCopy(t *testing.T) {
	const n = 10 * copyBatch
	copied := func(s *stream, goOn func() bool) (rows int, err error) {
		var b bytes.Buffer
		w, err := NewWriter(&b, &Formats[0], sample(sampleNames))
		require.NoError(t, err)
		err = Copy(w, s, goOn)
		require.NoError(t, w.Close())
		return bytes.Count(b.Bytes(), []byte("\n")) - 1, err
	}
	always := func() bool { return true }
	rows, err := copied(&stream{sampleRun(), n + 1, io.EOF}, always)
	assert.Equal(t, n+1, rows)
	assert.NoError(t, err)
	rows, err = copied(&stream{sampleRun(), n, errFull}, always)
	assert.Equal(t, n, rows)
	assert.ErrorIs(t, err, errFull)
	asked := 0
	rows, err = copied(&stream{sampleRun(), math.MaxInt, io.EOF}, func() bool { asked++; return asked < 3 })
	assert.Equal(t, 3*copyBatch, rows)
	assert.NoError(t, err)
}

// What was never recorded is missing in every sum, which is said.
func TestThinTracesAreToldOf(t *testing.T) {
	for want, thin := range map[string]func(*trace.Header){
		"the export has no messages":          func(h *trace.Header) { h.Level = trace.LevelSummary },
		"no link transmissions":               func(h *trace.Header) { h.Level = trace.LevelProtocol },
		"only some nodes or part of the run;": func(h *trace.Header) { h.Nodes = []string{"a"} },
	} {
		r := sample(sampleNames)
		thin(&r.Header)
		_, notes := exported(t, "csv", r, nil)
		require.Len(t, notes, 1, want)
		assert.Contains(t, notes[0], want)
	}
}
