package slurm

import (
	"cmp"
	"fmt"
	"maps"
	"strings"
	"testing"

	gocmp "github.com/google/go-cmp/cmp"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/stuck"
	"github.com/gangplan/gangplan/internal/scenario"
)

// shown returns a node of 4 GPUs, 32 CPUs and 256 GiB as scontrol prints it. Its first settings go before the usual ones.
func shown(name string, gpus, cpus, gibibytes int, settings string) string {
	return fmt.Sprintf("NodeName=%s CPUAlloc=%d CPUTot=32 RealMemory=262144 AllocMem=%d\n   %s\n   Gres=gpu:h100:4 State=MIXED\n"+
		"   CfgTRES=cpu=32,gres/gpu=4\n   AllocTRES=cpu=%[2]d,gres/gpu=%[5]d\n\n", name, cpus, 1024*gibibytes, cmp.Or(settings, "Weight=1"), gpus)
}

var queueTitles = strings.Fields("JOBID STATE REASON USER PARTITION RESERVATION SUBMIT_TIME ELIGIBLE_TIME TIME_LIMIT PRIORITY NODES TRES_ALLOC " +
	"TRES_PER_NODE TRES_PER_JOB CPUS_PER_TRES MEM_PER_TRES OVER_SUBSCRIBE NODELIST REQ_NODES EXC_NODES LICENSES FEATURES")

// queued returns a row of squeue from TITLE=VALUE. By default the job has been next since 09:00, and needs a node's GPUs.
func queued(id, fields string) string {
	values := map[string]string{"JOBID": id, "STATE": "PENDING", "REASON": "Resources", "PARTITION": "all", "SUBMIT_TIME": "2026-03-02T09:00:00",
		"ELIGIBLE_TIME": "2026-03-02T09:00:00", "TIME_LIMIT": "4:00:00", "PRIORITY": "5", "NODES": "1",
		"TRES_ALLOC": "cpu=4,mem=8G,node=1,gres/gpu=4", "TRES_PER_NODE": "gres:gpu:4"}
	for field := range strings.FieldsSeq(fields) {
		title, value, _ := strings.Cut(field, "=")
		values[title] = value
	}
	return strings.Join(lists.Map(queueTitles, func(title string) string { return values[title] }), "|") + "\n"
}

func running(id, nodes, tres string) string {
	return queued(id, "STATE=RUNNING TRES_PER_NODE=N/A NODELIST="+nodes+" TRES_ALLOC="+tres)
}

const oneGPU = "cpu=4,mem=8G,node=1,gres/gpu=1"

// scatteredSite has, at noon, the job n on each of the nodes gn, with one GPU.
func scatteredSite() map[string]string {
	return map[string]string{
		"config.txt":     "Configuration data as of 2026-03-02T12:00:00\n",
		"nodes.txt":      shown("g1", 1, 4, 8, "") + shown("g2", 1, 4, 8, "AvailableFeatures=ib") + shown("g3", 1, 4, 8, "Gres=gpu:a100:4"),
		"partitions.txt": "PartitionName=all Nodes=g[1-3] Default=YES\nPartitionName=last Nodes=g3\nPartitionName=first Nodes=g1\n",
		"squeue.txt":     strings.Join(queueTitles, "|") + "\n" + running("1", "g1", oneGPU) + running("2", "g2", oneGPU) + running("3", "g3", oneGPU),
	}
}

// finding is the part of a wait that the tests compare.
type finding struct {
	Cause             stuck.Cause
	Lacks             string // the resource and its node
	Without, Ahead    string
	Closed            string
	Starts            bool
	Assumes, IsUntold bool
}

func findingOf(g stuck.Gang) finding {
	f := finding{Cause: g.Cause, Without: strings.Join(g.RoomWithout, " "), Ahead: strings.Join(g.Ahead, " "), Starts: g.InTheWay != nil,
		Assumes: g.UnderSlurm.AssumesEqualShares, IsUntold: g.NoAnswer != ""}
	if g.Shortage != nil {
		f.Lacks = g.Shortage.Resource + " " + g.Shortage.Node
	}
	for _, n := range g.ClosedNodes {
		f.Closed += n.Name + " " + n.Reason + ";"
	}
	return f
}

