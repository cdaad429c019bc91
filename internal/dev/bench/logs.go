package main

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/format/tableread"
)

// comparisonsOnSample returns the README's three policies in a run and in a sweep. Both also simulate the packed rows. The
// purchases follow.
func comparisonsOnSample() []work {
	const question = " --nodes 3x4x8 --policy per-pod,gang,gang-topology"
	const purchase = " --nodes 3x4x8 --policy kueue --target p95<=6h -o brief"
	const grid = "sweep --vary nodes=12,14,16,18,20 --vary demand.llm=1,1.5,2 --out results"
	sample := inCheckout("docs/guides/month.csv")
	return []work{
		{name: "sample-policies", log: sample, command: strings.Fields("run" + question)},
		{name: "sample-sweep", log: sample, command: strings.Fields("sweep --vary nodes=10,12,16 --out results" + question)},
		{name: "sample-grid", log: sample, command: strings.Fields(grid + purchase)},
		{name: "sample-plan", log: sample, command: strings.Fields("plan" + purchase)},
	}
}

// commandsOnLargeSites returns made-up logs on many racks, in many queues and on many GPUs.
func commandsOnLargeSites() []work {
	const onRacks = "run --nodes 40x14x4 --policy per-pod,gang,gang-topology"
	inQueues := "run --nodes 40x10x8 --quotas " + equalQuotas(200, 16)
	return []work{
		{name: "many-racks", log: inCheckout("testdata/works/many-racks.csv"), command: strings.Fields(onRacks)},
		{name: "many-queues", log: inCheckout("testdata/works/many-queues.csv"), command: strings.Fields(inQueues)},
		{name: "gpus-10240", log: inCheckout("testdata/works/gpus-10240.csv.gz"), command: strings.Fields("run --nodes 80x16x8 -o brief")},
	}
}

// singleReplays returns made-up logs of many equal teams, and one of gangs that fill the uplinks. The flags give every BASE the same answer.
func singleReplays() []work {
	const run = "run --steps=false --replays 1 --packing=false --set workload.start=empty"
	ofTeams := func(teams int, policy string) work {
		flags := fmt.Sprintf(" --set uplinks=4:1 --nodes %dx8x8 --quotas %s --policy %s", teams/2, equalQuotas(teams, 32), policy)
		log := inCheckout(fmt.Sprintf("testdata/works/equal-teams-%d.csv.gz", teams))
		return work{name: fmt.Sprintf("equal-teams-%d/%s", teams, policy), log: log, command: strings.Fields(run + flags)}
	}

	explain := ofTeams(100, "gang --out runs")
	explain.name, explain.then = "equal-teams-100/explain", strings.Fields("explain runs --worst wait")
	const onFullUplinks = run + " --set uplinks=8:1 --nodes 240x16x8 --quotas none --policy gang"
	list := []work{explain, {name: "gpus-30720/gang", log: inCheckout("testdata/works/gpus-30720.csv.gz"), command: strings.Fields(onFullUplinks)}}
	for _, policy := range []string{"volcano", "slurm", "yunikorn", "backfill", "per-pod"} {
		list = append(list, ofTeams(200, policy))
	}
	return list
}

func equalQuotas(teams, gpus int) string {
	var quotas []string
	for team := range teams {
		quotas = append(quotas, fmt.Sprintf("team%d=%d", team, gpus))
	}
	return strings.Join(quotas, ",")
}

// inCheckout makes the path of a log absolute, since each command runs in a folder of its own.
func inCheckout(log string) source {
	return func(string) (string, error) { return filepath.Abs(log) }
}

// commandsOnLogs returns the commands that a user waits for, on real logs and on ten times the jobs and nodes of one.
func commandsOnLogs(shared string) []work {
	ctc := inPlace(filepath.Join(shared, "traces/ctc-sp2/jobs.swf.gz"))
	list := []work{{name: "ctc-log", log: ctc, command: strings.Fields("run --nodes 338x1 --policy backfill --steps=false")}}

	venus := filepath.Join(shared, "traces/helios-venus/jobs.csv.gz")
	for _, size := range []struct {
		prefix string
		log    source
		times  int
	}{{"venus-", inPlace(venus), 1}, {"venus-x10/", multiplied(venus, 10), 10}} {
		add := func(name, command string) {
			command += fmt.Sprintf(" --nodes %dx9x8", 15*size.times)
			list = append(list, work{name: size.prefix + name, log: size.log, command: strings.Fields(command)})
		}
		add("three", "run --policy per-pod,gang,gang-topology")
		add("brief", "run --policy kueue -o brief")
		add("kueue", "run --policy kueue --steps=false")
		add("steps", "run")
		add("sweep", fmt.Sprintf("sweep --vary nodes=%d,%d,%d --out results", 126*size.times, 135*size.times, 144*size.times))
		add("plan", "plan --policy kueue --quotas none")
	}
	return list
}

func inPlace(log string) source {
	return func(string) (string, error) {
		_, err := os.Stat(log)
		return log, err
	}
}

// multiplied writes a gzipped CSV log, whose first columns are the id and the submission in whole seconds, with several
// copies of each job. The copies are submitted a second apart.
func multiplied(log string, times int) source {
	return func(dir string) (string, error) {
		var text []byte
		err := tableread.WithFile(log, func(src *tableread.Source) (err error) {
			text, err = io.ReadAll(src)
			return err
		})
		if err != nil {
			return "", err
		}
		header, rows, _ := strings.Cut(string(text), "\n")

		var out strings.Builder
		out.WriteString(header + "\n")
		for row := range strings.Lines(rows) {
			fields := strings.SplitN(row, ",", 3)
			submit, err := strconv.Atoi(fields[min(1, len(fields)-1)])
			if err != nil || len(fields) < 3 {
				return "", fmt.Errorf("%s: %q: expected an id, a submission in whole seconds, and further columns", log, row)
			}
			for k := range times {
				fmt.Fprintf(&out, "%s-%d,%d,%s", fields[0], k, submit+k, fields[2])
			}
		}
		path := filepath.Join(dir, "jobs.csv")
		return path, os.WriteFile(path, []byte(out.String()), 0o666)
	}
}
