package demand

// Weeks counts the weeks back from the last submission. The earliest may lack a day, and a shorter rest is left out.
func (a Arrivals) Weeks() int { return int((a.Last - a.First + Day) / Week) }

// WeekOf returns the position of a submission among the Weeks, the earliest first. It is negative in the rest.
func (a Arrivals) WeekOf(submit int64) int { return a.Weeks() - 1 - int((a.Last-submit)/Week) }

// ByWeek returns the milli-GPU that the work submitted in each of the Weeks would keep busy.
func ByWeek(jobs []Job) []float64 {
	var a Arrivals
	for _, j := range jobs {
		a.Add(j.Submit)
	}

	weeks := make([]float64, a.Weeks())
	for _, j := range jobs {
		if at := a.WeekOf(j.Submit); at >= 0 {
			weeks[at] += float64(float64(j.GPUs) * float64(j.Duration) / float64(Week))
		}
	}
	return weeks
}
