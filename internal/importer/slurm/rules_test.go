package slurm

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
)

var origin = time.Date(2026, 3, 2, 8, 0, 0, 0, time.UTC)

// convert imports some files for the nodes g1 to g4. It returns the rules as YAML, and the notices
// but for that on missing files.
func convert(t *testing.T, log string, files ...string) (string, []string) {
	t.Helper()
	var rules slurm.Rules
	for _, text := range files {
		if found, err := rules.Add("file", text); err != nil || !found {
			t.Fatalf("found %v, error %v in\n%s", found, err, text)
		}
	}
	cluster := &slurm.Cluster{Nodes: []slurm.Node{{Name: "g1"}, {Name: "g2"}, {Name: "g3"}, {Name: "g4"}}}
	out, all, err := importRules(&rules, cluster, &importedLog{paths: []string{log}, jobs: &sim.Config{}, origin: origin})
	if err != nil {
		t.Fatal(err)
	}
	out.Seen = nil // it is no rule, and the tests of advise check it
	text := file.Block(out)
	var notices []string
	for _, n := range all.Strings() {
		if !strings.Contains(n, "which no file has") {
			notices = append(notices, n)
		}
	}
	return text, notices
}

func TestRules(t *testing.T) {
	for _, c := range []struct {
		name    string
		files   []string
		want    string
		notices []string
	}{
		{"slurm.conf", []string{`SchedulerParameters=bf_window=2880,bf_max_job_user=10,defer,bf_continue,pack_serial_at_end # tuned
PriorityWeightFairshare=0
PriorityWeightTRES=CPU=10,GRES/gpu=500
PriorityMaxAge=14-0
PriorityFlags=MAX_TRES,SMALL_RELATIVE_TO_TIME
NodeName=g[1-2] Weight=10
PartitionName=DEFAULT MaxTime=4:00:00
PartitionName=short Nodes=g[1-3],gone Default=YES \
  TRESBillingWeights="CPU=1,Mem=0.25G,GRES/gpu=8"
PartitionName=long Nodes=ALL MaxTime=INFINITE DefaultTime=30 AllowAccounts=a,b LLN=YES
`}, `scheduler:
  defer: true
  bfWindow: 2d
  bfMaxJobUser: 10
priority:
  weightTRES:
    cpu: 10
    gpu: 500
  maxTRES: true
  maxAge: 14d
partitions:
  - {name: short, nodes: 'g[1-3]', default: true, maxTime: 4h, billingWeights: {cpu: 1, memory: 0.25, gpu: 8}}
  - {name: long, defaultTime: 30m, allowAccounts: [a, b]}
nodeWeights:
  - {nodes: 'g[3-4]', weight: 1}
  - {nodes: 'g[1-2]', weight: 10}
`, []string{
			"not imported: names in partitions that are neither a node nor a NodeSet: gone; scontrol -a show nodes lists hidden nodes too",
			"not modelled: Slurm's LLN (partition long)",
			"not modelled: Slurm's PriorityFlags=SMALL_RELATIVE_TO_TIME",
			"not modelled: Slurm's SchedulerParameters=pack_serial_at_end",
		}},
		{"what is in effect goes before slurm.conf", []string{
			"Configuration data as of 2026-03-02T12:00:00\nPriorityWeightAge       = 5\n", "PriorityWeightAge=9\nPriorityWeightQOS=2\n",
		}, "priority:\n  weightAge: 5\n  weightQOS: 2\n", nil},
		{"limits", []string{
			"Name|Priority|Flags|GrpTRES|GrpTRESRunMins|MaxWall|MaxJobsPU\n" +
				"normal|0|DenyOnLimit,NoDecay|gres/gpu=8,gres/gpu:h100=4,mem=1T|cpu=1000|2-00:00:00|0\n",
			"Cluster|Account|Par Name|User|Partition|Share|MaxJobs|MaxSubmit\n" +
				"site|root||||1||\nsite|lab|root|||5||100\nsite|lab||u|short|parent|2|\nelsewhere|other|root|||1||\n",
		}, `qos:
  - {name: normal, grpTRES: {memory: 1Ti, gpu: 8, gpuTypes: {h100: 4}}, maxWall: 2d, grpTRESRunMins: {cpu: 1000}, maxJobsPerUser: 0}
accounts:
  - {name: root}
  - {name: lab, shares: 5, users: [{name: u, partition: short, parentShares: true, maxJobs: 2}]}
`, []string{
			"not modelled: Slurm's Flags=NoDecay (QOS normal)",
			"not modelled: Slurm's MaxSubmit (account lab)",
		}},
		{"memory that is not allocated", []string{"SelectTypeParameters=CR_Core,CR_Pack_Nodes\n"}, "{}\n",
			[]string{"not modelled: Slurm's SelectTypeParameters=CR_CORE, which allocates no memory"}},
		{"the same in one partition", []string{"PartitionName=p Nodes=ALL SelectTypeParameters=CR_Socket\n"},
			"partitions:\n  - {name: p}\n", []string{"not modelled: Slurm's SelectTypeParameters=CR_SOCKET, which allocates no memory (partition p)"}},
		{"associations of another cluster", []string{"ClusterName=here\nPriorityType=priority/basic\n", "Cluster|Account|User|Share\nthere|root||1\n"},
			"{}\n", []string{"not modelled: Slurm's associations, since none is of the cluster here"}},
		{"limits that are not enforced", []string{"AccountingStorageEnforce=associations\n", "Name|Priority|GrpJobs\nnormal|3|1\n"},
			"qos:\n  - {name: normal, priority: 3}\n", []string{"not imported: limits, which AccountingStorageEnforce does not enforce"}},
		{"reservations and drains", []string{
			"Name|TimeStart|TimeEnd|NodeName|Flags\nold|2026-03-01T08:00:00|2026-03-01T09:00:00|g1|\n" +
				"class|2026-03-02T07:00:00|2026-03-02T20:00:00|g[1-2]|MAGNETIC\n",
			"ReservationName=class StartTime=2026-03-02T07:00:00 EndTime=2026-03-02T20:00:00\n   Nodes=g[1-2] Flags=MAGNETIC\n\n" +
				"ReservationName=cores StartTime=2026-03-02T09:00:00 EndTime=2026-03-02T10:00:00\n   Nodes=g3\n     NodeName=g3 CoreIDs=0-3\n",
			"NodeName|TimeStart|TimeEnd|State|Reason|User\ng4|2026-03-02T09:00:05|Unknown|DRAIN|fan | bad|root(0)\n" +
				"g3|2026-03-02T09:00:00|Unknown|IDLE+POWERED_DOWN||\n",
		}, "reservations:\n  - {name: class, nodes: 'g[1-2]', end: 12h}\ndrains:\n  - {nodes: g4, start: 1h}\n", []string{
			"guessed: drains begin when their nodes emptied, since Slurm does not record when they were ordered",
			"not modelled: Slurm's Flags=MAGNETIC (reservation class)",
			"not modelled: Slurm's reservations of single cores (cores)",
		}},
		{"a drained GPU", []string{"NodeName|TimeStart|TimeEnd|State|Reason\ng2|2026-03-02T09:00:00|Unknown|DEG|ECC errors\n"},
			"{}\n", []string{"not imported: drains of single GPUs, cores or memory on g2, which count as whole nodes in service"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			got, notices := convert(t, "", c.files...)
			if diff := cmp.Diff(c.want, got) + cmp.Diff(c.notices, notices); diff != "" {
				t.Error(diff)
			}
		})
	}
}

