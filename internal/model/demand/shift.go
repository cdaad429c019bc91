package demand

import (
	"math"
	"slices"
	"time"
)

const week = int64(7 * 24 * time.Hour)

// A Shift is a lasting change of demand before the end of a log. Its rates are the GPUs that the submitted work would keep busy,
// in the unit of Job.GPUs.
type Shift struct {
	Before, After float64
	From, Length  int64 // ns; the period of After ends with the last submission
}

// Falls reports whether After is the lower rate.
func (s *Shift) Falls() bool { return s.After < s.Before }

// HasEnded reports whether under a quarter of a rise is left in the last five days of its jobs. Fewer days could be a weekend.
func (s *Shift) HasEnded(jobs []Job) bool {
	const lastDays = 5 * week / 7
	var rate float64
	for _, j := range jobs {
		if j.Submit > s.From+s.Length-lastDays {
			rate += float64(float64(j.GPUs) * float64(j.Duration) / float64(lastDays))
		}
	}
	return 4*(rate-s.Before) < s.After-s.Before
}

// ShiftOf returns the clearest shift between the last weeks of a log and two or more earlier ones, or nil. Those last weeks
// are a quarter of the log at least, since shorter periods often differ by chance. Of a rise that goes on, it returns the end.
func ShiftOf(jobs []Job) *Shift {
	// 1. Take the rate of each week.
	rates, counts, end := byWeek(jobs)

	// 2. Of two divisions with the same difference, the more even one is less likely to be chance.
	var clearest *Shift
	var highest float64
	for weeks := max(1, (len(rates)+3)/4); weeks <= len(rates)-2; weeks++ {
		late, early := rates[:weeks], rates[weeks:]
		s := &Shift{Before: mean(early), After: mean(late), From: end - int64(weeks)*week, Length: int64(weeks) * week}
		score := math.Abs(s.After-s.Before) * math.Sqrt(float64(len(late)*len(early)))

		// A few large jobs can hide in the rates a growth that the numbers of jobs show.
		hasMoreJobs := mean(counts[:weeks]) > mean(counts[weeks:]) && differsThroughout(counts[:weeks], counts[weeks:])
		grows := hasMoreJobs && s.After > 1.2*s.Before
		if score > highest && (grows || differsThroughout(late, early)) {
			clearest, highest = s, score
		}
	}

	// 3. A site that was closed for days has lost no demand.
	if clearest != nil && clearest.isClosure(jobs) {
		return nil
	}

	// 4. A demand that goes on rising has left the mean of those weeks behind.
	if clearest != nil && !clearest.Falls() {
		weeks := weeksAtLastLevel(rates, int(clearest.Length/week))
		clearest.After, clearest.Length = mean(rates[:weeks]), int64(weeks)*week
		clearest.From = end - clearest.Length
	}

	// 5. A busy last week is no chance if each of four weeks had a twentieth more jobs than the one before.
	if last := LastWeekOf(jobs); clearest == nil && last != nil && !last.Falls() && growsEachWeek(counts) {
		return last
	}
	return clearest
}

// weeksAtLastLevel returns how many of the late weeks of a rise show where it has led. The rates are in reverse order.
func weeksAtLastLevel(rates []float64, late int) int {
	half := (late + 1) / 2
	risesEachWeek := len(rates) >= 4 && rates[0] > slices.Max(rates[1:]) && rates[1] > rates[2] && rates[2] > rates[3]
	risesAgain := late >= 3 && mean(rates[:half]) > 1.2*mean(rates[half:late]) && rates[0] > mean(rates[:late])
	switch {
	case risesEachWeek:
		return 1
	case risesAgain:
		return half
	}
	return late
}

// growsEachWeek takes the counts in reverse order.
func growsEachWeek(counts []float64) bool {
	for back := range 4 {
		if back+1 >= len(counts) || counts[back] < 1.05*counts[back+1] {
			return false
		}
	}
	return true
}

// LastWeekOf sets the last week of a log against the earlier ones. It returns nil unless that week is the busiest or the quietest,
// and differs from their median by 40%. Even that can be chance.
func LastWeekOf(jobs []Job) *Shift {
	rates, _, end := byWeek(jobs)
	if len(rates) < 2 {
		return nil
	}

	// The change may have begun in the week before, which would dilute a mean.
	earlier := slices.Sorted(slices.Values(rates[1:]))
	median := mean(earlier[(len(earlier)-1)/2 : len(earlier)/2+1])

	s := &Shift{Before: median, After: rates[0], From: end - week, Length: week}
	isExtreme := s.After == slices.Min(rates) || s.After == slices.Max(rates)
	differs := max(s.Before, s.After) > 1.4*min(s.Before, s.After)
	if !isExtreme || !differs || s.isClosure(jobs) {
		return nil
	}
	return s
}

// byWeek counts back from the last submission, whose time it returns too. The earliest week may lack a day.
func byWeek(jobs []Job) (rates, counts []float64, end int64) {
	var a Arrivals
	for _, j := range jobs {
		a.Add(j.Submit)
	}

	rates = make([]float64, max(0, (a.Last-a.First+week/7)/week))
	counts = make([]float64, len(rates))
	for _, j := range jobs {
		if back := (a.Last - j.Submit) / week; back < int64(len(rates)) {
			rates[back] += float64(float64(j.GPUs) * float64(j.Duration) / float64(week)) // never fused
			counts[back]++
		}
	}
	return rates, counts, a.Last
}

func (s *Shift) isClosure(jobs []Job) bool { return s.Falls() && longestPause(jobs, s.From) > 3*week/7 }

// longestPause returns the most ns without a submission after a time.
func longestPause(jobs []Job, from int64) (pause int64) {
	var times []int64
	for _, j := range jobs {
		times = append(times, max(from, j.Submit))
	}
	slices.Sort(times)

	for i := 1; i < len(times); i++ {
		pause = max(pause, times[i]-times[i-1])
	}
	return pause
}

// differsThroughout reports whether the mean rates differ by half, or by more for one late week that ends no trend. Each late week must
// also be a quarter beyond the median of the early ones, so that no single week decides.
func differsThroughout(late, early []float64) bool {
	factor, before, after := 1.5, mean(early), mean(late)
	endsTrend := len(late) == 1 && endsGrowth(late[0], early)
	if endsTrend && after > 1.75*early[len(early)-1] { // the mean of rising weeks hides much of their growth
		return true
	}
	if len(late) == 1 && !endsTrend {
		factor = 2
		if after < before { // a holiday can halve the demand
			factor = 3
		}
	}

	usual := slices.Sorted(slices.Values(early))
	rises := after > factor*before && slices.Min(late) > 1.25*usual[len(usual)/2]
	falls := factor*after < before && 1.25*slices.Max(late) < usual[(len(usual)-1)/2]
	return rises || falls
}

// endsGrowth reports whether a rate is the highest of four or more weeks, each of which was a quarter above the first. The earlier ones are in reverse order.
func endsGrowth(last float64, earlier []float64) bool {
	first, between := earlier[len(earlier)-1], earlier[:len(earlier)-1]
	return len(between) >= 2 && slices.Min(between) > 1.25*first && last > slices.Max(between)
}

func mean(rates []float64) (sum float64) {
	for _, rate := range rates {
		sum += rate
	}
	return sum / float64(len(rates))
}
