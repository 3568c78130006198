package scenarios

import (
	"meshsim/scenarios/build"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// Names that moved to the package that they belong to. They keep working; `go fix`
// writes the new ones.

// Deprecated: use the same name in package schema.
//
//go:fix inline
type (
	Access             = schema.Access
	Action             = schema.Action
	ActionKind         = schema.ActionKind
	Adversary          = schema.Adversary
	AdversaryKind      = schema.AdversaryKind
	BitRate            = schema.BitRate
	Blackhole          = schema.Blackhole
	BurstLoss          = schema.BurstLoss
	Churn              = schema.Churn
	Claim              = schema.Claim
	Claims             = schema.Claims
	ClockSkew          = schema.ClockSkew
	Clog               = schema.Clog
	ConstantLatency    = schema.ConstantLatency
	ContactPlan        = schema.ContactPlan
	Degrees            = schema.Degrees
	Delay              = schema.Delay
	Disconnect         = schema.Disconnect
	Duration           = schema.Duration
	EmpiricalLatency   = schema.EmpiricalLatency
	EmpiricalSize      = schema.EmpiricalSize
	Equivocate         = schema.Equivocate
	Expect             = schema.Expect
	ExponentialLatency = schema.ExponentialLatency
	ExponentialSize    = schema.ExponentialSize
	Fact               = schema.Fact
	Facts              = schema.Facts
	Fault              = schema.Fault
	FaultKind          = schema.FaultKind
	FixedSize          = schema.FixedSize
	Flap               = schema.Flap
	Flood              = schema.Flood
	Frequency          = schema.Frequency
	Full               = schema.Full
	Geometric          = schema.Geometric
	Grayhole           = schema.Grayhole
	Grid               = schema.Grid
	Handshake          = schema.Handshake
	Handshakes         = schema.Handshakes
	Hold               = schema.Hold
	Introduce          = schema.Introduce
	IntroduceLiars     = schema.IntroduceLiars
	Isolate            = schema.Isolate
	Knowledge          = schema.Knowledge
	Latency            = schema.Latency
	LatencyKind        = schema.LatencyKind
	Length             = schema.Length
	Lie                = schema.Lie
	Line               = schema.Line
	Link               = schema.Link
	LinkChange         = schema.LinkChange
	LinkDown           = schema.LinkDown
	LinkFile           = schema.LinkFile
	LinkOutage         = schema.LinkOutage
	LinkSet            = schema.LinkSet
	LinkValues         = schema.LinkValues
	Links              = schema.Links
	LognormalLatency   = schema.LognormalLatency
	Measure            = schema.Measure
	Memory             = schema.Memory
	Messages           = schema.Messages
	Node               = schema.Node
	NodeCrash          = schema.NodeCrash
	NodeDefaults       = schema.NodeDefaults
	NodeList           = schema.NodeList
	NodeOutage         = schema.NodeOutage
	NodeSet            = schema.NodeSet
	NormalLatency      = schema.NormalLatency
	Number             = schema.Number
	Offset             = schema.Offset
	Override           = schema.Override
	OwnLinks           = schema.OwnLinks
	PPM                = schema.PPM
	ParetoLatency      = schema.ParetoLatency
	Partition          = schema.Partition
	Pause              = schema.Pause
	Probability        = schema.Probability
	ProfileLatency     = schema.ProfileLatency
	QueueSize          = schema.QueueSize
	QueueUnit          = schema.QueueUnit
	Random             = schema.Random
	Ratio              = schema.Ratio
	Reconnect          = schema.Reconnect
	Record             = schema.Record
	Reflections        = schema.Reflections
	Registry           = schema.Registry
	Replay             = schema.Replay
	Requests           = schema.Requests
	Ring               = schema.Ring
	Routing            = schema.Routing
	ScaleFree          = schema.ScaleFree
	Session            = schema.Session
	SetHuman           = schema.SetHuman
	SetPresence        = schema.SetPresence
	Size               = schema.Size
	SizeKind           = schema.SizeKind
	Slander            = schema.Slander
	SmallWorld         = schema.SmallWorld
	Source             = schema.Source
	Star               = schema.Star
	StartTime          = schema.StartTime
	Submit             = schema.Submit
	Swizzle            = schema.Swizzle
	SybilAttack        = schema.SybilAttack
	Tamper             = schema.Tamper
	Target             = schema.Target
	TargetKind         = schema.TargetKind
	Topology           = schema.Topology
	TopologyKind       = schema.TopologyKind
	Torus              = schema.Torus
	Traffic            = schema.Traffic
	TrafficKind        = schema.TrafficKind
	Tree               = schema.Tree
	Trust              = schema.Trust
	UniformLatency     = schema.UniformLatency
	UniformSize        = schema.UniformSize
	Warn               = schema.Warn
	WeibullLatency     = schema.WeibullLatency
	Wire               = schema.Wire
)

// Deprecated: use the same name in package run.
//
//go:fix inline
type (
	AdversaryResult = run.AdversaryResult
	FaultResult     = run.FaultResult
	TrustRanks      = run.TrustRanks
)

// Deprecated: use the same name in package topology.
//
//go:fix inline
type (
	Ends           = topology.Ends
	MeshLink       = topology.MeshLink
	MeshNode       = topology.MeshNode
	PlannedContact = topology.PlannedContact
	Route          = topology.Route
)

// Deprecated: use the same name in package schema.
//
//go:fix inline
const (
	BitPerSecond  = schema.BitPerSecond
	Degree        = schema.Degree
	GbitPerSecond = schema.GbitPerSecond
	KbitPerSecond = schema.KbitPerSecond
	MbitPerSecond = schema.MbitPerSecond
	PerSecond     = schema.PerSecond
	QueueBytes    = schema.QueueBytes
	QueueCopies   = schema.QueueCopies
	Side          = schema.Side
	ToAll         = schema.ToAll
	ToEach        = schema.ToEach
	ToNodes       = schema.ToNodes
	ToRandom      = schema.ToRandom
	Unlimited     = schema.Unlimited
)

// Deprecated: use build.AdversarySchedule.
//
//go:fix inline
type Misconduct = build.AdversarySchedule

// Deprecated: use schema.Drawn.
//
//go:fix inline
func Drawn(n int64) string { return schema.Drawn(n) }

// Deprecated: use schema.KindName.
//
//go:fix inline
func KindName(kind any) string { return schema.KindName(kind) }

// Deprecated: use schema.Constant.
//
//go:fix inline
func Constant(d Duration) Latency { return schema.Constant(d) }

// Deprecated: use schema.Uniform.
//
//go:fix inline
func Uniform(low, high Duration) Latency { return schema.Uniform(low, high) }

// Deprecated: use schema.Normal.
//
//go:fix inline
func Normal(mean, stddev Duration) Latency { return schema.Normal(mean, stddev) }

// Deprecated: use schema.Lognormal.
//
//go:fix inline
func Lognormal(median Duration, sigma Number) Latency { return schema.Lognormal(median, sigma) }

// Deprecated: use schema.Exponential.
//
//go:fix inline
func Exponential(mean Duration) Latency { return schema.Exponential(mean) }

// Deprecated: use schema.Pareto.
//
//go:fix inline
func Pareto(scale Duration, shape Number) Latency { return schema.Pareto(scale, shape) }

// Deprecated: use schema.Weibull.
//
//go:fix inline
func Weibull(scale Duration, shape Number) Latency { return schema.Weibull(scale, shape) }

// Deprecated: use schema.Num.
//
//go:fix inline
func Num(v float64) Number { return schema.Num(v) }

// Deprecated: use schema.StartAt.
//
//go:fix inline
func StartAt(d Duration) StartTime { return schema.StartAt(d) }

// Deprecated: use schema.ParseDuration.
//
//go:fix inline
func ParseDuration(s string) (Duration, error) { return schema.ParseDuration(s) }

// Deprecated: use schema.ParseSeed.
//
//go:fix inline
func ParseSeed(s string) (sim.Seed, error) { return schema.ParseSeed(s) }

// Deprecated: use schema.Bytes.
//
//go:fix inline
func Bytes(n int64) Size { return schema.Bytes(n) }

// Deprecated: use RoutePath.
//
//go:fix inline
type Way = RoutePath

// Deprecated: use Snapshot.
//
//go:fix inline
type Moment = Snapshot

// Deprecated: use Reduction.
//
//go:fix inline
type Edit = Reduction
