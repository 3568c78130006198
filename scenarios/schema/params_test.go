package schema

import (
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/sim"
)

type testConfig struct {
	Tick         time.Duration
	Loss         sim.Ratio
	MaxRTTJitter uint8
	PeerIDs      []string
	Weight       float64
	Renamed      *bool `toml:"on"`
	Log          struct{ Keep, Batch int }
	Ranks        map[string]int
	Skipped      int `toml:"-"`
	Done         chan int
}

func paramsOf(t *testing.T, text string) Params {
	p, err := parseParams(ParseTOMLValue(text))
	require.NoError(t, err)
	return p
}

func TestDecodeParams(t *testing.T) {
	defaults := paramsOf(t, `{ tick = "1s", loss = "5%", peer_ids = ["x", "y"], log = { keep = 1, batch = 2 } }`)
	own := paramsOf(t, `{ tick = "10ms", max_rtt_jitter = 255, peer_ids = ["a"], weight = 2, on = true, log = { keep = 3 }, ranks = { a = 1 } }`)
	got := testConfig{Skipped: 7}
	require.NoError(t, own.Over(defaults).Decode(&got))
	on := true
	assert.Equal(t, testConfig{
		Tick: 10 * time.Millisecond, Loss: sim.Percent(5), MaxRTTJitter: 255, PeerIDs: []string{"a"}, Weight: 2, Renamed: &on,
		Log: struct{ Keep, Batch int }{3, 2}, Ranks: map[string]int{"a": 1}, Skipped: 7,
	}, got)

	var loose map[string]any
	require.NoError(t, defaults.Decode(&loose))
	loose["log"].(map[string]any)["keep"] = 9
	assert.EqualValues(t, 1, defaults["log"].(map[string]any)["keep"], "nodes must not share values")
}

func TestBadParams(t *testing.T) {
	for text, want := range map[string]string{
		`{ tik = "1s" }`:           `params.tik is not a key (did you mean "tick"?); allowed: done log loss max_rtt_jitter on peer_ids ranks tick weight`,
		`{ skipped = 1 }`:          `params.skipped is not a key`,
		`{ log = { kept = 1 } }`:   `params.log.kept is not a key; allowed: batch keep`,
		`{ tick = 10 }`:            `params.tick = 10 has no unit; allowed: a duration such as "20ms"`,
		`{ max_rtt_jitter = 256 }`: `is out of range; allowed: a value of type uint8`,
		`{ max_rtt_jitter = -1 }`:  `is out of range`,
		`{ log = { keep = 1.5 } }`: `allowed: an integer`,
		`{ weight = "1" }`:         `params.weight = "1" is a string; allowed: a number`,
		`{ on = 1 }`:               `allowed: true or false`,
		`{ peer_ids = "a" }`:       `allowed: a list`,
		`{ peer_ids = ["a", 1] }`:  `params.peer_ids[1] = 1 is an integer; allowed: a string`,
		`{ ranks = 1 }`:            `allowed: a table`,
		`{ ranks = { a = "b" } }`:  `params.ranks.a = "b"`,
		`{ done = 1 }`:             `can't decode params.done into chan int`,
	} {
		assert.ErrorContains(t, paramsOf(t, text).Decode(new(testConfig)), want)
	}
	assert.ErrorContains(t, Params{}.Decode(testConfig{}), "allowed: a pointer")
	for _, value := range []any{nil, math.NaN(), math.Inf(1), time.Time{}, uint64(math.MaxUint64)} {
		assert.Contains(t, checkQuantity(Params{"a": []any{value}}), "unsupported value at a[0]")
	}
	cycle := Params{}
	cycle["a"] = cycle
	assert.Contains(t, checkQuantity(cycle), "nests too deeply")
}

// FuzzParams checks that params survive being written to a failure file.
func FuzzParams(f *testing.F) {
	f.Add(`{ a = 1.0, b = 1e300, "c.d" = "\n", "" = [], e = [{ f = {} }, -2], tick = "1s" }`)
	f.Fuzz(func(t *testing.T, text string) {
		p, err := parseParams(ParseTOMLValue(text))
		if err != nil {
			return
		}
		assert.Equal(t, p, paramsOf(t, formatParams(p)))
		_ = p.Decode(new(testConfig)) // must not panic
	})
}
