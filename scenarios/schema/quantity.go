package schema

import (
	"math"
	"math/big"
	"time"

	"meshsim/netmodel"
	"meshsim/sim"
)

// Duration is a span of virtual time in nanoseconds. In TOML it is a string such as
// "20ms" or "1m30s", with the units ns us µs ms s m h d.
type Duration = time.Duration

// Ratio is a probability or share in units of 10⁻⁹. In TOML it is a string such as "1.5%".
type Ratio = sim.Ratio

// Length is a length in the unit square, in units of 10⁻⁹ of its side. In TOML it is a
// number such as 0.28.
type Length int64

// Side is the side of the unit square.
const Side Length = netmodel.Billionths

// Degrees is a latitude or longitude in units of 10⁻⁷ degrees, about 1 cm; north and east
// are positive. In TOML it is a number such as 52.5200066. Further digits are rounded,
// since maps often give more than are meaningful.
type Degrees int64

// Degree is one degree.
const Degree Degrees = 10_000_000

// Probability is a Ratio that may also be written as a number in TOML: 0.1 for "10%".
type Probability sim.Ratio

// BitRate is a bandwidth in bits per second; 0 is unlimited. In TOML it is a string such
// as "10Mbit/s" or "10Mbps", where k, M and G are powers of 1000.
type BitRate int64

// Bit rates, as in 10 * MbitPerSecond.
const (
	BitPerSecond  BitRate = 1
	KbitPerSecond         = 1000 * BitPerSecond
	MbitPerSecond         = 1000 * KbitPerSecond
	GbitPerSecond         = 1000 * MbitPerSecond
)

// ZeroBitRate is "0bit/s": nothing is sent. Only a fault can set it.
const ZeroBitRate = BitRate(netmodel.Stalled)

// Throughput is the bandwidth in a row of a profile, in bits per second. Unlike a BitRate, it
// can't be unlimited, and 0 means that nothing is sent.
type Throughput int64

// MaxBitRate is 1000 Tbit/s: faster than any link, and far below an overflow.
const MaxBitRate = 1_000_000 * GbitPerSecond

// Frequency is a rate in units of 10⁻⁹ events per second; 0 means that none is given. In
// TOML it is a string such as "10/s", "1/m" (minute), "5/h" or "2/d".
//
// A rate such as "1/m" is not a whole number of these units. It is held exactly as a negative
// Frequency, which counts 10⁻⁵ events per day. Gap reads both forms.
type Frequency int64

// perDay is one event per day.
const perDay Frequency = -100_000

const secondsPerDay = 24 * 60 * 60

// Gap returns the time between two events: exactly num/den nanoseconds.
func (f Frequency) Gap() (num, den uint64) {
	if f >= 0 {
		return 1e9 * uint64(PerSecond), uint64(f)
	}
	gap := big.NewRat(secondsPerDay*1e9*int64(perDay), int64(f))
	return gap.Num().Uint64(), gap.Denom().Uint64()
}

// bounds returns the lowest and the highest valid rate in the form that f has, the smaller
// number first.
func (f Frequency) bounds() (low, high Frequency) {
	if f >= 0 {
		return minFrequency, maxFrequency
	}
	return maxFrequency / PerSecond * secondsPerDay * perDay, minFrequency * secondsPerDay * perDay / PerSecond
}

// PerSecond is one event per second.
const PerSecond Frequency = 1_000_000_000

// Bounds of a frequency. At one event in 116 days, a random gap of many times the mean
// still fits a Duration; one event per nanosecond is the resolution of time.
const (
	minFrequency Frequency = 100
	maxFrequency           = 1_000_000_000 * PerSecond
)

// QueueSize bounds the copies that wait at a transmitter, not counting the one being
// sent. In TOML it is a number of copies, a string such as "64KiB", or "unlimited", which
// is also the zero QueueSize.
type QueueSize struct {
	Unit QueueUnit
	Max  int64 // 0 … maxQueue, in units
}

