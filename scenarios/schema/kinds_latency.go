package schema

import (
	"cmp"
	"math"

	"meshsim/netmodel"
)

// latencyKinds is the table of latencies. The first is written as a plain duration.
var latencyKinds = tableOf([]rowOf[LatencyKind]{
	{"constant", "the same for every packet, written as a plain duration", ConstantLatency{}},
	{"uniform", "uniform between two bounds", UniformLatency{}},
	{"normal", "normal, clamped at its minimum", NormalLatency{}},
	{"lognormal", "lognormal, clamped at its bounds", LognormalLatency{}},
	{"exponential", "exponential, clamped at its bounds", ExponentialLatency{}},
	{"pareto", "Pareto, with a heavy tail, clamped at its maximum", ParetoLatency{}},
	{"weibull", "Weibull, clamped at its bounds", WeibullLatency{}},
	{"empirical", "sampled from the values in a file", EmpiricalLatency{}},
	{"profile", "a time series of a link's latency, which may also include its loss and bandwidth", ProfileLatency{}},
})

// ConstantLatency is the same for every packet.
type ConstantLatency struct {
	Value Duration `toml:"value" required:"true" min:"0s" max:"24h" doc:"latency of every packet"`
}

func (k ConstantLatency) least() Duration { return k.Value }
func (k ConstantLatency) most() Duration  { return k.Value }

func (k ConstantLatency) Model(Limits) (netmodel.Latency, error) {
	return netmodel.Constant(k.Value), nil
}

func (k ConstantLatency) Formula(Draw, Limits) (low, high Duration) { return k.Value, k.Value }

// UniformLatency is uniform over the nanoseconds from Min to Max, both included.
type UniformLatency struct {
	Min Duration `toml:"min" required:"true" min:"0s" max:"24h" doc:"minimum latency"`
	Max Duration `toml:"max" required:"true" min:"0s" max:"24h" doc:"maximum latency"`
}

func (k UniformLatency) least() Duration { return k.Min }
func (k UniformLatency) most() Duration  { return k.Max }

func (k UniformLatency) Check(r *Report, path string) {
	if k.Max < k.Min {
		r.Add(path+".max", k.Max, "is below min; allowed: at least %s", FormatDuration(k.Min))
	}
}

func (k UniformLatency) Model(Limits) (netmodel.Latency, error) {
	return netmodel.Uniform(k.Min, k.Max)
}

func (k UniformLatency) Formula(draw Draw, _ Limits) (low, high Duration) {
	exact := k.Min + Duration(draw.Below(uint64(k.Max-k.Min)+1))
	return exact, exact
}

// NormalLatency is normally distributed; lower values are raised to Min.
type NormalLatency struct {
	Mean   Duration `toml:"mean" required:"true" min:"0s" max:"24h" doc:"mean, before clamping"`
	StdDev Duration `toml:"stddev" required:"true" min:"0s" max:"24h" doc:"standard deviation, before clamping"`
	Min    Duration `toml:"min" min:"0s" max:"24h" doc:"minimum; lower values are raised to it; default: 1ns, or 0 with zero_latency"`
}

func (k NormalLatency) least() Duration { return max(k.Min, 1) }
func (k NormalLatency) most() Duration  { return MaxLatency }

func (k NormalLatency) Model(limits Limits) (netmodel.Latency, error) {
	return netmodel.Normal(k.Mean, k.StdDev, limits(k.Min, 0))
}

func (k NormalLatency) Formula(draw Draw, limits Limits) (low, high Duration) {
	return near(float64(k.Mean)+float64(k.StdDev)*draw.Normal(), float64(k.Mean+k.StdDev), limits(k.Min, 0))
}

// LognormalLatency is lognormally distributed, clamped to Min … Max.
type LognormalLatency struct {
	Median Duration `toml:"median" required:"true" min:"1ns" max:"24h" doc:"median, before clamping"`
	Sigma  Number   `toml:"sigma" required:"true" min:"0" max:"10" doc:"standard deviation of the logarithm"`
	Min    Duration `toml:"min" min:"0s" max:"24h" doc:"minimum; lower values are raised to it; default: 1ns, or 0 with zero_latency"`
	Max    Duration `toml:"max" min:"1ns" max:"24h" doc:"maximum; higher values are lowered to it; default: 24h"`
}

func (k LognormalLatency) least() Duration              { return max(k.Min, 1) }
func (k LognormalLatency) most() Duration               { return cmp.Or(k.Max, MaxLatency) }
func (k LognormalLatency) Check(r *Report, path string) { checkBounds(r, path, "min", k.Min, k.Max) }

func (k LognormalLatency) Model(limits Limits) (netmodel.Latency, error) {
	return netmodel.Lognormal(k.Median, k.Sigma, limits(k.Min, k.Max))
}

func (k LognormalLatency) Formula(draw Draw, limits Limits) (low, high Duration) {
	x := float64(k.Median) * math.Exp(k.Sigma.Float()*draw.Normal())
	return near(x, x, limits(k.Min, k.Max))
}

