package main

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// The made-up site of the works on a year's log.
const (
	siteNodes   = 64
	gpusPerNode = 8
	siteUsers   = 150
	siteTeams   = 12
	siteLoad    = 0.78

	scriptsPerUser    = 3
	submissionsPerDay = 520
	// One submission in this many of a script for a single GPU is an array, which makes about 1,000 jobs a day.
	arrayEvery   = 20
	largestArray = 64

	secondsPerDay = 24 * 60 * 60
)

var (
	siteQOS = []string{"high", "normal", "low"} // in the order in which the site serves them
	siteDay = time.Date(2025, time.January, 1, 0, 0, 0, 0, time.UTC)
)

// script is a job that a user submits again and again.
type script struct {
	user, qos             int
	gpus, cpus, gibibytes int
	limitHours            int
}

// loggedJob is one row of the log. Its times are seconds from the first day.
type loggedJob struct {
	*script
	id                      string
	submit, start, duration int
	priority                int
	nodes                   []int
}

// commandsOnAYear returns the commands on a year of sacct, and a sweep of its first two months.
func commandsOnAYear() []work {
	const grid = "sweep --nodes 64x8 --policy backfill --target p95<=10m --vary nodes=64,68,72,76 --vary demand=1,1.1,1.2 --out results -o brief"
	return []work{
		{name: "two-months/sweep", log: madeUpSacct(60), command: strings.Fields(grid)},
		{name: "year/run", log: madeUpSacct(365), command: strings.Fields("run --nodes 64x8 -o brief")},
		{name: "year/plan", log: madeUpSacct(365), command: strings.Fields("plan --nodes 64x8 --policy backfill -o brief")},
	}
}

// madeUpSacct writes the output of sacct for some days of the site. Each call writes the same bytes.
func madeUpSacct(days int) source {
	return func(dir string) (string, error) {
		random := rand.New(rand.NewPCG(1, 1))
		jobs := submitJobs(random, drawScripts(random), days)
		startJobs(jobs)

		text := []byte("JobID|User|Account|Partition|QOS|Priority|State|Submit|Eligible|Start|End|Timelimit|NNodes|ReqTRES|AllocTRES|NodeList\n")
		for _, job := range jobs {
			text = fmt.Appendln(text, strings.Join(job.sacctFields(), "|"))
		}
		path := filepath.Join(dir, "sacct.txt")
		return path, os.WriteFile(path, text, 0o666)
	}
}

// drawScripts returns the scripts of all users. Most ask for one GPU, and a few for several nodes.
func drawScripts(random *rand.Rand) []script {
	oneOf := func(values ...int) int { return values[random.IntN(len(values))] }

	scripts := make([]script, siteUsers*scriptsPerUser)
	for i := range scripts {
		gpus := 1
		if random.IntN(5) < 2 {
			gpus = oneOf(2, 2, 2, 4, 4, 4, 8, 8, 8, 16, 32)
		}
		scripts[i] = script{
			user:       i / scriptsPerUser,
			qos:        oneOf(0, 1, 1, 1, 1, 1, 1, 2, 2),
			gpus:       gpus,
			cpus:       gpus * oneOf(4, 8, 12),
			gibibytes:  gpus * oneOf(16, 32, 64),
			limitHours: oneOf(2, 6, 12, 24, 48),
		}
	}
	return scripts
}

// submitJobs returns the jobs in the order of their submission, with the durations that give the site its load.
func submitJobs(random *rand.Rand, scripts []script, days int) []*loggedJob {
	var jobs []*loggedJob
	var gpuSeconds float64
	period := days * secondsPerDay
	for submission := range days * submissionsPerDay {
		submit := int((float64(submission) + random.Float64()) * secondsPerDay / submissionsPerDay)
		s := &scripts[random.IntN(len(scripts))]

		tasks := 1
		if s.gpus == 1 && random.IntN(arrayEvery) == 0 {
			tasks += 1 + random.IntN(largestArray-1)
		}

		// Most jobs use a small part of their limit, and the tasks of an array take about equally long.
		usual := float64(s.limitHours*3600) * random.Float64() * random.Float64()
		for task := range tasks {
			job := &loggedJob{script: s, id: fmt.Sprint(submission + 1), submit: submit}
			if tasks > 1 {
				job.id += fmt.Sprint("_", task)
			}
			job.duration = int(usual * (1 - random.Float64()/10))
			gpuSeconds += float64(job.gpus * job.duration)
			jobs = append(jobs, job)
		}
	}

	factor := siteLoad * siteNodes * gpusPerNode * float64(period) / gpuSeconds
	for _, job := range jobs {
		job.duration = 1 + int(float64(job.duration)*factor)
	}
	return jobs
}

func (job *loggedJob) sacctFields() []string {
	date := func(seconds int) string {
		return siteDay.Add(time.Duration(seconds) * time.Second).Format("2006-01-02T15:04:05")
	}

	var hosts []string
	for _, node := range job.nodes {
		hosts = append(hosts, fmt.Sprintf("gpu%02d", node))
	}
	tres := fmt.Sprintf("cpu=%d,gres/gpu=%d,mem=%dG,node=%d", job.cpus, job.gpus, job.gibibytes, len(hosts))
	limit := fmt.Sprintf("%d-%02d:00:00", job.limitHours/24, job.limitHours%24)

	return []string{
		job.id, fmt.Sprint("user", job.user), fmt.Sprint("team", job.user%siteTeams),
		"gpu", siteQOS[job.qos], fmt.Sprint(job.priority), "COMPLETED",
		date(job.submit), date(job.submit), date(job.start), date(job.start + job.duration), limit,
		fmt.Sprint(len(hosts)), tres, tres, strings.Join(hosts, ","),
	}
}