// In the log's hour, which is one half-life, u adds 10 x 3600 x (1 - 1/2) / ln 2 = 25,969. The other
// 4,031 of its usage were twice as much at the start. The usage of v is all from the log.
func TestUsageAtTheStartLeavesOutTheLog(t *testing.T) {
	log := filepath.Join(t.TempDir(), "sacct.txt")
	rows := "JobID|User|Account|Start|End|AllocTRES\n" +
		"1|u|lab|2026-03-02T08:00:00|2026-03-02T09:00:00|billing=10,cpu=4\n" +
		"2|v|lab|2026-03-02T08:00:00|2026-03-02T09:00:00|cpu=10\n"
	if err := os.WriteFile(log, []byte(rows), 0o600); err != nil {
		t.Fatal(err)
	}
	tables := []string{"Account|ParentName|User|Share\nlab|root||1\nlab||u|1\nlab||v|1\n", "Account|User|RawUsage\n lab|u|30000\n lab|v|26000\n"}
	got, notices := convert(t, log, append(tables, "PriorityWeightFairshare=1\nPriorityDecayHalfLife=60\n")...)
	if !strings.Contains(got, "users: [{name: u, usage: 8063}, {name: v}]") || notices != nil {
		t.Errorf("%s\n%v", got, notices)
	}
	got, notices = convert(t, log, append(tables, "PriorityWeightFairshare=1\nPriorityDecayHalfLife=10\n")...)
	if !strings.Contains(got, "usage: 30000") || len(notices) != 1 || !strings.HasPrefix(notices[0], "guessed: fair share") {
		t.Errorf("after six half-lives: %s\n%v", got, notices)
	}
}

func TestLinesAboveTheHeaderOfATable(t *testing.T) {
	const table = "Name|Priority\nhigh|10\n"
	want, _ := convert(t, "", table)
	got, _ := convert(t, "", "$ sacctmgr -P show qos\n\n"+table)
	if got != want || !strings.Contains(got, "high") {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
