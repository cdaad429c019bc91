package demand

import "testing"

func TestAShiftLastsForAQuarterOfTheLog(t *testing.T) {
	for name, c := range map[string]struct {
		weekly []int64
		want   Shift
	}{
		"a project ends":       {[]int64{100, 100, 100, 40, 40, 40, 40, 40}, Shift{Before: 100, After: 40, Length: 5 * week}},
		"a team joins":         {[]int64{40, 40, 40, 40, 90, 110}, Shift{Before: 40, After: 100, Length: 2 * week}},
		"one very quiet week":  {[]int64{100, 100, 10}, Shift{Before: 100, After: 10, Length: week}},
		"steady growth":        {[]int64{40, 72, 68, 97}, Shift{Before: 60, After: 97, Length: week}},
		"slowing growth":       {[]int64{46, 72, 74, 89}, Shift{Before: 64, After: 89, Length: week}},
		"growth goes on":       {[]int64{30, 50, 90, 110}, Shift{Before: 40, After: 110, Length: week}},
		"one busy week":        {[]int64{60, 60, 60, 97}, Shift{}},
		"one doubled week":     {[]int64{60, 60, 60, 130}, Shift{Before: 60, After: 130, Length: week}},
		"one halved week":      {[]int64{100, 100, 40}, Shift{}},
		"one quiet week":       {[]int64{100, 100, 50}, Shift{}},
		"one early peak":       {[]int64{50, 400, 50, 50, 50, 50}, Shift{}},
		"one late peak":        {[]int64{50, 50, 50, 50, 50, 50, 50, 400}, Shift{}},
		"a small change":       {[]int64{100, 100, 70, 70}, Shift{}},
		"too few weeks to say": {[]int64{100, 10}, Shift{}},
	} {
		var jobs []Job
		for day := range 7 * int64(len(c.weekly)) {
			jobs = append(jobs, Job{Submit: day * week / 7, Duration: week / 7, GPUs: 7 * c.weekly[day/7]})
		}

		var got Shift
		if s := ShiftOf(jobs); s != nil {
			got = Shift{Before: s.Before / 7, After: s.After / 7, Length: s.Length}
		}
		if got != c.want {
			t.Errorf("%s: got %+v", name, got)
		}
	}
}

func TestMoreJobsConfirmASmallRise(t *testing.T) {
	for _, c := range []struct {
		laterJobs, laterGPUs int64
		isShift              bool
	}{{2, 65, true}, {1, 130, false}, {2, 55, false}} {
		var jobs []Job
		for day := range int64(14) {
			jobs = append(jobs, Job{Submit: day * week / 7, Duration: week / 7, GPUs: 100})
			for range c.laterJobs {
				jobs = append(jobs, Job{Submit: (14 + day) * week / 7, Duration: week / 7, GPUs: c.laterGPUs})
			}
		}
		if s := ShiftOf(jobs); (s != nil) != c.isShift {
			t.Errorf("%+v: got %+v", c, s)
		}
	}
}

func TestAClosureIsNoFallOfDemand(t *testing.T) {
	var jobs []Job
	for day := range int64(28) {
		if day < 18 || day >= 24 {
			jobs = append(jobs, Job{Submit: day * week / 7, Duration: week / 7, GPUs: 100})
		}
	}
	if s := ShiftOf(jobs); s != nil {
		t.Errorf("%+v", s)
	}
}

func TestTheLastWeekStandsOutByFortyPercent(t *testing.T) {
	for last, want := range map[int64]bool{60: true, 80: false, 130: false, 150: true} {
		var jobs []Job
		for day := range int64(14) {
			jobs = append(jobs, Job{Submit: day * week / 7, Duration: week / 7, GPUs: []int64{100, last}[day/7]})
		}
		if s := LastWeekOf(jobs); (s != nil) != want || LastWeekOf(jobs[5:]) != nil {
			t.Errorf("%d GPUs after 100: %+v", last, s)
		}
	}
}

func TestALastWeekLikeAnEarlierOneIsNoChange(t *testing.T) {
	var jobs []Job
	for day := range int64(28) {
		jobs = append(jobs, Job{Submit: day * week / 7, Duration: week / 7, GPUs: []int64{100, 30, 100, 40}[day/7]})
	}
	if s := LastWeekOf(jobs); s != nil {
		t.Errorf("%+v", s)
	}
}

func TestAFallThatBeganBeforeTheLastWeekStillShows(t *testing.T) {
	var jobs []Job
	for day := range int64(28) {
		jobs = append(jobs, Job{Submit: day * week / 7, Duration: week / 7, GPUs: 7 * []int64{100, 100, 75, 70}[day/7]})
	}
	if s := LastWeekOf(jobs); s == nil || s.Before != 700 {
		t.Errorf("%+v", s)
	}
}

func TestABusyLastWeekLastsIfTheJobsGrewEachWeek(t *testing.T) {
	for counts, want := range map[[5]int64]bool{{100, 110, 120, 130, 140}: true, {100, 120, 110, 130, 140}: false} {
		var jobs []Job
		for at, count := range counts {
			gpus := []int64{10, 10, 10, 10, 16}[at]
			for i := range count {
				jobs = append(jobs, Job{Submit: int64(at)*week + (i+1)*week/count, Duration: week / count, GPUs: gpus})
			}
		}
		if got := ShiftOf(jobs); (got != nil) != want {
			t.Errorf("%v: %+v", counts, got)
		}
	}
}

func TestARiseThatGoesOnEndsAtItsLaterHalf(t *testing.T) {
	for wantWeeks, rates := range map[int64][]int64{2: {20, 40, 72, 91, 85, 125}, 4: {20, 40, 90, 91, 85, 100}} {
		var jobs []Job
		for day := range int64(42) {
			jobs = append(jobs, Job{Submit: day * week / 7, Duration: week / 7, GPUs: rates[day/7]})
		}
		if s := ShiftOf(jobs); s == nil || s.Length != wantWeeks*week {
			t.Errorf("%v: %+v", rates, s)
		}
	}
}

func TestARiseHasEndedIfLittleOfItIsLeft(t *testing.T) {
	rise := &Shift{Before: 60, After: 120, Length: 2 * week}
	for gpus, want := range map[int64]bool{70: true, 80: false} {
		jobs := []Job{{Submit: week, Duration: week, GPUs: 200}, {Submit: 2 * week, Duration: 5 * week / 7, GPUs: gpus}}
		if rise.HasEnded(jobs) != want {
			t.Errorf("with %d GPUs in the last days: %v", gpus, !want)
		}
	}
}
