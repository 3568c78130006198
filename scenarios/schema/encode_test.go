package schema

import (
	"reflect"
	"testing"
	"time"
	"unicode"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/sim"
)

var anyWord = rapid.StringMatching(`[a-z"\\é\n ]{1,6}`)

// draw fills the table v with random valid values. It reads the same tags as the
// decoder and serves as its reference model.
func draw(t *rapid.T, v reflect.Value) {
	for _, f := range Schemas[v.Type()].Fields {
		fv := v.Field(f.Index)
		switch {
		case f.Kind:
			row := reflect.New(reflect.TypeOf(rapid.SampledFrom(Kinds[f.Type]).Draw(t, "kind").Zero)).Elem()
			draw(t, row)
			fv.Set(row)
		case IsTable(f.Type):
			draw(t, fv)
		case f.Type.Kind() == reflect.Slice && IsTable(f.Type.Elem()):
			n := rapid.IntRange(0, 2).Draw(t, f.Key)
			if n > 0 {
				fv.Set(reflect.MakeSlice(f.Type, n, n))
			}
			for i := range n {
				draw(t, fv.Index(i))
			}
		case !f.Required && !f.Fallback.IsValid() && f.Key != "name" && rapid.Bool().Draw(t, "absent"):
		case f.Type.Kind() == reflect.Pointer && IsTable(f.Type.Elem()):
			fv.Set(reflect.New(f.Type.Elem()))
			draw(t, fv.Elem())
		case f.Type.Kind() == reflect.Pointer:
			fv.Set(reflect.New(f.Type.Elem()))
			drawValue(t, f, fv.Elem())
		default:
			drawValue(t, f, fv)
		}
	}
}