func TestAPendingJobIsSearchedOnItsOwnNodes(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	onNode := func(n string) finding {
		return finding{Cause: "no-room", Lacks: "gres/gpu g" + n, Without: n, Starts: true}
	}
	mayNotStart := finding{Cause: "no-room", Lacks: "gres/gpu g1", Without: "1"}
	untold := finding{Cause: stuck.Pending, IsUntold: true}
	reserved := func(from, flags string) map[string]string {
		return map[string]string{"reservations.txt": "ReservationName=fix StartTime=2026-03-02T" + from + ":00:00 EndTime=2026-03-03T00:00:00 Nodes=g[1-2] Flags=" + flags + "\n"}
	}
	withNodes := func(nodes ...string) map[string]string {
		return map[string]string{"nodes.txt": strings.Join(nodes, "")}
	}
	withConfig := func(line string) map[string]string {
		return map[string]string{"config.txt": scatteredSite()["config.txt"] + line + "\n"}
	}
	withPartition := func(settings string) map[string]string {
		return map[string]string{"partitions.txt": "PartitionName=all Nodes=g[1-3] TotalNodes=3 " + settings + "\n"}
	}
	lacksMemory := finding{Cause: "no-room", Lacks: "memory g1", Without: "1", Starts: true}
	const tenCPUs = "TRES_PER_NODE=gres:gpu:1 CPUS_PER_TRES=gpu:10 TRES_ALLOC=cpu=1,mem=25G,node=1,gres/gpu=1"
	const drained = "State=IDLE+DRAIN Reason=Low RealMemory [root@2026-03-02T08:00:00]"
	const small = "TRES_PER_NODE=gres/gpu=1 TRES_ALLOC=" + oneGPU

	for name, c := range map[string]struct {
		job, others string
		files       map[string]string
		want        finding
	}{
		"scattered GPUs":      {want: onNode("1")},
		"a partition":         {job: "PARTITION=last", want: onNode("3")},
		"a type":              {job: "TRES_PER_NODE=gres/gpu:a100:4", want: onNode("3")},
		"a feature":           {job: "FEATURES=fast|ib", want: onNode("2")},
		"a required node":     {job: "REQ_NODES=g2", want: onNode("2")},
		"excluded nodes":      {job: "EXC_NODES=g[1-2]", want: onNode("3")},
		"another reservation": {files: reserved("15", "MAINT"), want: onNode("3")},
		"a later reservation": {files: reserved("17", "MAINT"), want: onNode("1")},
		"its own reservation": {job: "RESERVATION=fix EXC_NODES=g1", files: reserved("08", ""), want: onNode("2")},
		"two nodes": {job: "NODES=2 TRES_PER_NODE=gres:gpu:2 TRES_ALLOC=cpu=60,node=2,gres/gpu=4",
			want: finding{Cause: "no-room", Lacks: "cpu g1", Without: "1 2", Starts: true, Assumes: true}},
		"GPUs for the whole job": {job: "TRES_PER_NODE=N/A TRES_PER_JOB=gres:gpu:4",
			want: finding{Cause: "no-room", Lacks: "gres/gpu g1", Without: "1", Starts: true, Assumes: true}},
		"memory":       {job: small + ",mem=250G", want: finding{Cause: "no-room", Lacks: "memory g1", Without: "1", Starts: true}},
		"a whole node": {job: small + " OVER_SUBSCRIBE=NO", want: finding{Cause: "no-room", Lacks: "node g1", Without: "1", Starts: true}},

		"default memory for each CPU": {job: tenCPUs, files: withConfig("DefMemPerCPU = 25600"), want: lacksMemory},
		"that of a partition":         {job: tenCPUs, files: withPartition("DefMemPerCPU=25600"), want: lacksMemory},
		"memory for each GPU":         {job: small + " MEM_PER_TRES=gres:gpu:256000", want: lacksMemory},
		"memory that may be for each CPU": {job: tenCPUs, others: running("4", "g1", "cpu=4,mem=8G,node=1,gres/gpu=3"),
			files: withNodes(shown("g1", 4, 8, 16, "")), want: mayNotStart},

		"an ordinary job of 26.05": {job: small + " OVER_SUBSCRIBE=NO", files: withConfig("SLURM_VERSION = 26.05.3"), want: finding{Cause: "unexplained"}},
		"a partition of 26.05":     {job: small + " OVER_SUBSCRIBE=NO", files: withPartition("Exclusive=NO"), want: finding{Cause: "unexplained"}},
		"one for single users":     {files: withPartition("Exclusive=USER"), want: untold},
		"one of whole nodes":       {job: small, files: withPartition("Exclusive=NODE"), want: finding{Cause: "no-room", Lacks: "node g1", Without: "1", Starts: true}},

		"unavailable nodes that look open": {job: "REASON=ReqNodeNotAvail", want: finding{Cause: "no-room", Lacks: "gres/gpu g1"}},
		"a completing node": {others: queued("4", "STATE=COMPLETING NODELIST=g1"), files: withNodes(shown("g1", 0, 0, 0, "State=IDLE+COMPLETING")),
			want: finding{Cause: "no-matching-node", Closed: "g1 is still completing job 4;"}},

		"a licence may lack too": {job: "LICENSES=solver", want: mayNotStart},
		"two partitions":         {job: "PARTITION=first,last", want: mayNotStart},
		"a job goes first": {job: "REASON=Priority", others: queued("8", "PRIORITY=6 PARTITION=last") + queued("7", "PRIORITY=7 REASON=JobHeldUser"),
			want: finding{Cause: "no-room", Lacks: "gres/gpu g1", Without: "1", Ahead: "8"}},
		"a job on other nodes does not": {job: "PARTITION=first", others: queued("8", "PRIORITY=6 PARTITION=last"), want: onNode("1")},
		"the nodes have room":           {job: small, want: finding{Cause: "unexplained"}},

		"drained nodes": {job: "PARTITION=first REASON=ReqNodeNotAvail,", files: withNodes(shown("g1", 1, 4, 8, drained)),
			want: finding{Cause: "no-matching-node", Closed: `g1 is drained for "Low RealMemory";`}},
		"a node that powers down": {job: "PARTITION=first", files: withNodes(shown("g1", 0, 0, 0, "State=IDLE+CLOUD+POWERING_DOWN")),
			want: finding{Cause: "no-matching-node", Closed: "g1 is powering down;"}},
		"a node that boots": {files: withNodes(shown("g1", 1, 4, 8, "State=MIXED+CLOUD+NOT_RESPONDING+POWERING_UP")), want: onNode("1")},
		"a node of another user": {job: small + " PARTITION=first USER=ann", others: running("1", "g1", oneGPU+" USER=bo OVER_SUBSCRIBE=USER"),
			want: finding{Cause: "no-matching-node", Closed: "g1 is kept for the user of job 1;"}},
		"a node of its own user": {job: "USER=bo", others: running("1", "g1", oneGPU+" USER=bo OVER_SUBSCRIBE=USER"), want: onNode("1")},
		"hidden jobs": {job: "PARTITION=first", files: withNodes(shown("g1", 2, 8, 16, "")),
			want: finding{Cause: "no-room", Lacks: "gres/gpu g1", Without: "1 the unidentified jobs on g1", Starts: true}},
		"a job with unequal shares": {job: "TRES_PER_NODE=gres:gpu:2 PARTITION=first", others: running("4", "g[1-2]", "cpu=4,node=2,gres/gpu=4"),
			files: withNodes(shown("g1", 4, 7, 8, ""), shown("g2", 2, 5, 8, "")),
			want:  finding{Cause: "no-room", Lacks: "gres/gpu g1", Without: "4", Starts: true}},

		"an unknown partition":      {job: "PARTITION=other", want: untold},
		"an unknown reservation":    {job: "RESERVATION=other", want: untold},
		"a flexible reservation":    {job: "RESERVATION=fix", files: reserved("08", "FLEX"), want: untold},
		"a counted feature":         {job: "FEATURES=[ib*1]", want: untold},
		"some of its nodes":         {job: "NODES=2 REQ_NODES=g1", want: untold},
		"a node with two types":     {job: "TRES_PER_NODE=gres:gpu:t4:1", files: withNodes(shown("g1", 1, 4, 8, "Gres=gpu:t4:2,gpu:l4:2")), want: untold},
		"a node that serves shards": {files: withNodes(shown("g1", 1, 4, 8, "Gres=gpu:4,shard:8")), want: untold},
		"a reserved node alone":     {files: withNodes(shown("g1", 1, 4, 8, "State=MIXED+RESERVED")), want: untold},
		"nodes without allocation":  {files: withNodes("NodeName=g[1-3] CPUs=32 Gres=gpu:4\n"), want: untold},

		"another reason":     {job: "REASON=Licenses", want: finding{Cause: stuck.Pending}},
		"a held job":         {job: "REASON=JobHeldUser ELIGIBLE_TIME=N/A", want: finding{Cause: stuck.Held}},
		"held by a requeue":  {job: "REASON=JobHoldMaxRequeue PRIORITY=0", want: finding{Cause: stuck.Held}},
		"a throttled array":  {job: "REASON=JobArrayTaskLimit", want: finding{Cause: stuck.Held}},
		"an impossible size": {job: "TRES_PER_NODE=gres:gpu:9", want: finding{Cause: stuck.Pending}},
	} {
		files := scatteredSite()
		maps.Copy(files, c.files)
		files["squeue.txt"] += c.others + queued("9", c.job)
		wait := lists.Find(imported(t, files).Pending.Waits, func(g *stuck.Gang) bool { return g.Name == "9" })
		if diff := gocmp.Diff(c.want, findingOf(*wait)); diff != "" {
			t.Errorf("%s (- want, + got):\n%s", name, diff)
		}
	}
}

