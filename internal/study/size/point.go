package size

import (
	"math"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/decide"
)

// A Point is one simulated setup with its verdict, for a size, a plan and a sweep alike. With several seeds its numbers are medians,
// with null as infinite; Low and High are the minimum and maximum.
type Point struct {
	Values []string `json:"values"` // one per varied field

	// Met says that the Verdict is decide.Meets. The next three have the evidence for that.
	Verdict    decide.Verdict `json:"verdict,omitzero"`
	Met        bool           `json:"met"`
	Excluded   bool           `json:"excluded"`   // see leavesJobsOut
	Overloaded bool           `json:"overloaded"` // more work arrives than the cluster can do
	SeedsMet   int            `json:"seeds_met"`

	Undone      metrics.Remaining `json:"undone"` // the maximum over the seeds
	OfferedLoad *float64          `json:"offered_load"`
	Split       Split             `json:"share_of_capacity"` // from 0 to the end of the run
	WindowSplit Split             `json:"window_share_of_capacity"`
	Seeds       []Seed            `json:"seeds"`
	Misses      []Miss            `json:"missed_by,omitempty"`

	// These are of the first replay. Means is nil if there is no other.
	Metrics metrics.Values `json:"metrics"`
	Low     metrics.Values `json:"low,omitempty"`
	High    metrics.Values `json:"high,omitempty"`
	Means   *Means         `json:"means,omitempty"`

	// These have the Range of each target that a record corrects. Its high end has to meet the target.
	Corrected     metrics.Values `json:"corrected,omitempty"`
	CorrectedLow  metrics.Values `json:"corrected_low,omitempty"`
	CorrectedHigh metrics.Values `json:"corrected_high,omitempty"`

	ModelUse

	// For the later replays: the search that has simulated the point, and its position there.
	origin   *search
	position int

	largeMisses    []Miss
	onTargets      decide.Verdict // as in decide.Evidence
	each           []bool         // whether enough seeds meet each target
	metAsSimulated bool           // enough seeds meet them before any correction
}

// sum aggregates the seeds.
func (p *Point) sum(need int) {
	for i := range p.Seeds {
		p.Undone.Unfinished.RaiseTo(p.Seeds[i].Undone.Unfinished)
		p.Undone.NeverFits.RaiseTo(p.Seeds[i].Undone.NeverFits)
	}
	p.SeedsMet = p.count(func(s *Seed) bool { return s.Met })
	p.onTargets = decide.OfSeeds(lists.Map(p.Seeds, func(s Seed) decide.Verdict { return s.verdict }), need)
	p.metAsSimulated = p.count(func(s *Seed) bool { return s.metAsSimulated }) >= need
	for t := range p.Seeds[0].each {
		p.each = append(p.each, p.count(func(s *Seed) bool { return s.each[t] }) >= need)
	}
	misses := p.misses(need)
	p.largeMisses = lists.Filter(misses, Miss.hasMuchWork)
	// A queue counts only where a headline would name it, so that the size which serves all groups keeps its meaning.
	p.Misses = lists.Filter(misses, func(m Miss) bool { return m.Kind != metrics.ByQueue || m.isMostWork() })
	p.Split = p.medianSplit(func(s *Seed) Split { return s.Split })
	p.WindowSplit = p.medianSplit(func(s *Seed) Split { return s.WindowSplit })
	p.ResizedModel = p.Seeds[0].models.ResizedModel
	p.Floor = p.Seeds[0].models.Floor
	p.ModelLoads = metrics.MeanLoads(lists.Map(p.Seeds, func(s Seed) metrics.ModelLoads { return s.models.ModelLoads }))
	load := p.median(func(s *Seed) float64 { return file.Or(s.OfferedLoad, math.Inf(1)) })
	p.OfferedLoad = tableprint.Finite(load)
	for _, v := range p.Seeds[0].Metrics {
		if _, isMetric := metrics.Lookup(v.Name); !isMetric {
			continue // a lower bound, which addBounds aggregates
		}
		of := func(s *Seed) float64 { return number(s.Metrics, v.Name) }
		p.Metrics = append(p.Metrics, valueOf(v.Name, p.median(of)))
		if len(p.Seeds) > 1 {
			low, high := p.extremes(of)
			p.Low = append(p.Low, valueOf(v.Name, low))
			p.High = append(p.High, valueOf(v.Name, high))
		}
	}
	p.addBounds()
	p.sumCorrected()
	p.sumMeans()
}

// addBounds keeps a null that is merely cut off by `until` from reading as "never".
func (p *Point) addBounds() {
	seeds := lists.Map(p.Seeds, func(s Seed) metrics.Values { return s.Metrics })
	for k, v := range p.Metrics {
		m, _ := metrics.Lookup(v.Name)
		if bound, cutOff := m.MedianBound(seeds...); cutOff && v.Null && m.Infinite(nil) {
			p.Metrics = append(p.Metrics, metrics.LowerBound(v.Name, bound))
		}
		if len(p.Seeds) == 1 || !p.High[k].Null || !m.Infinite(nil) {
			continue
		}
		low, high := p.extremes(func(s *Seed) float64 {
			if bound, ok := m.MedianBound(s.Metrics); ok {
				return bound
			}
			return math.Inf(1)
		})
		if p.Low[k].Null && !math.IsInf(low, 1) {
			p.Low = append(p.Low, metrics.LowerBound(v.Name, low))
		}
		if !math.IsInf(high, 1) {
			p.High = append(p.High, metrics.LowerBound(v.Name, high))
		}
	}
}

func (p *Point) medianSplit(of func(s *Seed) Split) Split {
	return Split{
		Useful:        p.median(func(s *Seed) float64 { return of(s).Useful }),
		AllocatedIdle: p.median(func(s *Seed) float64 { return of(s).AllocatedIdle }),
		Blocked:       p.median(func(s *Seed) float64 { return of(s).Blocked }),
		Free:          p.median(func(s *Seed) float64 { return of(s).Free }),
	}
}

// count returns the number of seeds for which a condition holds.
func (p *Point) count(has func(s *Seed) bool) (n int) {
	for i := range p.Seeds {
		if has(&p.Seeds[i]) {
			n++
		}
	}
	return n
}

func (p *Point) median(of func(s *Seed) float64) float64 {
	values := make([]float64, len(p.Seeds))
	for i := range p.Seeds {
		values[i] = of(&p.Seeds[i])
	}
	return stats.Median(values)
}

func (p *Point) extremes(of func(s *Seed) float64) (low, high float64) {
	low, high = of(&p.Seeds[0]), of(&p.Seeds[0])
	for i := range p.Seeds {
		low, high = min(low, of(&p.Seeds[i])), max(high, of(&p.Seeds[i]))
	}
	return low, high
}

// number returns a metric as a number: infinity if it is null.
func number(vs metrics.Values, name string) float64 {
	if v, ok := vs.Get(name); ok {
		return v
	}
	return math.Inf(1)
}

// valueOf is the inverse of number.
func valueOf(name string, x float64) metrics.Value {
	if math.IsInf(x, 1) {
		return metrics.Value{Name: name, Null: true}
	}
	return metrics.Value{Name: name, Number: x}
}

// IdleHours returns the GPU-hours that incomplete gangs hold, and those that are free while jobs wait. They are means of the
// seeds, and of a number of replays of each.
func (p *Point) IdleHours() (held, free float64, replays int) {
	held = stats.Mean(lists.Map(p.Seeds, func(s Seed) float64 { return s.held }))
	free = stats.Mean(lists.Map(p.Seeds, func(s Seed) float64 { return s.free }))
	return held, free, p.Seeds[0].basis.Replays
}