func drawValue(t *rapid.T, f *Field, v reflect.Value) {
	nanos := rapid.Int64Range(0, int64(MaxLatency))
	words := rapid.SliceOfN(anyWord, 1, 3)
	low, high := int64(0), int64(1<<40)
	if f.min != nil {
		low = *f.min
	}
	if f.Max != nil {
		high = *f.Max
	}
	var drawn any
	switch v.Interface().(type) {
	case string:
		drawn = anyWord.Draw(t, f.Key)
		if len(f.Enum) > 0 {
			drawn = rapid.SampledFrom(f.Enum).Draw(t, f.Key)
		}
		if f.name {
			drawn = rapid.StringOfN(rapid.RuneFrom(nil, unicode.L, unicode.P, unicode.S, unicode.Nd), 1, 100, -1).Draw(t, f.Key)
		}
	case int64:
		drawn = rapid.Int64Range(low, high).Draw(t, f.Key)
	case bool:
		drawn = rapid.Bool().Draw(t, f.Key)
	case time.Time:
		drawn = time.Unix(rapid.Int64Range(0, 1<<33).Draw(t, f.Key), nanos.Draw(t, f.Key)%1e9).UTC()
	case Duration:
		drawn = Duration(rapid.Int64Range(low, high).Draw(t, f.Key))
	case Ratio:
		drawn = Ratio(rapid.Uint32Range(0, uint32(sim.One)).Draw(t, f.Key))
	case Probability:
		drawn = Probability(rapid.Uint32Range(0, uint32(sim.One)).Draw(t, f.Key))
	case Length:
		drawn = Length(rapid.Int64Range(low, high).Draw(t, f.Key))
	case Degrees:
		drawn = Degrees(rapid.Int64Range(low, high).Draw(t, f.Key))
	case BitRate:
		drawn = BitRate(rapid.Int64Range(low, min(high, int64(MaxBitRate))).Draw(t, f.Key))
	case Frequency:
		drawn = Frequency(rapid.Int64Range(int64(minFrequency), int64(maxFrequency)).Draw(t, f.Key))
	case sim.Seed:
		drawn = sim.Seed(rapid.Uint64Range(0, uint64(sim.MaxSeed)).Draw(t, f.Key))
	case QueueSize:
		drawn = rapid.SampledFrom([]QueueSize{{}, {QueueCopies, 0}, {QueueCopies, 7}, {QueueBytes, 0}, {QueueBytes, 65536}, {QueueBytes, 1001}}).Draw(t, f.Key)
	case Params:
		drawn = rapid.SampledFrom([]Params{nil, {"tick": "1s", "a.b": []any{int64(1), 2.0}, "log": map[string]any{"on": true}}}).Draw(t, f.Key)
	case BurstLoss:
		drawn = rapid.SampledFrom([]BurstLoss{{}, {P: 1, R: 2, Good: 3, Bad: 4}, {R: sim.One}}).Draw(t, f.Key)
	case Access:
		drawn = rapid.SampledFrom([]Access{{}, {Bandwidth: 5000}, {7, QueueSize{QueueCopies, 0}}, {0, QueueSize{QueueBytes, 9}}}).Draw(t, f.Key)
	case Latency:
		drawn = drawFamily[Latency](t, f)
	case Size:
		drawn = drawFamily[Size](t, f)
	case Number:
		drawn = Number(rapid.Int64Range(low, min(high, int64(maxNumber))).Draw(t, f.Key))
	case NodeList:
		drawn = rapid.SampledFrom([]NodeList{{"a"}, {"*"}, {"a", "b"}, {Drawn(3)}}).Draw(t, f.Key)
	case StartTime:
		drawn = rapid.SampledFrom([]StartTime{{}, StartAt(time.Second), {Min: 0, Max: 0, Uniform: true}, {Min: 1, Max: time.Hour, Uniform: true}}).Draw(t, f.Key)
	case Distance:
		drawn = Distance(rapid.Int64Range(low, high).Draw(t, f.Key))
	case Decibels:
		drawn = Decibels(rapid.Int64Range(low, high).Draw(t, f.Key))
	case Power:
		drawn = Power(rapid.Int64Range(low, high).Draw(t, f.Key))
	case Hertz:
		drawn = rapid.SampledFrom([]Hertz{62_500, 500 * KHz}).Draw(t, f.Key)
	case Limit:
		drawn = Limit(rapid.Int64Range(0, maxLimit).Draw(t, f.Key))
	case Window:
		drawn = rapid.SampledFrom([]Window{{1, 1}, {8, maxWindow}}).Draw(t, f.Key)
	case DecibelRange:
		drawn = rapid.SampledFrom([]DecibelRange{{-1, 0}, {-maxDecibels, maxDecibels}}).Draw(t, f.Key)
	case Area:
		drawn = rapid.SampledFrom([]Area{{Kilometre, Kilometre}, {maxDistance, Metre + 1}}).Draw(t, f.Key)
	case SpeedRange:
		drawn = rapid.SampledFrom([]SpeedRange{{minSpeed, maxSpeed}, {5*KilometrePerHour + 1, 5*KilometrePerHour + 1}}).Draw(t, f.Key)
	case DurationRange:
		drawn = rapid.SampledFrom([]DurationRange{{}, {0, 2 * time.Minute}, {1, maxStart}}).Draw(t, f.Key)
	case Offset:
		drawn = Offset(rapid.Int64Range(low, high).Draw(t, f.Key))
	case PPM:
		drawn = PPM(rapid.Int64Range(low, high).Draw(t, f.Key))
	case NodeSet:
		drawn = rapid.SampledFrom([]NodeSet{{}, {Random: 3}, {IDs: []string{"a"}}, {IDs: []string{"a", "*"}}}).Draw(t, f.Key)
	case Target:
		drawn = rapid.SampledFrom([]Target{{}, {How: ToEach}, {How: ToAll}, {ToNodes, []string{"a"}}, {ToNodes, []string{"a", "b"}}}).Draw(t, f.Key)
	case []FailureGroup:
		drawn = rapid.SampledFrom([][]FailureGroup{nil, {{Column: "Duct"}, {Members: []string{"a", "b<->c"}}}}).Draw(t, f.Key)
	case LinkSet:
		drawn = rapid.SampledFrom([]LinkSet{{"a->b"}, {"a-b", "c<->d"}, {Drawn(2)}, AllBut(), AllBut("c<->d"), {"{ where = {} }"}, {"a-b", `{ where = { "A b" = "c" } }`}}).Draw(t, f.Key)
	case Selection:
		drawn = rapid.SampledFrom([]Selection{nil, {}, {"Medium": "lte", "Circuit ID": "\"1\""}}).Draw(t, f.Key)
	case []string:
		drawn = words.Draw(t, f.Key)
	case []CommandLine:
		drawn = []CommandLine{words.Draw(t, f.Key), words.Draw(t, f.Key)}
	case [][]string:
		drawn = rapid.SampledFrom([][][]string{{words.Draw(t, f.Key), words.Draw(t, f.Key)}, {{Drawn(2)}}}).Draw(t, f.Key)
	case []NodeOutage:
		drawn = rapid.SampledFrom([][]NodeOutage{nil, {}, {{"a", 0, 1}, {"b\n", 5, 0}}}).Draw(t, f.Key)
	case []LinkOutage:
		drawn = rapid.SampledFrom([][]LinkOutage{nil, {}, {{"a<->b", 1, time.Hour}}}).Draw(t, f.Key)
	case SeedRange:
		drawn = rapid.SampledFrom([]SeedRange{{1, 20}, {0, 0}, {7, 1000}}).Draw(t, f.Key)
	case Variations:
		drawn = rapid.SampledFrom([]Variations{{}, {[]Variation{{"link.loss", []any{"0%", "1\n%"}}, {"topology.nodes", []any{int64(10), 0.5, true}}}}}).Draw(t, f.Key)
	case Width:
		drawn = rapid.SampledFrom([]Width{0.005, 1e9, 3}).Draw(t, f.Key)
	case map[string]string:
		drawn = map[string]string{anyWord.Draw(t, f.Key): anyWord.Draw(t, f.Key)}
	default:
		t.Fatalf("no values for %v: add them to this generator", v.Type())
	}
	v.Set(reflect.ValueOf(drawn))
}

