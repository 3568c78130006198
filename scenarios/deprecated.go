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

// Deprecated: use schema.Access.
//
//go:fix inline
type Access = schema.Access

// Deprecated: use schema.Action.
//
//go:fix inline
type Action = schema.Action

// Deprecated: use schema.ActionKind.
//
//go:fix inline
type ActionKind = schema.ActionKind

// Deprecated: use schema.Adversary.
//
//go:fix inline
type Adversary = schema.Adversary

// Deprecated: use schema.AdversaryKind.
//
//go:fix inline
type AdversaryKind = schema.AdversaryKind

// Deprecated: use run.AdversaryResult.
//
//go:fix inline
type AdversaryResult = run.AdversaryResult

// Deprecated: use schema.BitRate.
//
//go:fix inline
type BitRate = schema.BitRate

// Deprecated: use schema.Blackhole.
//
//go:fix inline
type Blackhole = schema.Blackhole

// Deprecated: use schema.BurstLoss.
//
//go:fix inline
type BurstLoss = schema.BurstLoss

// Deprecated: use schema.Churn.
//
//go:fix inline
type Churn = schema.Churn

// Deprecated: use schema.Claim.
//
//go:fix inline
type Claim = schema.Claim

// Deprecated: use schema.Claims.
//
//go:fix inline
type Claims = schema.Claims

// Deprecated: use schema.ClockSkew.
//
//go:fix inline
type ClockSkew = schema.ClockSkew

// Deprecated: use schema.Clog.
//
//go:fix inline
type Clog = schema.Clog

// Deprecated: use schema.ConstantLatency.
//
//go:fix inline
type ConstantLatency = schema.ConstantLatency

// Deprecated: use schema.ContactPlan.
//
//go:fix inline
type ContactPlan = schema.ContactPlan

// Deprecated: use schema.Degrees.
//
//go:fix inline
type Degrees = schema.Degrees

// Deprecated: use schema.Delay.
//
//go:fix inline
type Delay = schema.Delay

// Deprecated: use schema.Disconnect.
//
//go:fix inline
type Disconnect = schema.Disconnect

// Deprecated: use schema.Duration.
//
//go:fix inline
type Duration = schema.Duration

// Deprecated: use schema.EmpiricalLatency.
//
//go:fix inline
type EmpiricalLatency = schema.EmpiricalLatency

// Deprecated: use schema.EmpiricalSize.
//
//go:fix inline
type EmpiricalSize = schema.EmpiricalSize

// Deprecated: use topology.Ends.
//
//go:fix inline
type Ends = topology.Ends

// Deprecated: use schema.Equivocate.
//
//go:fix inline
type Equivocate = schema.Equivocate

// Deprecated: use schema.Expect.
//
//go:fix inline
type Expect = schema.Expect

// Deprecated: use schema.ExponentialLatency.
//
//go:fix inline
type ExponentialLatency = schema.ExponentialLatency

// Deprecated: use schema.ExponentialSize.
//
//go:fix inline
type ExponentialSize = schema.ExponentialSize

// Deprecated: use schema.Fact.
//
//go:fix inline
type Fact = schema.Fact

// Deprecated: use schema.Facts.
//
//go:fix inline
type Facts = schema.Facts

// Deprecated: use schema.Fault.
//
//go:fix inline
type Fault = schema.Fault

// Deprecated: use schema.FaultKind.
//
//go:fix inline
type FaultKind = schema.FaultKind

// Deprecated: use run.FaultResult.
//
//go:fix inline
type FaultResult = run.FaultResult

// Deprecated: use schema.FixedSize.
//
//go:fix inline
type FixedSize = schema.FixedSize

// Deprecated: use schema.Flap.
//
//go:fix inline
type Flap = schema.Flap

// Deprecated: use schema.Flood.
//
//go:fix inline
type Flood = schema.Flood

// Deprecated: use schema.Frequency.
//
//go:fix inline
type Frequency = schema.Frequency

// Deprecated: use schema.Full.
//
//go:fix inline
type Full = schema.Full

// Deprecated: use schema.Geometric.
//
//go:fix inline
type Geometric = schema.Geometric

// Deprecated: use schema.Grayhole.
//
//go:fix inline
type Grayhole = schema.Grayhole

// Deprecated: use schema.Grid.
//
//go:fix inline
type Grid = schema.Grid

// Deprecated: use schema.Handshake.
//
//go:fix inline
type Handshake = schema.Handshake

// Deprecated: use schema.Handshakes.
//
//go:fix inline
type Handshakes = schema.Handshakes

// Deprecated: use schema.Hold.
//
//go:fix inline
type Hold = schema.Hold

// Deprecated: use schema.Introduce.
//
//go:fix inline
type Introduce = schema.Introduce

// Deprecated: use schema.IntroduceLiars.
//
//go:fix inline
type IntroduceLiars = schema.IntroduceLiars

// Deprecated: use schema.Isolate.
//
//go:fix inline
type Isolate = schema.Isolate

// Deprecated: use schema.Knowledge.
//
//go:fix inline
type Knowledge = schema.Knowledge

