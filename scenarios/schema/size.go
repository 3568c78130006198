package schema

// sizeKinds is the table of message sizes. The first is written as a plain integer.
var sizeKinds = tableOf([]rowOf[SizeKind]{
	{"constant", "the same for every message, written as a plain integer", FixedSize{}},
	{"uniform", "uniform between two bounds: { uniform = [64, 1500] }", UniformSize{}},
	{"exponential", "exponential, at most 1 GiB: { exponential = 500 }", ExponentialSize{}},
	{"empirical", "sampled from the values in a file: { empirical = \"sizes.csv\" }", EmpiricalSize{}},
})

// MaxSize bounds the application bytes of a message: 1 GiB.
const MaxSize = 1 << 30

// Size is the number of application bytes in a message: a distribution from which each
// message draws. Use Bytes(200), or a kind, Size{ExponentialSize{500}}.
type Size struct{ Kind SizeKind }

// SizeKind is a kind of size: FixedSize, UniformSize, ExponentialSize or EmpiricalSize.
type SizeKind interface {
	isSizeKind()
}

// Bytes returns the size that is always n.
func Bytes(n int64) Size { return Size{FixedSize{n}} }

// UsualSize returns the default size of a message.
func UsualSize() int64 {
	return Schemas[TypeOfTraffic].ByKey["size"].Fallback.Interface().(Size).Kind.(FixedSize).Bytes
}

// Mean returns the approximate mean, or false if it depends on a file.
func (s Size) Mean() (int64, bool) {
	switch k := s.Kind.(type) {
	case FixedSize:
		return k.Bytes, true
	case UniformSize:
		return k.Min + (k.Max-k.Min)/2, true
	case ExponentialSize:
		return k.Mean, true
	}
	return 0, false
}

// FixedSize is the same for every message.
type FixedSize struct {
	Bytes int64 `toml:"bytes" unit:"bytes" required:"true" min:"0" max:"1073741824" doc:"size of every message, in bytes"`
}

// UniformSize is uniform from Min to Max, both included.
type UniformSize struct {
	Min int64 `toml:"min" unit:"bytes" required:"true" min:"0" max:"1073741824" doc:"minimum, in bytes"`
	Max int64 `toml:"max" unit:"bytes" required:"true" min:"0" max:"1073741824" doc:"maximum, in bytes"`
}

// ExponentialSize is exponentially distributed, capped at 1 GiB.
type ExponentialSize struct {
	Mean int64 `toml:"mean" unit:"bytes" required:"true" min:"1" max:"1073741824" doc:"mean, in bytes"`
}

// EmpiricalSize draws from the values in a file.
type EmpiricalSize struct {
	File string `toml:"file" required:"true" doc:"CSV with the header size and, optionally, weight (an integer, default 1)"`
}

func (k UniformSize) Check(r *Report, path string) {
	if k.Max < k.Min {
		r.Add(path+".max", k.Max, "is below min; allowed: at least %d", k.Min)
	}
}
