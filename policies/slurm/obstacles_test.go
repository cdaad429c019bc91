package slurm

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/internal/model/slurmsite"
)

func TestARecordedJobMeetsTheLimitOfItsPartitionsQOS(t *testing.T) {
	site := slurmsite.Default()
	site.QOS = []slurmsite.QOS{{Name: "normal", Limits: slurmsite.NoLimits()}, {Name: "debug", Limits: slurmsite.NoLimits()}}
	site.QOS[1].Limits[slurmsite.PerUser][slurmsite.Jobs] = 1
	site.Partitions = []slurmsite.Partition{{Name: "main", QOS: slurmsite.None}, {Name: "short", QOS: 1}}
	job := func(user, partitions string) slurmsite.Request {
		return slurmsite.Request{User: user, Partition: partitions, Amounts: slurmsite.Amounts{slurmsite.Jobs: 1}}
	}

	for pending, want := range map[[2]string]string{
		{"ann", "short"}:      "User ann in QOS debug is at its limit: MaxJobsPU is 1 job, 1 is in use, and the job needs 1.",
		{"ann", "short,main"}: "",
		{"bo", "short"}:       "",
	} {
		found := new(admitter).RecordedObstacles(site, []slurmsite.Request{job("ann", "short"), job("ann", "main")}, job(pending[0], pending[1]), "")
		answer := obstacle.Answer{Obstacles: found, IsRoomUnknown: true}
		if got := strings.Join(answer.Sentences(), " "); got != want {
			t.Errorf("%+v: got %q", pending, got)
		}
	}
}

func TestRecordedJobsCountTheirSharedNodeOnce(t *testing.T) {
	site := slurmsite.Default()
	site.QOS = []slurmsite.QOS{{Name: "normal", Limits: slurmsite.NoLimits()}}
	site.QOS[0].Limits[slurmsite.PerUser][slurmsite.Nodes] = 2
	on := func(hosts ...string) slurmsite.Request {
		return slurmsite.Request{User: "ann", QOS: "normal", Amounts: slurmsite.Amounts{slurmsite.Nodes: 1}, Hosts: hosts}
	}

	for second, isAtLimit := range map[string]bool{"a": false, "b": true} {
		found := new(admitter).RecordedObstacles(site, []slurmsite.Request{on("a"), on(second)}, on(), "")
		if (found != nil) != isAtLimit {
			t.Errorf("on a and %s: obstacles = %v, want one: %t", second, found, isAtLimit)
		}
	}
}