func TestTheFieldExclusiveIsRead(t *testing.T) {
	for value, want := range map[string]bool{"NO": false, "NODE": true} {
		files := scatteredSite()
		files["squeue.txt"] = strings.Replace(files["squeue.txt"], "OVER_SUBSCRIBE", "EXCLUSIVE", 1) +
			queued("9", "TRES_PER_NODE=gres/gpu=1 OVER_SUBSCRIBE="+value)
		if got := imported(t, files).Pending.Waits[0].LacksRoom(); got != want {
			t.Errorf("%s: lacks room: %t, want %t", value, got, want)
		}
	}
}

func TestABusyQueueHasItsKinds(t *testing.T) {
	files := scatteredSite()
	for i := range 30 {
		files["squeue.txt"] += queued(fmt.Sprint(10+i), fmt.Sprint("REASON=Licenses USER=u", i))
	}
	files["squeue.txt"] += queued("50_[1-5:2,9%2]", "")

	report := imported(t, files).Pending
	kinds := report.Kinds()
	if len(kinds) != 2 || kinds[0].Jobs != 30 || kinds[1].Jobs != 4 || kinds[1].GPUs != 16 || report.Waits[kinds[1].Told].InTheWay == nil {
		t.Errorf("kinds %+v, want 30 jobs, and 4 tasks of 16 GPUs with the jobs in their way", kinds)
	}
}

