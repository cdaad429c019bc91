package stage

import (
	"github.com/gangplan/gangplan/policies/plugins"
	"github.com/gangplan/gangplan/policies/queue"
	"github.com/gangplan/gangplan/policies/tas"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/order"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// Deprecated: use [plugins.Candidate].
type Candidate = plugins.Candidate

// Deprecated: use [plugins.Raw].
type Raw = plugins.Raw

// Deprecated: use [plugins.AnyMarked].
func AnyMarked(marks []uint64, first, last int32) bool {
	return plugins.AnyMarked(marks, first, last)
}

// Deprecated: use [queue.Classes].
type Classes = queue.Classes

// Deprecated: use [queue.NewClasses].
func NewClasses(items int) *Classes {
	return queue.NewClasses(items)
}

// Deprecated: use [queue.NewClassesIn].
func NewClassesIn(arena *order.Arena, classOf []int32) *Classes {
	return queue.NewClassesIn(arena, classOf)
}

// Deprecated: use [tas.Leaves].
type Leaves = tas.Leaves

// Deprecated: use [topology.Toleration].
type Toleration = topology.Toleration

// Deprecated: use [topology.Operator].
type Operator = topology.Operator

// Deprecated: use [topology.Requirement].
type Requirement = topology.Requirement

// Deprecated: use [topology.In].
const In = topology.In

// Deprecated: use [topology.NotIn].
const NotIn = topology.NotIn

// Deprecated: use [topology.Exists].
const Exists = topology.Exists

// Deprecated: use [topology.DoesNotExist].
const DoesNotExist = topology.DoesNotExist

// Deprecated: use [topology.Gt].
const Gt = topology.Gt

// Deprecated: use [topology.Lt].
const Lt = topology.Lt

// Deprecated: use [tas.Filter].
type Filter = tas.Filter

// Deprecated: use [tas.Verdict].
type Verdict = tas.Verdict

// Deprecated: use [tas.Accepted].
const Accepted = tas.Accepted

// Deprecated: use [tas.NotSelected].
const NotSelected = tas.NotSelected

// Deprecated: use [tas.NotAffine].
const NotAffine = tas.NotAffine

// Deprecated: use [tas.Tainted].
const Tainted = tas.Tainted

// Deprecated: use [tas.Verdicts].
type Verdicts = tas.Verdicts

// Deprecated: use [plugins.Fleet].
type Fleet = plugins.Fleet

// Deprecated: use [plugins.NodeState].
type NodeState = plugins.NodeState

// Deprecated: use [plugins.NodePreferences].
type Liking = plugins.NodePreferences

// Deprecated: use [plugins.NotFeasible].
const NotFeasible = plugins.NotFeasible

// Deprecated: use [plugins.PodRequest].
type Want = plugins.PodRequest

// Deprecated: use [plugins.NewFleet].
func NewFleet(v sim.View, p *Profile, d DeviceScorer, likings []Liking) *Fleet {
	return plugins.NewFleet(v, p, d, likings)
}

// Deprecated: use [plugins.NodeInfo].
type Site = plugins.NodeInfo

// Deprecated: use [plugins.PodInfo].
type Guest = plugins.PodInfo

// Deprecated: use [plugins.Typical].
type Typical = plugins.Typical

// Deprecated: use [plugins.TypicalOf].
func TypicalOf(kinds []Typical) []Typical {
	return plugins.TypicalOf(kinds)
}

// Deprecated: use [plugins.Fragments].
type Fragments = plugins.Fragments

// Deprecated: use [plugins.NewFragments].
func NewFragments(kinds []Typical) *Fragments {
	return plugins.NewFragments(kinds)
}

// Deprecated: use [plugins.Groups].
type Groups[K comparable] = plugins.Groups[K]

// Deprecated: use [plugins.NewGroups].
func NewGroups[K comparable](nodes int) *Groups[K] {
	return plugins.NewGroups[K](nodes)
}

// Deprecated: use [tas.Limiting].
func Limiting(pod, room *topology.Resources) (int32, topology.Resource) {
	return tas.Limiting(pod, room)
}

// Deprecated: use [tas.FailureContext].
type Why = tas.FailureContext

// Deprecated: use [tas.Placement].
type Placement = tas.Placement

// Deprecated: use [tas.ByKueue].
const ByKueue = tas.ByKueue

// Deprecated: use [tas.RackAware].
const RackAware = tas.RackAware

// Deprecated: use [tas.FewestDomains].
const FewestDomains = tas.FewestDomains

// Deprecated: use [tas.SpreadOut].
const SpreadOut = tas.SpreadOut

// Deprecated: use [tas.KeepWhole].
const KeepWhole = tas.KeepWhole

// Deprecated: use [tas.PlacementNames].
var PlacementNames = tas.PlacementNames

// Deprecated: use [plugins.Victim].
type Victim = plugins.Victim

// Deprecated: use [plugins.MoreImportant].
func MoreImportant(a, b Victim) int {
	return plugins.MoreImportant(a, b)
}

// Deprecated: use [plugins.Node].
type Node = plugins.Node

// Deprecated: use [plugins.Space].
type Space = plugins.Space

// Deprecated: use [plugins.Victims].
type Sacrifice = plugins.Victims

// Deprecated: use [plugins.Reprieve].
func Reprieve(node Node, pods []Victim) (s Sacrifice, ok bool) {
	return plugins.Reprieve(node, pods)
}

// Deprecated: use [plugins.PreemptionCandidates].
func PreemptionCandidates(nodes int) int {
	return plugins.PreemptionCandidates(nodes)
}

// Deprecated: use [queue.Timing].
type Pace = queue.Timing

// Deprecated: use [queue.Queue].
type Queue = queue.Queue

// Deprecated: use [queue.NewQueue].
func NewQueue(pods int, pace Pace) *Queue {
	return queue.NewQueue(pods, pace)
}

// Deprecated: use [plugins.FilterStatus].
type Refusal = plugins.FilterStatus

// Deprecated: use [plugins.NodeUnschedulable].
const NodeUnschedulable = plugins.NodeUnschedulable

// Deprecated: use [plugins.NodeName].
const NodeName = plugins.NodeName

// Deprecated: use [plugins.NodeTaint].
const NodeTaint = plugins.NodeTaint

// Deprecated: use [plugins.NodeSelector].
const NodeSelector = plugins.NodeSelector

// Deprecated: use [plugins.TooManyPods].
const TooManyPods = plugins.TooManyPods

// Deprecated: use [plugins.LacksCPU].
const LacksCPU = plugins.LacksCPU

// Deprecated: use [plugins.LacksMemory].
const LacksMemory = plugins.LacksMemory

// Deprecated: use [plugins.LacksGPU].
const LacksGPU = plugins.LacksGPU

// Deprecated: use [plugins.SpreadLabel].
const SpreadLabel = plugins.SpreadLabel

// Deprecated: use [plugins.SpreadSkew].
const SpreadSkew = plugins.SpreadSkew

// Deprecated: use [plugins.PodAffinity].
const PodAffinity = plugins.PodAffinity

// Deprecated: use [plugins.PodAntiAffinity].
const PodAntiAffinity = plugins.PodAntiAffinity

// Deprecated: use [plugins.Unresolvable].
const Unresolvable = plugins.Unresolvable

// Deprecated: use [plugins.FilterResources].
func FilterResources(d *Demand, l *Load) Refusal {
	return plugins.FilterResources(d, l)
}

// Deprecated: use [plugins.NoSchedule].
const NoSchedule = plugins.NoSchedule

// Deprecated: use [plugins.NoExecute].
const NoExecute = plugins.NoExecute

// Deprecated: use [plugins.PreferNoSchedule].
const PreferNoSchedule = plugins.PreferNoSchedule

// Deprecated: use [plugins.HardTaint].
func HardTaint(taints []topology.Taint) (topology.Taint, bool) {
	return plugins.HardTaint(taints)
}

// Deprecated: use [plugins.SoftTaints].
func SoftTaints(taints []topology.Taint, tolerations []Toleration) (n int64) {
	return plugins.SoftTaints(taints, tolerations)
}

// Deprecated: use [plugins.Explain].
func Explain(nodes int, refusals []Refusal) string {
	return plugins.Explain(nodes, refusals)
}

// Deprecated: use [tas.Algorithm].
type Algorithm = tas.Algorithm

// Deprecated: use [tas.BestFit].
const BestFit = tas.BestFit

// Deprecated: use [tas.LeastFreeCapacity].
const LeastFreeCapacity = tas.LeastFreeCapacity

// Deprecated: use [tas.Preset].
type Preset = tas.Preset

// Deprecated: use [tas.Version].
var Kueue013, _ = tas.Version("0.13")

// Deprecated: use [tas.Version].
var Kueue017, _ = tas.Version("0.17")

// Deprecated: use [tas.Version].
var Kueue019, _ = tas.Version("0.19")

// Deprecated: use [tas.MaxLayers].
const MaxLayers = tas.MaxLayers

// Deprecated: use [tas.Layer].
type Layer = tas.Layer

// Deprecated: use [tas.Request].
type Request = tas.Request

// Deprecated: use [tas.Resolve].
func Resolve(t *workloads.TopologyRequest, count int32, c *topology.Cluster, leaf int32, p *Preset) (Request, error) {
	return tas.Resolve(t, count, c, leaf, p)
}

// Deprecated: use [plugins.SampleSize].
func SampleSize(nodes int) int {
	return plugins.SampleSize(nodes)
}

// Deprecated: use [plugins.MaxScore].
const MaxScore = plugins.MaxScore

// Deprecated: use [plugins.Plugin].
type Plugin = plugins.Plugin

// Deprecated: use [plugins.TaintToleration].
const TaintToleration = plugins.TaintToleration

// Deprecated: use [plugins.NodeAffinity].
const NodeAffinity = plugins.NodeAffinity

// Deprecated: use [plugins.PodTopologySpread].
const PodTopologySpread = plugins.PodTopologySpread

// Deprecated: use [plugins.InterPodAffinity].
const InterPodAffinity = plugins.InterPodAffinity

// Deprecated: use [plugins.NodeResourcesFit].
const NodeResourcesFit = plugins.NodeResourcesFit

// Deprecated: use [plugins.BalancedAllocation].
const BalancedAllocation = plugins.BalancedAllocation

// Deprecated: use [plugins.ImageLocality].
const ImageLocality = plugins.ImageLocality

// Deprecated: use [plugins.NumPlugins].
const NumPlugins = plugins.NumPlugins

// Deprecated: use [plugins.Weights].
type Weights = plugins.Weights

// Deprecated: use [plugins.DefaultWeights].
var DefaultWeights = plugins.DefaultWeights

// Deprecated: use [plugins.NonZero].
func NonZero(r topology.Resources) topology.Resources {
	return plugins.NonZero(r)
}

// Deprecated: use [plugins.Demand].
type Demand = plugins.Demand

// Deprecated: use [plugins.NewDemand].
func NewDemand(r topology.Resources) Demand {
	return plugins.NewDemand(r)
}

// Deprecated: use [plugins.Load].
type Load = plugins.Load

// Deprecated: use [plugins.Profile].
type Profile = plugins.Profile

// Deprecated: use [plugins.SpreadProfile].
func SpreadProfile() *Profile {
	return plugins.SpreadProfile()
}

// Deprecated: use [plugins.PackProfile].
func PackProfile() *Profile {
	return plugins.PackProfile()
}

// Deprecated: use [plugins.NormalizeTaints].
func NormalizeTaints(scores []int64) {
	plugins.NormalizeTaints(scores)
}

// Deprecated: use [plugins.NormalizePreference].
func NormalizePreference(scores []int64) {
	plugins.NormalizePreference(scores)
}

// Deprecated: use [plugins.NormalizeAffinity].
func NormalizeAffinity(scores []int64) {
	plugins.NormalizeAffinity(scores)
}

// Deprecated: use [plugins.SpreadTerm].
type SpreadTerm = plugins.SpreadTerm

// Deprecated: use [plugins.NoSpread].
const NoSpread = plugins.NoSpread

// Deprecated: use [plugins.SpreadScore].
func SpreadScore(terms []SpreadTerm) int64 {
	return plugins.SpreadScore(terms)
}

// Deprecated: use [plugins.NormalizeSpread].
func NormalizeSpread(scores []int64) {
	plugins.NormalizeSpread(scores)
}

// Deprecated: use [plugins.ImageScore].
func ImageScore(bytes, containers int64) int64 {
	return plugins.ImageScore(bytes, containers)
}

// Deprecated: use [plugins.DeviceScorer].
type DeviceScorer = plugins.DeviceScorer

// Deprecated: use [plugins.Largest].
type Largest = plugins.Largest

// Deprecated: use [plugins.LookupDeviceScorer].
func LookupDeviceScorer(name string, most Largest, f *Fragments) DeviceScorer {
	return plugins.LookupDeviceScorer(name, most, f)
}

// Deprecated: use [plugins.TightFit].
type TightFit = plugins.TightFit

// Deprecated: use [plugins.DotProduct].
type DotProduct = plugins.DotProduct

// Deprecated: use [plugins.Clustering].
type Clustering = plugins.Clustering

// Deprecated: use [plugins.Packing].
type Packing = plugins.Packing

// Deprecated: use [plugins.FGD].
type FGD = plugins.FGD

// Deprecated: use [plugins.Strategy].
type Strategy = plugins.Strategy

// Deprecated: use [plugins.LeastAllocated].
const LeastAllocated = plugins.LeastAllocated

// Deprecated: use [plugins.MostAllocated].
const MostAllocated = plugins.MostAllocated

// Deprecated: use [plugins.RequestedToCapacityRatio].
const RequestedToCapacityRatio = plugins.RequestedToCapacityRatio

// Deprecated: use [plugins.Weighted].
type Weighted = plugins.Weighted

// Deprecated: use [plugins.FitScorer].
type FitScorer = plugins.FitScorer

// Deprecated: use [plugins.Point].
type Point = plugins.Point

// Deprecated: use [plugins.Shape].
type Shape = plugins.Shape

// Deprecated: use [plugins.BalancedScorer].
type BalancedScorer = plugins.BalancedScorer

// Deprecated: use [tas.Slot].
type Slot = tas.Slot

// Deprecated: use [tas.Search].
type Search = tas.Search

// Deprecated: use [tas.Failure].
type Failure = tas.Failure

// Deprecated: use [tas.NewSearch].
func NewSearch(c *topology.Cluster, leaf int32) *Search {
	return tas.NewSearch(c, leaf)
}