// Deprecated: use schema.Latency.
//
//go:fix inline
type Latency = schema.Latency

// Deprecated: use schema.LatencyKind.
//
//go:fix inline
type LatencyKind = schema.LatencyKind

// Deprecated: use schema.Length.
//
//go:fix inline
type Length = schema.Length

// Deprecated: use schema.Lie.
//
//go:fix inline
type Lie = schema.Lie

// Deprecated: use schema.Line.
//
//go:fix inline
type Line = schema.Line

// Deprecated: use schema.Link.
//
//go:fix inline
type Link = schema.Link

// Deprecated: use schema.LinkChange.
//
//go:fix inline
type LinkChange = schema.LinkChange

// Deprecated: use schema.LinkDown.
//
//go:fix inline
type LinkDown = schema.LinkDown

// Deprecated: use schema.LinkFile.
//
//go:fix inline
type LinkFile = schema.LinkFile

// Deprecated: use schema.LinkOutage.
//
//go:fix inline
type LinkOutage = schema.LinkOutage

// Deprecated: use schema.LinkSet.
//
//go:fix inline
type LinkSet = schema.LinkSet

// Deprecated: use schema.LinkValues.
//
//go:fix inline
type LinkValues = schema.LinkValues

// Deprecated: use schema.Links.
//
//go:fix inline
type Links = schema.Links

// Deprecated: use schema.LognormalLatency.
//
//go:fix inline
type LognormalLatency = schema.LognormalLatency

// Deprecated: use schema.Measure.
//
//go:fix inline
type Measure = schema.Measure

// Deprecated: use schema.Memory.
//
//go:fix inline
type Memory = schema.Memory

// Deprecated: use topology.MeshLink.
//
//go:fix inline
type MeshLink = topology.MeshLink

// Deprecated: use topology.MeshNode.
//
//go:fix inline
type MeshNode = topology.MeshNode

// Deprecated: use schema.Messages.
//
//go:fix inline
type Messages = schema.Messages

// Deprecated: use build.AdversarySchedule.
//
//go:fix inline
type Misconduct = build.AdversarySchedule

// Deprecated: use schema.Node.
//
//go:fix inline
type Node = schema.Node

// Deprecated: use schema.NodeCrash.
//
//go:fix inline
type NodeCrash = schema.NodeCrash

// Deprecated: use schema.NodeDefaults.
//
//go:fix inline
type NodeDefaults = schema.NodeDefaults

// Deprecated: use schema.NodeList.
//
//go:fix inline
type NodeList = schema.NodeList

// Deprecated: use schema.NodeOutage.
//
//go:fix inline
type NodeOutage = schema.NodeOutage

// Deprecated: use schema.NodeSet.
//
//go:fix inline
type NodeSet = schema.NodeSet

// Deprecated: use schema.NormalLatency.
//
//go:fix inline
type NormalLatency = schema.NormalLatency

// Deprecated: use schema.Number.
//
//go:fix inline
type Number = schema.Number

// Deprecated: use schema.Offset.
//
//go:fix inline
type Offset = schema.Offset

// Deprecated: use schema.Override.
//
//go:fix inline
type Override = schema.Override

// Deprecated: use schema.OwnLinks.
//
//go:fix inline
type OwnLinks = schema.OwnLinks

// Deprecated: use schema.PPM.
//
//go:fix inline
type PPM = schema.PPM

// Deprecated: use schema.ParetoLatency.
//
//go:fix inline
type ParetoLatency = schema.ParetoLatency

// Deprecated: use schema.Partition.
//
//go:fix inline
type Partition = schema.Partition

// Deprecated: use schema.Pause.
//
//go:fix inline
type Pause = schema.Pause

// Deprecated: use topology.PlannedContact.
//
//go:fix inline
type PlannedContact = topology.PlannedContact

// Deprecated: use schema.Probability.
//
//go:fix inline
type Probability = schema.Probability

// Deprecated: use schema.ProfileLatency.
//
//go:fix inline
type ProfileLatency = schema.ProfileLatency

// Deprecated: use schema.QueueSize.
//
//go:fix inline
type QueueSize = schema.QueueSize

// Deprecated: use schema.QueueUnit.
//
//go:fix inline
type QueueUnit = schema.QueueUnit

// Deprecated: use schema.Random.
//
//go:fix inline
type Random = schema.Random

// Deprecated: use schema.Ratio.
//
//go:fix inline
type Ratio = schema.Ratio

// Deprecated: use schema.Reconnect.
//
//go:fix inline
type Reconnect = schema.Reconnect

// Deprecated: use schema.Record.
//
//go:fix inline
type Record = schema.Record

// Deprecated: use schema.Reflections.
//
//go:fix inline
type Reflections = schema.Reflections

// Deprecated: use schema.Registry.
//
//go:fix inline
type Registry = schema.Registry

// Deprecated: use schema.Replay.
//
//go:fix inline
type Replay = schema.Replay

// Deprecated: use schema.Requests.
//
//go:fix inline
type Requests = schema.Requests