// QueueUnit is what a QueueSize counts.
type QueueUnit uint8

const (
	Unlimited   QueueUnit = iota
	QueueCopies           // copies waiting
	QueueBytes            // bytes waiting, headers included
)

// maxQueue bounds both the copies and the bytes in a queue; 1 TiB.
const maxQueue = 1 << 40

// BurstLoss is loss in bursts, by the model of Gilbert and Elliott. A link is in a good or
// a bad state. For each copy it may change its state once, from good to bad with
// probability P and back with R; it then loses the copy with the probability of its
// state, Good or Bad. In TOML it is a table, where good defaults to "0%" and bad to
// "100%"; a Go literal has to give all four. The zero BurstLoss loses nothing.
type BurstLoss struct{ P, R, Good, Bad Ratio }

// Access is the transmitter that all links of a node share in one direction. In TOML it is
// a bandwidth, or a table of bandwidth and queue. The zero Access is unlimited.
type Access struct {
	Bandwidth BitRate
	Queue     QueueSize // what may wait for it
}

// Number is a number without a unit, in units of 10⁻⁹: 0.5 is Num(0.5).
type Number = sim.Number

// Num returns v, rounded to 10⁻⁹.
func Num(v float64) Number { return Number(math.Round(v * 1e9)) }

// maxNumber bounds a Number. Up to one million, nine decimal places survive the float64
// that the TOML reader returns.
const maxNumber Number = 1e15

// NodeSet selects nodes: those with the given IDs; or Random nodes, drawn once; or all
// nodes, if it is zero. In TOML it is an id, a list, "*", { random = N } or { all_but =
// [ids] }.
type NodeSet struct {
	IDs    []string // as in a NodeList, but not "*"
	Random int64
}

// All reports whether the set contains every node.
func (s NodeSet) All() bool { return len(s.IDs) == 0 && s.Random == 0 }

// Target selects the destinations of messages. The zero Target is "random".
type Target struct {
	How TargetKind
	IDs []string // ToNodes; may include Honest and Adversaries, or be those of AllBut
}

// TargetKind is how the destinations of messages are chosen.
type TargetKind uint8

const (
	ToRandom TargetKind = iota // "random": another node each time
	ToEach                     // "each": one message to each other node
	ToAll                      // "*": one broadcast
	ToNodes                    // the nodes listed
)

// NodeList is a list of node ids, the sets Honest and Adversaries, and at most one
// RandomNodes or Drawn entry. A list with the single entry "*" means all nodes; AllBut
// returns a list of all others. In TOML it is a name, a list, "*", { random = N } or
// { all_but = [ids] }.
type NodeList []string

// StartTime is when a node starts: at Min, or at a random time in Min … Max, both
// included. In TOML it is a duration or { uniform = ["0s", "200ms"] }.
type StartTime struct {
	Min, Max Duration // equal unless Uniform
	Uniform  bool
}

// maxStart is the latest StartTime.
const maxStart = 8760 * time.Hour

// StartAt returns the fixed start time d.
func StartAt(d Duration) StartTime { return StartTime{Min: d, Max: d} }

// Offset is how far a clock is ahead of true time, or behind if negative, in nanoseconds.
// In TOML it is a duration that may begin with a minus sign.
type Offset time.Duration

// PPM is a number of parts per million, in units of 10⁻³: 1000 is 1 ppm. In TOML it is a
// number such as 12.5.
type PPM int64

// LinkSet is a list of links: "a->b" is one direction; "a-b", "a--b" and "a<->b" are
// both. A single Drawn entry means that many random pairs of nodes, each with all links
// between the two. In TOML, the pair ["a", "b"] is the same as "a<->b", and { random = N
// } is Drawn. The entry `{ where = { Medium = "lte" } }` stands for the links of a Selection.
// In [each_failure], the list may also be empty, or the result of AllBut.
type LinkSet []string