// drawFamily draws a value of any kind whose keys are consistent.
func drawFamily[T any](t *rapid.T, f *Field) any {
	v := reflect.New(reflect.TypeFor[T]()).Elem()
	row := rapid.SampledFrom(Kinds[KindsOf(v.Type())]).Draw(t, f.Key)
	kind := reflect.New(reflect.TypeOf(row.Zero)).Elem()
	draw(t, kind)
	v.Field(0).Set(kind)
	r := &Report{Src: &Origin{}}
	if checkFamily(r, "", v); len(r.Problems) > 0 { // such as a minimum above the maximum
		v.Field(0).Set(reflect.ValueOf(Kinds[KindsOf(v.Type())][0].Zero))
	}
	return v.Interface()
}

// Decoding the TOML of any scenario gives the same scenario.
func TestEncodeDecode(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		want := &Scenario{origin: Origin{Decoded: true}}
		draw(t, reflect.ValueOf(want).Elem())
		want.Version = 5 // no other version is written
		if want.HasFunctionHosts() && want.NodeDefaults.Disk == "" {
			want.NodeDefaults.Disk = DefaultDisk // their disk is always written
		}
		want.Comment = rapid.SliceOfN(rapid.StringMatching(`[#a-z=]{0,5}`), 0, 3).Draw(t, "comment")
		text := string(want.TOML())

		table, _, _, problem := ParseTOML(text)
		require.Empty(t, problem, text)
		got := &Scenario{}
		r := got.NewReport()
		got.Decode(r, table)
		require.Empty(t, r.Problems, text)
		got.origin = want.origin
		if comment := LeadingComment(text); len(comment) > 0 || len(want.Comment) > 0 {
			assert.Equal(t, want.Comment, comment)
		}
		got.Comment = want.Comment
		assert.Equal(t, want, got, text)
		assert.Equal(t, text, string(got.TOML()))
	})
}
