package site

import (
	"fmt"
	"testing"
	"time"
)

// logOfTwoUsers has jobs of the whole cluster and of one hour. Each day a heavy user submits six, and then a light user submits
// one, which starts after some of those.
func logOfTwoUsers(ahead int) string {
	log := "submit_hours,duration_hours,gpus,recorded_wait_hours,team,user\n"
	for day := range 10 {
		for job := range 6 {
			wait := job
			if job >= ahead {
				wait++
			}
			log += fmt.Sprintf("%d,1,32,%d,heavy,ann\n", 24*day, wait)
		}
		log += fmt.Sprintf("%d.5,1,32,%d.5,light,bo\n", 24*day, ahead-1)
	}
	return log
}

func TestSlurmGetsTheFairShareThatItsLogShows(t *testing.T) {
	for _, c := range []struct {
		name, policy string
		ahead        int
		sets         []string
		infers, want bool
	}{
		{"the light user passes", "slurm", 1, nil, true, true},
		{"jobs start in order", "slurm", 6, nil, true, false},
		{"stated rules", "slurm", 1, []string{"slurm.priority.weightAge=1000"}, true, false},
		{"another scheduler", "gang", 1, nil, true, false},
		{"no inference", "slurm", 1, nil, false, false},
	} {
		s := settleAsAsked(t.Context(), t, logOfTwoUsers(c.ahead), Options{Policy: c.policy, Purpose: Purpose{Infers: c.infers}}, c.sets...)
		hasWeight := s.Base.Slurm != nil && s.Base.Slurm.Priority.WeightFairShare > 0
		if s.Shown.FairShare != c.want || hasWeight != c.want {
			t.Errorf("%s: fair share is shown = %v and has a weight = %v, want %v", c.name, s.Shown.FairShare, hasWeight, c.want)
		}
		if c.want && s.Base.DescribesSlurm() {
			t.Errorf("%s: the scenario passes for one with the site's rules and limits", c.name)
		}
	}
}

// The heavy user asks for so few CPUs that a charge for those would put her first.
func TestTheFairShareChargesAsTheLogDoes(t *testing.T) {
	at := func(hours float64) string {
		return time.Date(2026, 3, 2, 0, 0, 0, 0, time.UTC).Add(time.Duration(hours * float64(time.Hour))).Format("2006-01-02T15:04:05")
	}
	log := "JobID|User|Account|State|Submit|Start|End|AllocTRES\n"
	for day := range 10 {
		for job := range 7 {
			user, submit, cpus, start := "ann", float64(24*day), 4, float64(24*day+job)
			if job == 1 {
				user, submit, cpus = "bo", submit+0.5, 64
			}
			log += fmt.Sprintf("%d|%s|%[2]s|COMPLETED|%s|%s|%s|billing=320,cpu=%d,gres/gpu=32,node=4\n", 7*day+job+1, user, at(submit), at(start), at(start+1), cpus)
		}
	}
	s := settle(t.Context(), t, log, Options{Policy: "slurm"})
	if !s.Shown.FairShare || s.Base.Slurm.Priority.BillingWeights.GPU != 10 || s.Base.DescribesSlurm() {
		t.Errorf("fair share is shown = %t with the rules %+v, want a charge of 10 for each GPU", s.Shown.FairShare, s.Base.Slurm)
	}
}

func TestPassingAJobThatWaitsAtAStatedQuotaShowsNoFairShare(t *testing.T) {
	log := "submit_hours,duration_hours,gpus,recorded_wait_hours,team,user\n"
	for day := range 10 {
		log += fmt.Sprintf("%d,2,8,0,heavy,ann\n%[1]d,2,8,2,heavy,ann\n%[1]d.5,2,8,0,light,bo\n", 24*day)
	}
	if s := settle(t.Context(), t, log, Options{Policy: "slurm", Quotas: "heavy=8,light=8"}); s.Shown.FairShare {
		t.Errorf("fair share is shown, want none in a log whose jobs waited only at a quota")
	}
}
