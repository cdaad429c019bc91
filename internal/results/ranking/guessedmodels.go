package ranking

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
)

// leastStallShare is the difference in network stalls, as a share of the work, that can move a ranking. It is
// small, because the work delay weights long jobs: a thousandth of a week is ten minutes.
const leastStallShare = 0.001

func (c *Candidate) stalledHours() float64 {
	return c.amount("gpu_hours.stall_locality") + c.amount("gpu_hours.stall_contention")
}

// GainsByGuessedModels reports whether c stalls noticeably less than other, by training models that were drawn for a log.
func (c *Candidate) GainsByGuessedModels(other *Candidate) bool {
	return other.setup().GuessedModels && other.stalledHours()-c.stalledHours() > leastStallShare*other.amount(submittedWork)
}

// guessedModelNotes says how much the candidates differ by training models that were drawn for a log.
func (f *Finding) guessedModelNotes() notice.List {
	byStalls := func(a, b *Candidate) int { return cmp.Compare(a.stalledHours(), b.stalledHours()) }
	least, most := slices.MinFunc(f.all, byStalls), slices.MaxFunc(f.all, byStalls)
	setup, stalls := most.setup(), most.stalledHours()
	negligible := leastStallShare * most.amount(submittedWork)
	if f.Outcome == Winner && f.best[0].GainsByGuessedModels(most) {
		least = f.best[0] // the headline is about its lead
	}
	fact := "The delays include " + hours(stalls) + " GPU-hours of network stalls"
	if f.Outcome != Single {
		stalls -= least.stalledHours()
		fact = fmt.Sprintf("%s stalls %s GPU-hours less than %s", least.Name, hours(stalls), most.Name)
	}
	if !setup.GuessedModels || stalls <= negligible {
		return nil
	}
	n := notice.Doubt(notice.GuessedModels, "%s. That rests on guessed training models, and assumes that the log ran under %s.", fact, SchedulerOf(setup.LoggedUnder))
	return notice.List{n.WithShort("%s", n.Text).WithRemedy(". ", "--set workload.models=null leaves the models out")}
}
