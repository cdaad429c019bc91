package metrics

import "testing"

func TestOneTeamMayHaveMostOfAPoorMatch(t *testing.T) {
	check := &LogCheck{LogHistory: LogHistory{MeanByTeam: map[string]float64{"a": 600, "b": 600, "c": 600}}}
	for name, c := range map[string]struct {
		jobsOfA int
		waits   [3]float64
		want    string
	}{
		"one false backlog":     {100, [3]float64{16000, 700, 500}, "a"},
		"all are off":           {100, [3]float64{16000, 16000, 16000}, ""},
		"all are close":         {100, [3]float64{900, 600, 600}, ""},
		"one team is most jobs": {1000, [3]float64{16000, 700, 500}, ""},
	} {
		teams := []Team{{Name: "a", Jobs: c.jobsOfA, MeanWait: &c.waits[0]}, {Name: "b", Jobs: 100, MeanWait: &c.waits[1]}, {Name: "c", Jobs: 100, MeanWait: &c.waits[2]}}
		got := ""
		if missed := check.MostMissedTeam(teams); missed != nil {
			got = missed.Team
		}
		if got != c.want {
			t.Errorf("%s: the team is %q, want %q", name, got, c.want)
		}
	}
}
