package ranking

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file words the work that no longer fits after a change, and the GPUs that a busy team may fill.

// onUnfitWork returns the clause that leads an effect with Shortfalls, and the sentences that follow it. ofAllJobs is the clause
// that would lead otherwise.
func (e *Effect) onUnfitWork(ofAllJobs string) (main string, further []answer.Sentence) {
	first, others := e.Shortfalls[0], e.Shortfalls[1:]
	further = answer.Figures.Of(first.GPUsInWords())
	if first.Of == answer.OfCluster { // a part that only shares the fate of the cluster needs no sentence
		const clearlyMore = 0.1
		others = lists.Filter(others, func(s answer.Shortfall) bool { return s.Share > first.Share+clearlyMore })
	}
	for _, s := range others[:min(len(others), 1)] {
		further = append(further, answer.Reservation.Of(text.Sentence(s.Clause()))...)
		further = append(further, answer.Figures.Of(s.GPUsInWords())...)
	}
	if len(others) > 1 {
		names := lists.Map(others[1:], func(s answer.Shortfall) string { return text.OneLine(s.Name) })
		further = append(further, answer.Reservation.Of(fmt.Sprintf("Some of the work of %s no longer fits either.", text.Few(names, shownNames)))...)
	}

	var team *answer.TeamChange
	if first.Of == answer.OfTeam && e.teams != nil {
		team = lists.Find(e.teams.Changes, func(c *answer.TeamChange) bool { return c.Team == first.Name })
	}
	if team == nil {
		return first.Clause(), append(further, answer.Figures.Of(fmt.Sprintf("If the users submit the same jobs, %s.", ofAllJobs))...)
	}
	if team.Today.JobDelaySeconds == nil || team.After.JobDelaySeconds == nil {
		return first.Clause(), append(further, answer.Figures.Of(fmt.Sprintf("If %s submits the same jobs, %s.", first.Subject(), ofAllJobs))...)
	}
	figure, change := e.figureOfTeam(*team)
	return first.Clause(), append(further, answer.Figures.Of(
		fmt.Sprintf("If %s submits the same jobs, its %s %s.", first.Subject(), figure, change),
		fmt.Sprintf("For all jobs together, %s.", ofAllJobs))...)
}

// MayFillSentence says that the busy teams or users to which a change gives more GPUs may fill those too. It is nil without any.
func MayFillSentence(today, after *Candidate) []answer.Sentence {
	return slices.Concat(usersMayFill(today, after), teamsMayFill(today, after))
}

func usersMayFill(today, after *Candidate) []answer.Sentence {
	if len(today.Runs) == 0 || len(after.Runs) == 0 {
		return nil
	}
	switch before, raised := today.setup().UserLimit, after.setup().UserLimit; {
	case before == nil || before.GPUs >= before.ClusterGPUs || raised != nil && raised.GPUs <= before.GPUs:
		return nil
	case raised == nil || raised.GPUs >= raised.ClusterGPUs:
		return answer.Reservation.Of("A single user can then take the whole cluster, so any shorter waits hold only for the same jobs.")
	default:
		return answer.Reservation.Of(fmt.Sprintf("A single user can then take %s of the %s GPUs.", text.Trimmed(raised.GPUs, 3), text.Number(raised.ClusterGPUs, 0)))
	}
}

func teamsMayFill(today, after *Candidate) []answer.Sentence {
	f := fitOf(today, after)
	if f == nil || f.mayFill == nil {
		return nil
	}
	if team := f.mayFill[0]; len(f.mayFill) == 1 {
		return answer.Reservation.Of(text.Sentence(fmt.Sprintf("%s used %.0f%% of its quota on average and may fill the further GPUs too, "+
			"so any shorter waits hold only for the same jobs", metrics.TeamsInWords(team.name), 100*team.share)))
	}
	names := lists.Map(f.mayFill, func(t busyTeam) string { return t.name })
	return answer.Reservation.Of(text.Sentence(fmt.Sprintf("%s used over %.0f%% of their quotas on average and may fill the further GPUs too, "+
		"so any shorter waits hold only for the same jobs", metrics.TeamsInWords(names...), 100*busyShare)))
}

// addTo gives some teams their shares of work. A team that has to do less work loses, whatever the replay says of its delay.
// f may be nil.
func (f *fit) addTo(changes []answer.TeamChange) {
	if f == nil {
		return
	}
	for i := range changes {
		c := &changes[i]
		c.WorkNotFitting, c.IsShort = new(f.shares[c.Team]), f.isShort(c.Team)
		c.MayFill = slices.ContainsFunc(f.mayFill, func(t busyTeam) bool { return t.name == c.Team })
		if c.IsShort {
			c.Outcome, c.MayBeChance, c.MayLose, c.IsUnknown = answer.Loses, false, false, false
		}
	}
}