// ExponentialLatency is exponentially distributed, clamped to Min … Max.
type ExponentialLatency struct {
	Mean Duration `toml:"mean" required:"true" min:"1ns" max:"24h" doc:"mean, before clamping"`
	Min  Duration `toml:"min" min:"0s" max:"24h" doc:"minimum; lower values are raised to it; default: 1ns, or 0 with zero_latency"`
	Max  Duration `toml:"max" min:"1ns" max:"24h" doc:"maximum; higher values are lowered to it; default: 24h"`
}

func (k ExponentialLatency) least() Duration              { return max(k.Min, 1) }
func (k ExponentialLatency) most() Duration               { return cmp.Or(k.Max, MaxLatency) }
func (k ExponentialLatency) Check(r *Report, path string) { checkBounds(r, path, "min", k.Min, k.Max) }

func (k ExponentialLatency) Model(limits Limits) (netmodel.Latency, error) {
	return netmodel.Exponential(k.Mean, limits(k.Min, k.Max))
}

func (k ExponentialLatency) Formula(draw Draw, limits Limits) (low, high Duration) {
	x := float64(k.Mean) * draw.Exponential()
	return near(x, x, limits(k.Min, k.Max))
}

// ParetoLatency has P(X > x) = (Scale/x)^Shape, clamped to Max.
type ParetoLatency struct {
	Scale Duration `toml:"scale" required:"true" min:"1ns" max:"24h" doc:"minimum latency"`
	Shape Number   `toml:"shape" required:"true" min:"0.1" max:"100" doc:"P(X > x) = (scale/x)^shape; a smaller shape gives a heavier tail"`
	Max   Duration `toml:"max" min:"1ns" max:"24h" doc:"maximum; higher values are lowered to it; default: 24h"`
}

func (k ParetoLatency) least() Duration              { return k.Scale }
func (k ParetoLatency) most() Duration               { return cmp.Or(k.Max, MaxLatency) }
func (k ParetoLatency) Check(r *Report, path string) { checkBounds(r, path, "scale", k.Scale, k.Max) }

func (k ParetoLatency) Model(limits Limits) (netmodel.Latency, error) {
	return netmodel.Pareto(k.Scale, k.Shape, limits(0, k.Max).Max)
}

func (k ParetoLatency) Formula(draw Draw, limits Limits) (low, high Duration) {
	x := float64(k.Scale) * math.Exp(draw.Exponential()/k.Shape.Float())
	return near(x, x, limits(k.Scale, k.Max))
}

// WeibullLatency has P(X > x) = e^−(x/Scale)^Shape, clamped to Min … Max.
type WeibullLatency struct {
	Scale Duration `toml:"scale" required:"true" min:"1ns" max:"24h" doc:"the scale parameter: 63.2 % of latencies are shorter"`
	Shape Number   `toml:"shape" required:"true" min:"0.1" max:"100" doc:"P(X > x) = e^−(x/scale)^shape; 1 gives an exponential distribution, and a smaller shape gives a heavier tail"`
	Min   Duration `toml:"min" min:"0s" max:"24h" doc:"minimum; lower values are raised to it; default: 1ns, or 0 with zero_latency"`
	Max   Duration `toml:"max" min:"1ns" max:"24h" doc:"maximum; higher values are lowered to it; default: 24h"`
}

func (k WeibullLatency) least() Duration              { return max(k.Min, 1) }
func (k WeibullLatency) most() Duration               { return cmp.Or(k.Max, MaxLatency) }
func (k WeibullLatency) Check(r *Report, path string) { checkBounds(r, path, "min", k.Min, k.Max) }

func (k WeibullLatency) Model(limits Limits) (netmodel.Latency, error) {
	return netmodel.Weibull(k.Scale, k.Shape, limits(k.Min, k.Max))
}

func (k WeibullLatency) Formula(draw Draw, limits Limits) (low, high Duration) {
	x := float64(k.Scale) * math.Pow(draw.Exponential(), 1/k.Shape.Float())
	return near(x, x, limits(k.Min, k.Max))
}

// EmpiricalLatency draws from the values in a file.
type EmpiricalLatency struct {
	File string `toml:"file" required:"true" doc:"CSV with the header latency and, optionally, weight (an integer, default 1); or the output of ping, whose times are halved"`
}

func (EmpiricalLatency) least() Duration { return 1 }
func (EmpiricalLatency) most() Duration  { return MaxLatency }

// ProfileLatency replays the recording of a link. The row in force when a copy is sent
// applies to it.
type ProfileLatency struct {
	File string `toml:"file" required:"true" doc:"CSV with the column time and any of latency, loss and bandwidth, which override the link's values. The first time must be 0s. An empty cell repeats the value of the previous row"`
	Loop bool   `toml:"loop" default:"false" doc:"repeat the profile, with the last row lasting as long as the row before it; if false, the last row applies until the end of the run"`
}

func (ProfileLatency) least() Duration { return 1 }
func (ProfileLatency) most() Duration  { return MaxLatency }

// checkBounds refuses a maximum, if there is one, that is below the minimum.
func checkBounds(r *Report, path, low string, least, most Duration) {
	if most != 0 && most < least {
		r.Add(path+".max", most, "is below %s; allowed: at least %s", low, FormatDuration(least))
	}
}
