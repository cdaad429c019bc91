package sweep

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/size"
)

// A Space has the setups of a sweep along their dimensions. It finds, measures and names setups, and cannot see a verdict.
type Space struct {
	Dimensions []*Dimension
	Setups     []*Setup // in the order of their numbers on each dimension
	Base       *Setup   // today's, as far as the sweep has it
	Packed     []*Setup // further rows: some of Setups with packing
	Baseline   *Setup   // today's cluster, if it had to be simulated beside the cells; nil otherwise

	grid     *pointGrid
	steps    []stepLine // nil unless every setting has its steps
	scenario *file.File // of Base; empty if its cell has none
	targets  []size.Target
}

// A Setup is one combination of values, with all its seeds. In a sweep with steps, their rows take the place of the policies.
type Setup struct {
	ranking.Candidate
	// Cells has the cell of each run.
	Cells []*Cell

	// Fault stands in place of the delays if they leave out jobs that another setup finishes. It is "" otherwise.
	Fault string

	// Estimate is the real wait to expect, as gangplan size would judge it. It may be nil.
	Estimate *size.Estimate

	rowLabel string // of a step or of the recommended changes; "" for a policy that was asked for
}

// markFaults gives some setups their Fault, against all others of the review. A job for which no node is bought is no fault of a size.
func (sp *Space) markFaults(setups []*Setup) {
	faults := ranking.Faults(candidatesOf(lists.Distinct(slices.Concat(setups, sp.Setups))))
	for i, s := range setups {
		switch {
		case sp.isStopped(s):
			s.Fault, s.IsStopped = stoppedWord, true
		case s.Amount(metrics.UndoneJobs) > float64(sp.excusedJobs(s)):
			s.Fault = faults[i]
		}
	}
}

func (sp *Space) name(s *Setup) {
	policy := sp.Policy()
	s.Setting = Describe(s, sp.Except(policy))
	switch {
	case policy == nil:
		s.Name = cmp.Or(s.Setting, s.Name)
	case s.Setting == "":
		s.Name = policy.Label(s)
	default:
		s.Name = policy.Label(s) + " (" + s.Setting + ")"
	}
}

// findBase narrows the setups axis by axis, the demand first. If an axis lacks today's value, it takes the least demand, the
// nearest size that carries the load, the cheapest uplinks, and of all else the best.
func (sp *Space) findBase() *Setup {
	left := sp.Setups
	narrow := func(keep func(*Setup) bool) {
		if kept := lists.Filter(left, keep); kept != nil {
			left = kept
		}
	}
	narrowToLeast := func(key func(*Setup) float64) {
		least := slices.Min(lists.Map(left, key))
		narrow(func(s *Setup) bool { return key(s) == least })
	}

	for _, d := range slices.Backward(sp.Dimensions) {
		switch {
		case d.today >= 0:
			narrow(d.IsToday)
		case d.IsPolicy() && sp.grid.RecommendationOfFirstStep().HasChanges(): // they are for the scheduler that is assumed
			narrow(func(s *Setup) bool { return s.Label() == sp.grid.RecommendationOfFirstStep().Policy })
		case d.Role == DemandRole:
			narrowToLeast(d.severity)
			narrowToLeast(d.Number)
		case d.isRatio():
			narrowToLeast(func(s *Setup) float64 { return -d.Number(s) })
		case d.Role == SizeRole:
			if len(sp.sizeAxes()) > 1 {
				narrow(func(s *Setup) bool { return !sp.grid.Today.tradesModels(s) })
			}
			carrying := lists.Map(lists.Filter(left, (*Setup).carriesLoad), (*Setup).gpus)
			narrow(func(s *Setup) bool { return slices.Contains(carrying, s.gpus()) })
			today := file.Or(sp.grid.Today, Today{}).GPUs
			narrowToLeast(func(s *Setup) float64 { return math.Abs(float64(s.gpus()) - today) })
		}
	}
	if sp.grid.NeedsUplinks > 0 { // topology is the best only by a guess
		narrow(func(s *Setup) bool { return !ranking.UsesTopology(s.Cells[0].Run()) })
	}
	return slices.MinFunc(left, byOutcome)
}

func (s *Setup) carriesLoad() bool { return s.Fault == "" && s.KeepsUp() }

// byOutcome puts the better setup first. Names break a tie, so that the order of the study does not.
func byOutcome(a, b *Setup) int {
	by := func(metric string) int { return cmp.Compare(a.Amount(metric), b.Amount(metric)) }
	return cmp.Or(cmp.Compare(a.Fault, b.Fault), by(metrics.WorkDelay), by(metrics.JobDelay), cmp.Compare(a.Name, b.Name))
}

// Candidates returns that of each setup.
func (sp *Space) Candidates() []*ranking.Candidate { return candidatesOf(sp.Setups) }