// Deprecated: use schema.Ring.
//
//go:fix inline
type Ring = schema.Ring

// Deprecated: use topology.Route.
//
//go:fix inline
type Route = topology.Route

// Deprecated: use schema.Routing.
//
//go:fix inline
type Routing = schema.Routing

// Deprecated: use schema.ScaleFree.
//
//go:fix inline
type ScaleFree = schema.ScaleFree

// Deprecated: use schema.Session.
//
//go:fix inline
type Session = schema.Session

// Deprecated: use schema.SetHuman.
//
//go:fix inline
type SetHuman = schema.SetHuman

// Deprecated: use schema.SetPresence.
//
//go:fix inline
type SetPresence = schema.SetPresence

// Deprecated: use schema.Size.
//
//go:fix inline
type Size = schema.Size

// Deprecated: use schema.SizeKind.
//
//go:fix inline
type SizeKind = schema.SizeKind

// Deprecated: use schema.Slander.
//
//go:fix inline
type Slander = schema.Slander

// Deprecated: use schema.SmallWorld.
//
//go:fix inline
type SmallWorld = schema.SmallWorld

// Deprecated: use schema.Source.
//
//go:fix inline
type Source = schema.Source

// Deprecated: use schema.Star.
//
//go:fix inline
type Star = schema.Star

// Deprecated: use schema.StartTime.
//
//go:fix inline
type StartTime = schema.StartTime

// Deprecated: use schema.Submit.
//
//go:fix inline
type Submit = schema.Submit

// Deprecated: use schema.Swizzle.
//
//go:fix inline
type Swizzle = schema.Swizzle

// Deprecated: use schema.SybilAttack.
//
//go:fix inline
type SybilAttack = schema.SybilAttack

// Deprecated: use schema.Tamper.
//
//go:fix inline
type Tamper = schema.Tamper

// Deprecated: use schema.Target.
//
//go:fix inline
type Target = schema.Target

// Deprecated: use schema.TargetKind.
//
//go:fix inline
type TargetKind = schema.TargetKind

// Deprecated: use schema.Topology.
//
//go:fix inline
type Topology = schema.Topology

// Deprecated: use schema.TopologyKind.
//
//go:fix inline
type TopologyKind = schema.TopologyKind

// Deprecated: use schema.Torus.
//
//go:fix inline
type Torus = schema.Torus

// Deprecated: use schema.Traffic.
//
//go:fix inline
type Traffic = schema.Traffic

// Deprecated: use schema.TrafficKind.
//
//go:fix inline
type TrafficKind = schema.TrafficKind

// Deprecated: use schema.Tree.
//
//go:fix inline
type Tree = schema.Tree

// Deprecated: use schema.Trust.
//
//go:fix inline
type Trust = schema.Trust

// Deprecated: use run.TrustRanks.
//
//go:fix inline
type TrustRanks = run.TrustRanks

// Deprecated: use schema.UniformLatency.
//
//go:fix inline
type UniformLatency = schema.UniformLatency

// Deprecated: use schema.UniformSize.
//
//go:fix inline
type UniformSize = schema.UniformSize

// Deprecated: use schema.Warn.
//
//go:fix inline
type Warn = schema.Warn

// Deprecated: use schema.WeibullLatency.
//
//go:fix inline
type WeibullLatency = schema.WeibullLatency

// Deprecated: use schema.Wire.
//
//go:fix inline
type Wire = schema.Wire

// Deprecated: use schema.BitPerSecond.
//
//go:fix inline
const BitPerSecond = schema.BitPerSecond

// Deprecated: use schema.Degree.
//
//go:fix inline
const Degree = schema.Degree

// Deprecated: use schema.GbitPerSecond.
//
//go:fix inline
const GbitPerSecond = schema.GbitPerSecond

// Deprecated: use schema.KbitPerSecond.
//
//go:fix inline
const KbitPerSecond = schema.KbitPerSecond

// Deprecated: use schema.MbitPerSecond.
//
//go:fix inline
const MbitPerSecond = schema.MbitPerSecond

// Deprecated: use schema.PerSecond.
//
//go:fix inline
const PerSecond = schema.PerSecond

// Deprecated: use schema.QueueBytes.
//
//go:fix inline
const QueueBytes = schema.QueueBytes

// Deprecated: use schema.QueueCopies.
//
//go:fix inline
const QueueCopies = schema.QueueCopies

// Deprecated: use schema.Side.
//
//go:fix inline
const Side = schema.Side

// Deprecated: use schema.ToAll.
//
//go:fix inline
const ToAll = schema.ToAll

// Deprecated: use schema.ToEach.
//
//go:fix inline
const ToEach = schema.ToEach

// Deprecated: use schema.ToNodes.
//
//go:fix inline
const ToNodes = schema.ToNodes

// Deprecated: use schema.ToRandom.
//
//go:fix inline
const ToRandom = schema.ToRandom

// Deprecated: use schema.Unlimited.
//
//go:fix inline
const Unlimited = schema.Unlimited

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
