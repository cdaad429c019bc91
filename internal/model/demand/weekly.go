package demand

// ByWeek returns the milli-GPU that the work submitted in each week would keep busy, the earliest week first. The weeks count back
// from the last submission. The earliest may lack a day, and a shorter rest is left out.
func ByWeek(jobs []Job) []float64 {
	var a Arrivals
	for _, j := range jobs {
		a.Add(j.Submit)
	}

	weeks := make([]float64, (a.Last-a.First+Day)/Week)
	for _, j := range jobs {
		if at := len(weeks) - 1 - int((a.Last-j.Submit)/Week); at >= 0 {
			weeks[at] += float64(float64(j.GPUs) * float64(j.Duration) / float64(Week))
		}
	}
	return weeks
}