func candidatesOf(setups []*Setup) []*ranking.Candidate {
	return lists.Map(setups, func(s *Setup) *ranking.Candidate { return &s.Candidate })
}

// Policy returns the dimension of the policies, or nil.
func (sp *Space) Policy() *Dimension { return sp.dimension((*Dimension).IsPolicy) }

// ComparesPolicies reports whether policies are a choice of the sweep, and no steps or recommended changes.
func (sp *Space) ComparesPolicies() bool { return sp.Policy() != nil && !sp.advises() }

// WithRole returns all dimensions that have a role, or nil.
func (sp *Space) WithRole(role Role) []*Dimension {
	return lists.Filter(sp.Dimensions, func(d *Dimension) bool { return d.Role == role })
}

func (sp *Space) dimension(matches func(*Dimension) bool) *Dimension {
	if at := slices.IndexFunc(sp.Dimensions, matches); at >= 0 {
		return sp.Dimensions[at]
	}
	return nil
}

// Except returns the dimensions without some, which may be nil.
func (sp *Space) Except(some ...*Dimension) []*Dimension {
	return lists.Filter(sp.Dimensions, func(d *Dimension) bool { return !slices.Contains(some, d) })
}

// Agrees reports whether two setups have the same values on some dimensions.
func (s *Setup) Agrees(other *Setup, on ...*Dimension) bool {
	return !slices.ContainsFunc(on, func(d *Dimension) bool { return s.at(d.Index) != other.at(d.Index) })
}

// Groups divides setups by their values on some dimensions.
func Groups(setups []*Setup, by ...*Dimension) [][]*Setup {
	groups := lists.GroupBy(setups, func(s *Setup) string {
		return fmt.Sprint(lists.Map(by, func(d *Dimension) int { return s.at(d.Index) }))
	})
	for _, d := range by {
		slices.SortStableFunc(groups, func(a, b []*Setup) int { return cmp.Compare(d.Number(a[0]), d.Number(b[0])) })
	}
	return groups
}

// line returns the setups that differ from one on some dimensions at most. Sizes and numbers ascend, and names are sorted.
func (sp *Space) line(through *Setup, along ...*Dimension) []*Setup {
	others := sp.Except(along...)
	line := lists.Filter(sp.Setups, func(s *Setup) bool { return s.Agrees(through, others...) })
	if len(along) > 1 || along[0].Numbers == nil {
		slices.SortFunc(line, func(a, b *Setup) int {
			return cmp.Or(a.gpus()-b.gpus(), cmp.Compare(Describe(a, along), Describe(b, along)))
		})
	}
	return line
}

func (sp *Space) sizesDiffer() bool { return DifferInGPUs(sp.Setups) }

// MarksToday reports whether a setup has today's values on some dimensions. Made-up jobs have no today.
func (sp *Space) MarksToday(s *Setup, on ...*Dimension) bool {
	isOther := func(d *Dimension) bool {
		isGuessed := d.IsPolicy() && sp.grid.Today.KnownPolicy() == ""
		isWhatIf := sp.Baseline != nil && sp.grid.Baseline.Values[d.Name] != "" // a chart would pass its figures off as today's
		return !d.IsToday(s) || isGuessed || isWhatIf
	}
	return len(on) > 0 && !slices.ContainsFunc(on, isOther) && sp.scenario.Workload.Synthetic == nil && !sp.scenario.IsNewCluster()
}

// dropsGuessedFlows reports whether the cells vary the ratio of a network that gangplan otherwise takes for 1:1 Ethernet, and lack
// its hashed routes. Release 0.18 stored such cells, and none of them is today's cluster.
func (sp *Space) dropsGuessedFlows() bool {
	ratio := sp.dimension(func(d *Dimension) bool { return d.isRatio() })
	if ratio == nil || sp.scenario.Fabric == nil || sp.scenario.Fabric.Flows != nil || !sp.scenario.Guesses(file.ProfileField) {
		return false
	}
	return slices.ContainsFunc(sp.scenario.Facts, func(f notice.Fact) bool { return f.Field == ratio.Paths[0] && f.Value == "1" })
}

// SetupOf returns the setup with the runs of a candidate, or nil.
func (sp *Space) SetupOf(c *ranking.Candidate) *Setup {
	if sp.Baseline != nil && sp.Baseline.Runs[0] == c.Runs[0] {
		return sp.Baseline
	}
	for _, setups := range [][]*Setup{sp.Setups, sp.Packed} {
		if at := slices.IndexFunc(setups, func(s *Setup) bool { return s.Runs[0] == c.Runs[0] }); at >= 0 {
			return setups[at]
		}
	}
	return nil
}

// varying returns the dimensions on which the cells differ.
func (sp *Space) varying() []*Dimension {
	return lists.Filter(sp.Dimensions, func(d *Dimension) bool { return slices.Contains(sp.grid.varying, d.Index) })
}