func TestAnArrayIsFoundByItsTasks(t *testing.T) {
	array := &liveJob{id: "50_[1-5:2,9%2]"}
	for id, want := range map[string]bool{"50": true, "50_3": true, "50_9": true, "50_2": false, "5": false, "5_3": false} {
		if got := array.hasID(id); got != want {
			t.Errorf("%s: got %t, want %t", id, got, want)
		}
	}
}

func TestADrainedNodeIsNamedWithoutAWait(t *testing.T) {
	files := scatteredSite()
	files["nodes.txt"] = shown("g1", 1, 4, 8, "State=MIXED+COMPLETING") + shown("g2", 1, 4, 8, "") + shown("g3", 1, 4, 8, "State=MIXED+DRAIN")
	if got := imported(t, files).Pending.OutOfService; len(got) != 1 || got[0].Name != "g3" {
		t.Errorf("out of service: %v, want g3", got)
	}
}

func TestAnOutageIsFoundInOtherFormsOfNodes(t *testing.T) {
	for name, files := range map[string]map[string]string{
		"in colour":          {"nodes.txt": "\x1b[1m" + shown("g1", 0, 0, 0, "\x1b[01;31m\x1b[KState=IDLE+DRAIN\x1b[m")},
		"in the second file": {"a.conf": "NodeName=g1 Gres=gpu:4 State=UNKNOWN\n", "sinfo.txt": "NODELIST|GRES|STATE\ng1|gpu:4|down\n"},
	} {
		if got := imported(t, files).outOfService(); len(got) != 1 {
			t.Errorf("%s: out of service: %v, want g1", name, got)
		}
	}
}

