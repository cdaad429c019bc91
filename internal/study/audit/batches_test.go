package audit

import "testing"

// pipelines has three jobs of two hours each day, which wait an hour for nodes and then run in turn. The cluster stays full.
func pipelines(change func(steps []Job, later *Job)) Log {
	return days(func(_ int, at float64) []Job {
		jobs := []Job{jobOf("a", 1, at, at+1, at+3), jobOf("a", 1, at, at+3, at+5), jobOf("a", 1, at, at+5, at+7), jobOf("b", 3, at+4, at+4, at+20),
			jobOf("b", 3, at+2, at+2, at+20), jobOf("b", 3, at+2, at+2, at+20), jobOf("c", 3, at, at+2, at+4),
			jobOf("c", 1, at, at, at+1), jobOf("c", 9, at, at, at+2), jobOf("c", 1, at+23, at+23, at+24)}
		change(jobs[:3], &jobs[3])
		return jobs
	})
}

func TestABatchRunsInTurnOnlyIfNodesWereAvailable(t *testing.T) {
	for name, c := range map[string]struct {
		change func(steps []Job, later *Job)
		want   bool
	}{
		"a pipeline":           {func([]Job, *Job) {}, true},
		"no later job":         {func(s []Job, l *Job) { l.Submit = s[0].Submit }, false},
		"another quota":        {func(s []Job, l *Job) { s[2].Quota, l.Queue = 5000, "other" }, false},
		"a pass in a pause":    {func(s []Job, _ *Job) { s[1].End -= hour }, false},
		"a higher priority":    {func(_ []Job, l *Job) { l.Priority = 1 }, false},
		"a shorter job":        {func(s []Job, _ *Job) { s[2].Requested = 9 * hour }, false},
		"less memory":          {func(s []Job, _ *Job) { s[2].Memory = 1 }, false},
		"only two rounds":      {func(s []Job, _ *Job) { s[1].Start = s[0].Start }, false},
		"long pauses":          {func(s []Job, _ *Job) { s[2].Start, s[2].End = s[2].Start+5*hour, s[2].End+5*hour }, false},
		"separate submissions": {func(s []Job, _ *Job) { s[2].Submit += hour }, false},
	} {
		if _, s := divide(pipelines(c.change)); s.hasDependencies != c.want {
			t.Errorf("%s: got %v", name, s.hasDependencies)
		}
	}
}

func TestABatchWaitsForNodesUntilItsFirstJobStarts(t *testing.T) {
	got := Of(pipelines(func([]Job, *Job) {})).Waits()[2]
	if want := (Causes{Nodes: hour, Held: 4 * hour, least: 4 * hour}); got != want {
		t.Errorf("%+v, want %+v", got, want)
	}
}

func TestABatchAtALimitHasNoLeastWait(t *testing.T) {
	log := pipelines(func([]Job, *Job) {})
	for i := range log.Jobs {
		log.Jobs[i].GPUs = 1000 // so user a waits with room
	}
	if got := Of(log).Waits()[2]; got.Limits == 0 || got.Least() != 0 {
		t.Errorf("%+v", got)
	}
}
