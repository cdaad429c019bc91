package record

import (
	"fmt"
	"maps"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/topology"
)

func TestQuotasStateTheLimitsOfUsers(t *testing.T) {
	log := fileWith(t, "jobs.csv", "submit_seconds,duration_seconds,gpus,team,user\n0,60,1,a,ann\n0,60,1,b,bo\n0,60,1,b,cy\n")
	for given, want := range map[string]struct {
		gpus     map[string]int64
		hasTeams bool
		refusal  string
	}{
		"user:*=8":                         {gpus: map[string]int64{"ann": 8, "bo": 8, "cy": 8}},
		"user:*=8,user:bo=24,user:cy=2":    {gpus: map[string]int64{"ann": 8, "bo": 24, "cy": 2}},
		"user:ann=4,user:bo=8,user:cy=8":   {gpus: map[string]int64{"ann": 4, "bo": 8, "cy": 8}},
		"a=16,b=32,user:*=8":               {gpus: map[string]int64{"ann": 8, "bo": 8, "cy": 8}, hasTeams: true},
		"user:ann=8":                       {refusal: "the log also has the users bo, cy"},
		"user:*=8,user:bo=4,user:bo=16@2d": {refusal: "several dates"},
	} {
		e := logIn(t, filepath.Dir(log), "jobs.csv", "policies: [backfill]\n")
		teams, users, err := SplitQuotas(e, given)
		if err == nil {
			err = StateUserLimits(e, users)
		}
		if (err != nil) != (want.refusal != "") || !strings.Contains(fmt.Sprint(err), want.refusal) {
			t.Errorf("%s: error = %v, want one with %q", given, err, want.refusal)
		}
		if err != nil {
			continue
		}

		limits, got := hardware.Of(resolved(t, e).Config).UserLimits, map[string]int64{}
		for user := range want.gpus {
			got[user] = limits.Of(user) / topology.Milli
		}
		if !maps.Equal(got, want.gpus) || (teams != "") != want.hasTeams {
			t.Errorf("%s: the users have %v and the teams %q, want %+v", given, got, teams, want)
		}
	}
}

func TestOnlyALimitOfTheSiteIsReplayed(t *testing.T) {
	several := []string{"ann", "bo"}
	for name, c := range map[string]struct {
		limit metrics.RecordedLimit
		want  string
	}{
		"with an exception":       {metrics.RecordedLimit{Names: several, GPUs: 8, Exceptions: []metrics.Exception{{Name: "cy", GPUs: 24}}}, "user:*=8,user:cy=24"},
		"chains of jobs":          {metrics.RecordedLimit{Names: several, GPUs: 2, Jobs: 1}, ""},
		"throttled arrays":        {metrics.RecordedLimit{Names: several, GPUs: 8, Jobs: 8, OfArrays: true}, ""},
		"one user's equal jobs":   {metrics.RecordedLimit{Names: several[:1], GPUs: 16, Jobs: 4}, ""},
		"a limit of running jobs": {metrics.RecordedLimit{Names: several, Jobs: 4}, ""},
	} {
		if got := UserQuotas(&c.limit); got != c.want {
			t.Errorf("%s: quotas = %q, want %q", name, got, c.want)
		}
	}
}