func TestAJobInAnyStateCanBeAskedFor(t *testing.T) {
	contents := scatteredSite()
	contents["squeue.txt"] += queued("4", "STATE=COMPLETING NODELIST=g1") + queued("5_1", "STATE=SUSPENDED NODELIST=g1")
	files := imported(t, contents)
	for id, isKnown := range map[string]bool{"1": true, "4": true, "5": true, "6": false} {
		if _, err := files.ExplainJob(&scenario.Scenario{}, id); (err == nil) != isKnown {
			t.Errorf("%s: error %v, want it known: %t", id, err, isKnown)
		}
	}
}

func TestADumpWithoutSqueueIsSearchedToo(t *testing.T) {
	files := scatteredSite()
	files["squeue.txt"] = ""
	files["nodes.txt"] = shown("g1", 1, 4, 8, "")
	files["sacct.txt"] = "JobID|State|Reason|Partition|Submit|Start|End|Elapsed|ReqTRES|AllocTRES|NodeList|SubmitLine\n" +
		"1|RUNNING|None|first|2026-03-02T01:00:00|2026-03-02T01:00:00|Unknown|11:00:00||" + oneGPU + "|g1|\n" +
		"2|PENDING|Dependency|first|2026-03-02T09:00:00|Unknown|Unknown|00:00:00|cpu=4,gres/gpu=4,node=1||None assigned|sbatch --gres=gpu:4\n"

	report := imported(t, files).Pending
	want := finding{Cause: "no-room", Lacks: "gres/gpu g1", Without: "1"}
	if got := findingOf(report.Waits[0]); got != want || report.Waits[0].Reason != "" || !report.LacksSqueue {
		t.Errorf("got %+v with the reason %q, want %+v without one, and without squeue", got, report.Waits[0].Reason, want)
	}
}

// The time with the queue counts as a multiple of that without it.
func BenchmarkPendingJobs(b *testing.B) {
	const nodes, waiting = 5000, 2000
	var shownNodes, queue strings.Builder
	for n := range nodes {
		name := fmt.Sprint("g", n)
		shownNodes.WriteString(shown(name, 1, 4, 8, ""))
		queue.WriteString(running(fmt.Sprint(n), name, oneGPU))
	}
	for i := range waiting {
		queue.WriteString(queued(fmt.Sprint(nodes+i), "NODES=4 TRES_ALLOC=cpu=16,node=4,gres/gpu=16"))
	}

	files := scatteredSite()
	files["nodes.txt"], files["partitions.txt"] = shownNodes.String(), "PartitionName=all Nodes=ALL\n"
	for name, text := range map[string]string{"without squeue": "", "with squeue": strings.Join(queueTitles, "|") + "\n" + queue.String()} {
		files["squeue.txt"] = text
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				imported(b, files)
			}
		})
	}
}
